# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2034  # shares variables with harness.sh and the tests
#
# Small servers for the ZooKeeper tests. Source this file after harness.sh.

# serve NAME COMMAND...: starts a server that prints its port, and stops it at the script's end.
# Sets server_port and server_pid. The output is in $scratch/NAME.stdout and NAME.stderr.
serve()
{
    "${@:2}" >"$scratch/$1.stdout" 2>"$scratch/$1.stderr" &
    server_pid=$!
    at_exit "! jobs -pr | grep -qx $server_pid || { kill $server_pid; wait $server_pid; } 2>/dev/null"
    poll grep -qs '^[0-9]' "$scratch/$1.stdout" || end_after_fault
    read -r server_port <"$scratch/$1.stdout"
}

# fake_server KIND: see tests/tools/fakeserver.c.
fake_server() { serve "$1" "$top_builddir/tests/tools/fakeserver" "$1"; }

# relay NAME ADDRESS [OPCODE]: a relay to the sandbox's ZooKeeper, see tests/tools/zkrelay.py.
relay() { serve "$1" python3 "$top_srcdir/tests/tools/zkrelay.py" "$2" "$ZK1_PORT" "${@:3}"; }

relay_holds() { grep -qx held "$scratch/$1.stdout"; }
