#!/usr/bin/perl
# SPDX-License-Identifier: Apache-2.0
#
# Sends one request to a KRaft node of the sandbox. Tests poll these answers, so this needs no JVM.
# The exit status isn't 0 if the node returns an error or doesn't answer within 5 s.
#
#   query.pl quorum PORT     the active controller's epoch, id and high watermark, followed by the
#                            ids of the controllers that have fetched from it
#   query.pl brokers PORT    the ids of the brokers that this broker lists as alive
#   query.pl applied PORT    the offset of the last metadata record that this broker has applied

use strict;
use warnings;
use IO::Socket::INET;

my ($question, $port) = @ARGV;
my $answer;

# Removes a value from the start of the answer.
sub take
{
    my ($bytes, $format) = @_;
    length $answer >= $bytes or exit 1;
    return unpack $format, substr $answer, 0, $bytes, '';
}

sub int16 { return take(2, 's>') }
sub int32 { return take(4, 'l>') }
sub int64 { return take(8, 'q>') }

sub varint
{
    my $byte = take(1, 'C');
    return $byte < 128 ? $byte : $byte - 128 + 128 * varint();
}

sub count { return varint() - 1 }

sub string
{
    my $length = count();
    return $length < 0 ? '' : take($length, 'a*');
}

sub tagged_fields { return { map { varint() => take(varint(), 'a*') } 1 .. varint() } }

# All three requests have the flexible encoding. Leaves the answer after its correlation id.
sub request
{
    my ($key, $version, $body) = @_;
    local $SIG{ALRM} = sub { exit 1 };
    alarm 5;
    my $socket = IO::Socket::INET->new("127.0.0.1:$port") or exit 1;
    print $socket pack 'N/a*', pack('n n N n/a* x', $key, $version, 1, 'sandbox') . $body;
    read $socket, $answer, 4;
    read $socket, $answer, int32();
    alarm 0;
    int32();
}

sub compact { return chr(1 + length $_[0]) . $_[0] }

# DescribeQuorum, version 0.
sub quorum
{
    request(55, 0, "\2" . compact('__cluster_metadata') . "\2" . pack 'N x3', 0);
    tagged_fields();
    int16() == 0 or exit 1;
    count(), string(), count(), int32();
    int16() == 0 or exit 1;
    my ($leader, $epoch, $high_watermark) = (int32(), int32(), int64());
    my @fetching;
    for (1 .. count()) {
        my ($id, $end_offset) = (int32(), int64(), tagged_fields());
        push @fetching, $id if $end_offset >= 0;
    }
    return $epoch, $leader, $high_watermark, @fetching;
}

# DescribeCluster, version 0.
sub brokers
{
    request(60, 0, "\0\0");
    tagged_fields(), int32();
    int16() == 0 or exit 1;
    string(), string(), int32();
    return map { (int32(), string(), int32(), string(), tagged_fields())[0] } 1 .. count();
}

# ApiVersions, version 3. The offset is in the tagged field finalized_features.epoch.
sub applied
{
    request(18, 3, compact('sandbox') . compact('1') . "\0");
    int16() == 0 or exit 1;
    take(6, 'a*'), tagged_fields() for 1 .. count();
    int32();
    return unpack 'q>', tagged_fields()->{1} // exit 1;
}

my %questions = (quorum => \&quorum, brokers => \&brokers, applied => \&applied);
@ARGV == 2 && $questions{$question} or die "usage: query.pl quorum|brokers|applied PORT\n";
print join(' ', $questions{$question}->()), "\n";
