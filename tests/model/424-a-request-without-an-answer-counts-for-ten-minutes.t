# A paused broker may execute it late.
scene a-requested-alone
at 20000
outcome a unknown
expect deletion a why outcome unknown
at 619000
link 1 up
expect deletion a why outcome unknown
at 620000
link 1 up
expect deletion a refused likely B8
