# SPDX-License-Identifier: Apache-2.0
# The lines of `kafops deletions --watch --json`, slurped, as one picture a topic: what was told last, of its newest deletion.

def by_key: map({ key: "\(.partition)/\(.broker)", value: . }) | from_entries;

# A deletion that ended before kafops could read its marker starts with its end, which has an item too.
def take($line):
  (if $line.event == "queued" or (. == null and $line.item) then { czxid: $line.czxid, events: .events, attempts: [], replicas: {}, blockers: [] } else . end)
  | if $line.czxid != .czxid then .
    else .state = $line.state | .at = $line.at | .events += [$line.event]
      | if $line.event == "replica" then .replicas["\($line.replica.partition)/\($line.replica.broker)"] = $line.replica
        elif $line.event == "attempt" then .attempts += [$line.trigger]
        elif $line.event == "blocked" or $line.event == "unblocked" then .blockers = $line.blockers | .next = $line.next_trigger
          | .ineligible = $line.ineligible
        elif $line.item then .blockers = $line.item.blockers | .next = $line.item.next_trigger | .ineligible = $line.item.ineligible
          | if $line.item.replica_states then .replicas = ($line.item.replica_states | by_key) else . end
        else . end
    end;

def pictures: reduce (.[] | select(.topic)) as $line ({}; .[$line.topic] |= take($line));

# One line as the rows that truth-compare.awk reads.
def claims:
  select(.topic)
  | (if .event == "replica" then [.replica] elif .event == "queued" then (.item.replica_states // []) else [] end) as $list
  | ($list[] as $r | [.at, .topic, .czxid, $r.partition, $r.broker, $r.phase, $r.phase_certainty, $r.state, $r.certainty]),
    (select(.event == ("done", "recreated", "resurrected", "refused", "marker-removed")) | [.at, .topic, .czxid, "end"])
  | map(tostring) | @tsv;

def ms: (.[:19] + "Z" | fromdate) * 1000 + (.[20:23] | tonumber);

# Every picture that a topic had from $from to $to (ms). Lines with the same time change it together.
def pictures_between($topic; $from; $to):
  [foreach (map(select(.topic == $topic)) | group_by(.at)[]) as $lines (null;
     reduce $lines[] as $line (.; take($line));
     { since: ($lines[0].at | ms), picture: . })]
  | (map(select(.since <= $from)) | last.picture // {}), (.[] | select(.since > $from and .since <= $to) | .picture);
