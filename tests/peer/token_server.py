#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""An OAuth server on loopback that grants client credentials, or fails on request.

usage: token_server.py FOLDER [--port PORT] [--tls CERTIFICATE KEY [--client-ca CA]]

The secret of the client NAME is NAME-secret, and NAME becomes the token's subject. A token is a
JWT for the audience "kafka" from the issuer "sandbox". Files in FOLDER:

  port       written when the server listens
  jwks.json  the public key, for a broker; written before `port`
  requests   one line for each request: the time in ms, the path, the client and the body
  tokens     one line for each token
  lifetime   you may write the seconds that the next tokens last (default: 3600)
  fault      you may write a fault of Handler.FAULTS for the next requests

The path /token works, and the path /FAULT has that fault.
"""

import argparse
import base64
import http.server
import json
import pathlib
import ssl
import subprocess
import time
import uuid


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def openssl(*args, data=b""):
    return subprocess.run(["openssl", *args], input=data, capture_output=True, check=True).stdout


class Issuer:
    def __init__(self, folder):
        self.folder = folder
        self.key = folder / "signing.key"
        if not self.key.exists():
            openssl("genrsa", "-out", self.key, "2048")
        modulus = openssl("rsa", "-in", self.key, "-noout", "-modulus").decode().split("=")[1]
        key = {"kty": "RSA", "kid": "k1", "use": "sig", "alg": "RS256", "e": "AQAB",
               "n": base64url(bytes.fromhex(modulus))}
        (folder / "jwks.json").write_text(json.dumps({"keys": [key]}))

    def setting(self, name):
        path = self.folder / name
        return path.read_text().strip() if path.exists() else ""

    def log(self, name, line):
        with open(self.folder / name, "a") as file:
            file.write(line + "\n")

    def grant(self, subject):
        now, lifetime = int(time.time()), int(self.setting("lifetime") or 3600)
        claims = {"sub": subject, "aud": "kafka", "iss": "sandbox", "iat": now,
                  "exp": now + lifetime, "jti": uuid.uuid4().hex}
        parts = ({"alg": "RS256", "kid": "k1"}, claims)
        signed = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        signature = openssl("dgst", "-sha256", "-sign", self.key, data=signed.encode())
        token = f"{signed}.{base64url(signature)}"
        self.log("tokens", token)
        return {"access_token": token, "token_type": "Bearer", "expires_in": lifetime}


class Handler(http.server.BaseHTTPRequestHandler):
    FAULTS = {
        "slow": lambda self: self.rfile.read(),
        "redirect": lambda self: self.answer(307, b"", Location="/token"),
        "401": lambda self: self.answer(401, b'{"error": "invalid_client"}'),
        "500": lambda self: self.answer(500, b'{"error": "server_error"}'),
        "echo": lambda self: self.answer(400, json.dumps(
            {"error": "ops-secret", "error_description": self.headers["Authorization"]}).encode()),
        "html": lambda self: self.answer(200, b"<html><h1>Sign in</h1></html>"),
        "huge": lambda self: self.answer(200, b" " * 1_000_000, times=100),
    }

    def answer(self, status, body, times=1, **headers):
        self.send_response(status)
        for name, value in {"Content-Length": len(body) * times, **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        for _ in range(times):
            self.wfile.write(body)

    def do_POST(self):
        issuer = self.server.issuer
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        basic = self.headers.get("Authorization", "").removeprefix("Basic ")
        client, _, secret = base64.b64decode(basic).decode().partition(":")
        issuer.log("requests", f"{int(time.time() * 1000)} {self.path} {client} {body}")
        fault = self.FAULTS.get(issuer.setting("fault") or self.path[1:])
        if fault:
            fault(self)
        elif self.path != "/token" or "grant_type=client_credentials" not in body.split("&"):
            self.answer(400, b'{"error": "invalid_request"}')
        elif secret != f"{client}-secret":
            self.FAULTS["401"](self)
        else:
            self.answer(200, json.dumps(issuer.grant(client)).encode())

    def log_message(self, *_):
        pass


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("folder", type=pathlib.Path)
    parser.add_argument("--port", type=int, default=0)
    parser.add_argument("--tls", nargs=2)
    parser.add_argument("--client-ca")
    args = parser.parse_args()
    args.folder.mkdir(parents=True, exist_ok=True)
    server = http.server.ThreadingHTTPServer(("127.0.0.1", args.port), Handler)
    server.issuer = Issuer(args.folder)
    if args.tls:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*args.tls)
        if args.client_ca:
            context.verify_mode = ssl.CERT_REQUIRED
            context.load_verify_locations(args.client_ca)
        server.socket = context.wrap_socket(server.socket, server_side=True,
                                            do_handshake_on_connect=False)
    (args.folder / "requests").touch()
    (args.folder / "port").write_text(f"{server.server_port}\n")
    server.serve_forever()


if __name__ == "__main__":
    main()
