# SPDX-License-Identifier: Apache-2.0
#
# Prints each citation below the current directory that leads nowhere, for tests/citations.sh.
use strict;
use warnings;
use File::Basename;
use File::Find;
use File::Glob 'bsd_glob';

my @roots = qw(README.md NEWS CONTRIBUTING.md doc include man scripts src tests ui);
my $folder = join '|', qw(doc include man scripts src tests ui base core wire view io app batch);
my $rule_code = qr/[RTP]\d\d?[a-z]?/;
my $outside = qr{
    \breference(?:\s+section)?\s+\d+(?:\.\d+)* | \breference's | \b(?:reference|design)/\w+
    | \b(?:of|in|see)\s+(?:(?:the\s+)?design|the\s+reference)\b | (?<!its\ )\bissue\s+\#?\d+
}xi;

# Public files of Kafka, librdkafka, Cyrus SASL, cmocka and libc.
my $public = qr/^(?:kafka-[\w-]+\.sh|CONFIGURATION\.md|common\.c|cmocka\.h|dlfcn\.h)$/;
my $built = qr{^commit\.h$|\.o$|^tests/fuzz/replay_};
my $placeholder = qr{NNN|NAME|VERSION|/x\.h$};
my $not_in_tree = qr/$public|$built|$placeholder/;

sub read_file {
    my ($path) = @_;
    open my $in, '<', $path or die "$path: $!\n";
    local $/;
    return <$in>;
}

# Returns the comments and rule strings of a file, each on its original line.
sub prose {
    my ($path) = @_;
    my $text = read_file($path);

    return $text if $path =~ /(?:\.md|README|NEWS)$/;
    if ($path =~ /\.(?:c|h|def|java)$/) {
        my $code = qr{"(?:[^"\\\n]|\\.)*"|'(?:[^'\\]|\\.)'|[^\n"'/]+};
        $text =~ s{(/\*.*?\*/|//[^\n]*|"$rule_code")|$code}{$1 // ' '}gse;
        return $text =~ s/^[ \t]*\*//mgr;
    }
    # Quoted text is skipped, so a number sign in a string starts no comment.
    $text =~ s{(?<!\S)\#([^\n]*)|"[^"\n]*"|'[^'\n]*'|[^\s"']+}{$1 // ' '}ge;
    return $text;
}

sub anchor {
    my ($heading) = @_;
    return lc($heading) =~ s/[^\w\s-]//gr =~ s/\s+/-/gr;
}

# A path may leave out the top folder and the extension, and may have wildcards.
sub path_exists {
    my ($path) = @_;
    return grep { -e } bsd_glob("{,src/,include/,tests/}$path\{,.*}");
}

my @files;
find({ no_chdir => 1, wanted => sub { push @files, $_ if -f } }, @roots);
my %is_file = map { basename($_) => 1 } @files;
my %is_rule = map { $_ => 1 } read_file('src/core/deletion/rules.md') =~ /^\| ($rule_code) \|/mg;
my %is_heading;
for my $page (grep { /\.md$/ } @files) {
    $is_heading{ basename($page) . '#' . anchor($_) } = 1 for read_file($page) =~ /^#+ (.*)/mg;
}

my $source = qr{\.(?:c|h|def|java|md|sh|py|pl|awk|jq|t|scene)$|README$|^NEWS$|^scripts/|/sandbox$};
for my $path (sort grep { /$source/ } @files) {
    local $_ = prose($path);
    my $report = sub {
        my $line = 1 + (substr($_, 0, $-[0]) =~ tr/\n//);
        print "$path:$line: ", $_[0] =~ s/\s+/ /gr, "\n";
    };

    $report->("outside document: $1") while /($outside)/g;
    while (/\b($rule_code)\b/g) {
        $report->("undefined rule: $1") unless $is_rule{$1};
    }
    while (/\b(kafops[\w-]*)\((\d)\)/g) {
        $report->("no such manual: $1($2)") unless -e "man/$1.$2";
    }
    while (m{(?<![\w/.\$-])((?:$folder)/[\w/.*-]*[\w*])}g) {
        my $name = $1;
        $report->("no such path: $name") unless path_exists($name) || $name =~ $not_in_tree;
    }
    while (m{(?<![\w/.*<-])(\w[\w-]*\.(?:md|c|h|def|sh))\b}g) {
        my $name = $1;
        $report->("no such file: $name") unless $is_file{$name} || $name =~ $not_in_tree;
    }
    while (/([\w-]+\.md)(?:#([\w-]+)|[,:]\s+"([A-Z][a-z][^"]*)")/g) {
        my $heading = "$1#" . anchor($2 // $3);
        $report->("no such heading: $heading") unless $is_heading{$heading};
    }
    while (/\]\((#[\w-]+)\)/g) {
        my $heading = basename($path) . $1;
        $report->("no such heading: $heading") unless $is_heading{$heading};
    }
}
