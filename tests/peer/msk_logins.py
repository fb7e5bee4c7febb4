#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""msk_logins.py FILE: checks the logins that the scripted cluster wrote, as Amazon MSK would.

Prints each different login once: "MECHANISM KEY-ID REGION [SESSION-TOKEN]", and "forged" before
it unless the key "secret-of-KEY-ID" signed it within the last 15 minutes.
"""
import base64
import calendar
import hashlib
import hmac
import sys
import time
from urllib.parse import parse_qsl, quote, urlencode, urlsplit


def describe(mechanism, token):
    url = urlsplit(base64.urlsafe_b64decode(token + "==").decode())
    query = dict(parse_qsl(url.query))
    signature, _ = query.pop("X-Amz-Signature"), query.pop("User-Agent")
    key_id, scope = query["X-Amz-Credential"].split("/", 1)
    region, date = scope.split("/")[1], query["X-Amz-Date"]
    request = ["GET", "/", urlencode(sorted(query.items()), quote_via=quote),
               f"host:kafka.{region}.amazonaws.com", "", "host", hashlib.sha256().hexdigest()]
    signed = ["AWS4-HMAC-SHA256", date, scope, hashlib.sha256("\n".join(request).encode()).hexdigest()]
    key = f"AWS4secret-of-{key_id}".encode()
    for part in scope.split("/") + ["\n".join(signed)]:
        key = hmac.digest(key, part.encode(), "sha256")
    age = time.time() - calendar.timegm(time.strptime(date, "%Y%m%dT%H%M%SZ"))
    verdict = "" if key.hex() == signature and 0 <= age < 900 else "forged"
    return f"{verdict} {mechanism} {key_id} {region} {query.get('X-Amz-Security-Token', '')}".strip()


with open(sys.argv[1]) as file:
    print("\n".join(dict.fromkeys(describe(*line.split()) for line in file)))
