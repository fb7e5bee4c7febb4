#!/bin/bash
# SPDX-License-Identifier: Apache-2.0
#
# A plan that empties a log dir says if the KRaft metadata log stays there. e2e/871 follows its advice.

# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"

brokers_with '{
    kraft: true,
    brokers: {"1": {log_dirs: {"/d2": "current"}}, "2": {}},
    settings: {"log.dirs": {value: "/d/ , /d2"}}
}'
remarks() { answer_of '[.findings[] | select(.kind == "metadata-log") | .severity]' plan "$@"; }
remarks_by_dir() { echo "$(remarks --free 1:/d=all) $(remarks --drain-dir 1:/d2)"; }

is 'by default, the first log dir has it' "$(remarks_by_dir)" '0 ["warning"] 0 []'
given '{settings: {"metadata.log.dir": {value: "//d2/meta"}}}'
is 'metadata.log.dir decides, however it is spelled' "$(remarks_by_dir)" '0 [] 0 ["warning"]'
given '{settings: {"metadata.log.dir": {value: "/d22"}}}'
is 'a folder of its own needs no warning' "$(remarks_by_dir)" '0 [] 0 []'
given '{brokers: {"1": {settings: {"process.roles": {value: "broker,controller"}}}}}'
is 'a drained broker gets a note only if it is a controller' "$(remarks --drain 1) $(remarks --drain 2)" '0 ["info"] 0 []'
inject '{request: "settings", fail: 31}'
remarks --drain-dir 1:/d2 >/dev/null
ok 'without the settings, it may be in any log dir' warns 'metadata log may stay in /d2'
done_testing
