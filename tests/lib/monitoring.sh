# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Reads the monitoring formats of `kafops status` with the parsers of other projects.

# plugin_values: reads a plugin's line, and prints "LABEL VALUE" for its performance data.
plugin_values()
{
    # shellcheck disable=SC2016  # Perl's variables
    LD_PRELOAD='' perl -MMonitoring::Plugin::Performance -e '
        my @lines = <STDIN>;
        die "not one line\n" unless @lines == 1;
        my ($data) = $lines[0] =~ /^KAFOPS (?:OK|WARNING|CRITICAL|UNKNOWN) - [^|]+ \| ([^|]+)\n/
            or die "not the line of a plugin: @lines";
        my @values = Monitoring::Plugin::Performance->parse_perfstring($data);
        die "the parser skipped a value of $data\n" unless @values == split(" ", $data);
        print $_->label, " ", $_->value, "\n" for @values'
}

# prometheus_values: reads the text format, and prints "NAME[/LABEL] VALUE CLUSTER" for each sample.
prometheus_values()
{
    LD_PRELOAD='' PYTHONIOENCODING=utf-8 /usr/bin/python3 -c '
import sys
from prometheus_client.parser import text_string_to_metric_families
for family in text_string_to_metric_families(sys.stdin.read()):
    assert family.type == "gauge" and family.documentation, family
    for sample in family.samples:
        cluster = sample.labels.pop("cluster")
        print("/".join([sample.name, *sample.labels.values()]), int(sample.value), cluster)'
}

# value_of NAME: picks a value from the output of these functions. Prints "none" if it is missing.
value_of() { awk -v name="$1" '$1 == name { found = $2 } END { print found == "" ? "none" : found }'; }
