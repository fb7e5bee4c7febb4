#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""name_server.py ADDRESS NAME: a name server that knows only NAME, as 127.0.0.1.

It listens on port 53, because resolv.conf can't name another port, and prints that port.
"""
import socket
import struct
import sys

ANSWER, NO_SUCH_NAME = 0x8580, 3
TYPE_A = struct.pack(">HH", 1, 1)
RECORD = b"\xc0\x0c" + TYPE_A + struct.pack(">IH", 0, 4) + socket.inet_aton("127.0.0.1")

known = b"".join(bytes([len(label)]) + label for label in sys.argv[2].encode().split(b".")) + b"\0"
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind((sys.argv[1], 53))
print(53, flush=True)
while True:
    query, client = server.recvfrom(512)
    question = query[12:query.index(0, 12) + 5]
    flags = ANSWER if question.startswith(known) else ANSWER | NO_SUCH_NAME
    records = int(question == known + TYPE_A)
    header = query[:2] + struct.pack(">5H", flags, 1, records, 0, 0)
    server.sendto(header + question + RECORD * records, client)
