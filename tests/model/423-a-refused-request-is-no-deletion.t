scene a-requested-alone
at 2100
outcome a refused 29
expect deletion a refused certain B8
expect deletion a replica 0 1 phase not-begun certain
