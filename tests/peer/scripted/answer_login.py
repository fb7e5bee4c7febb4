# SPDX-License-Identifier: Apache-2.0
"""Answers SASL logins. Each accepted token is written to FOLDER/logins, as "MECHANISM TOKEN"."""
import base64
import hashlib
import hmac

from kafka_wire import array, pack, take, take_text, text

from .errors import SASL_AUTHENTICATION_FAILED


def handshake(request):
    request.connection.mechanism = take_text(request.body)
    return pack("h", 0) + array([text("OAUTHBEARER"), text("AWS_MSK_IAM")])


def authenticate(request):
    connection = request.connection
    message = request.body.read(take(request.body, "i"))
    if connection.mechanism.startswith("SCRAM"):
        return accepted(scram(connection, message))
    if connection.mechanism == "PLAIN":
        return plain(request, message)

    fields = message.decode().split("auth=Bearer ")[1]
    token, *extensions = fields.rstrip("\1").split("\1")
    request.log("sasl", *extensions)
    login = request.cluster.login
    if login.refusal == "token":
        return refused(token)
    if login.refusal == "decoded":
        return refused(base64.urlsafe_b64decode(token + "==").decode())
    if login.once and connection.has_token:
        request.log("second-login")
        return refused("Cannot change principals")
    connection.has_token = True
    request.store.append("logins", connection.mechanism, token)
    return accepted(session_ms=login.session_ms)


def accepted(message=b"", session_ms=0):
    return pack("h", 0) + text(None) + pack("i", len(message)) + message + pack("q", session_ms)


def refused(reason):
    return pack("h", SASL_AUTHENTICATION_FAILED) + text(reason) + pack("iq", 0, 0)


def plain(request, message):
    _, user, password = message.decode().split("\0")
    request.log("password", user)
    if request.cluster.login.password in (None, password):
        return accepted()
    request.log("refused-password")
    return refused("Invalid username or password")


def scram(connection, message):
    """Returns the server's next message (RFC 5802). Only the client checks a proof."""
    if message.startswith(b"n,"):
        first = b"r=" + message.split(b",r=")[1] + b"server,s=" + base64.b64encode(b"salt") + b",i=4096"
        connection.scram_messages = [message.split(b",", 2)[2], first]
        return first
    digest = "sha" + connection.mechanism[-3:]
    key = hmac.digest(hashlib.pbkdf2_hmac(digest, b"secret", b"salt", 4096), b"Server Key", digest)
    signed = b",".join([*connection.scram_messages, message.split(b",p=")[0]])
    return b"v=" + base64.b64encode(hmac.digest(key, signed, digest))
