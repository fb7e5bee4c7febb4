#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints msk.tsv: tokens of AWS's own signer for made-up credentials. It opens no socket."""
import base64
import os
import socket
from datetime import datetime, timezone
from unittest import mock

from aws_msk_iam_sasl_signer import MSKAuthTokenProvider
from botocore.credentials import CredentialProvider, Credentials

CASES = [
    ("eu-west-1", 1767323045, "AKIDFAKE", "fakesecret", ""),
    ("eu-west-1", 1767323045, "AKIDFAKE", "fakesecret", "fake/session+token="),
    ("us-gov-east-1", 1798761599, "ASIAFAKE", "fake/secret+with=signs", "a b&c=d%41?#e"),
    ("cn-northwest-1", 1835395200, "AKID/FAKE+ =&", "s" * 200, "-_.~!*'()[]{}<>|\\^`\"$,;:@"),
    ("ap-southeast-2", 2240000000, "AKIDFÄKE", "sécret€", "séssion😀"),
    ("us-east-1", 1767225600, "A", "s", "Fake//+" * 250 + "=="),
]


class Fixed(CredentialProvider):
    def __init__(self, credentials):
        self.credentials = credentials

    def load(self):
        return self.credentials


os.environ["AWS_EC2_METADATA_DISABLED"] = "true"
print("# By msk_vectors.py: region, seconds since 1970, key id, key, session token, signed URL")
for region, seconds, key_id, key, session in CASES:
    now = datetime.fromtimestamp(seconds, timezone.utc).replace(tzinfo=None)
    with mock.patch.object(socket, "socket", side_effect=OSError("sockets are blocked")), \
            mock.patch("botocore.auth.get_current_datetime", return_value=now):
        token, _ = MSKAuthTokenProvider.generate_auth_token_from_credentials_provider(
            region, Fixed(Credentials(key_id, key, session or None)))
    url = base64.urlsafe_b64decode(token + "==").decode()
    print(region, seconds, key_id, key, session, url, sep="\t")
