/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Writes the event stream to a file and plays it back with its own clock.
 *
 * Format, JSON lines, version 4. The first line is the header:
 *   {"kafops_trace":4,"program":"kafops 1.4.0","started_at":"2026-...Z","zookeeper":"zk1:2181/kafka"}
 * then one line an event, "t" being milliseconds since started_at:
 *   {"t":12,"ev":"znode","epoch":1,"path":"/brokers/ids/3","rc":"ok","data":"{...}","stat":{...}}
 *   {"t":12,"ev":"children","epoch":1,"path":"/brokers/topics","rc":"ok","children":["a"],"stat":{...}}
 *   {"t":12,"ev":"conn","epoch":1,"state":"up","server":"zk1:2181",...}
 *   {"t":12,"ev":"progress","epoch":1,"done":10,"total":20}
 *   {"t":12,"ev":"loaded","epoch":1}
 *   {"t":12,"ev":"root","epoch":1,"rc":"absent","missing":"/kafka/a"}
 *   {"t":12,"ev":"answer","broker":1,"api":35,"version":4,"all":true,"body64":"..."}
 *   {"t":12,"ev":"link","broker":1,"state":"up","address":"kafka1:9093",...}
 *   {"t":12,"ev":"unanswered","broker":1,"what":"log dirs","rc":"failed","why":"..."}
 *   {"t":12,"ev":"asked","rc":"ok"}
 *   {"t":12,"ev":"traffic","what":"commits","broker":1,"group":"billing","version":7,"body64":"..."}
 * rc is ok, absent, "no permission" or failed (the latter two with "why"). Times since the epoch and session ids
 * are as ZooKeeper has them; "last_answer_age" of a conn line is in ms before its "t", null when there was no answer.
 * "least_version" of a link line is link_info's, and is missing if unknown. "kraft" is true for a broker in KRaft mode, and else missing.
 * "step" is where its error happened (link_step_word), and is missing if unknown.
 * "map" is the result of the check of --map-address (enum link_map), and is missing if the address isn't mapped.
 * Data or names that are not UTF-8 stand base64 as "data64" / "children64" (and "path64"). What is recorded is what was read, not what was made
 * of it: an old trace is decoded by today's decoders. Lines with an unknown "ev" are skipped.
 * Of the brokers: "answer" is a broker's answer (key and version of the API, its body behind the header; "all" marks Metadata
 * of all topics), "link" the state of a connection, "unanswered" a request that failed ("what" is a name from
 * core/cluster/reads.def; an answer has it unless its poll is the first with that API), "asked" the end of the first round. "broker" is missing for a
 * bootstrap server. A trace holds only reads, never a login. Unknown reads are skipped. An answer over TRACE_BODY_MAX_BYTES is an "unanswered" that says so.
 * Without ZooKeeper, an answer has "alone":true, and an "unanswered" may have "doubt": zookeeper or controller (enum doubt).
 * "traffic" is a read of a round. It has "what", and the fields of "answer" or of "unanswered"; "api" and "rc" are optional.
 * "group" or "time" is what the answer doesn't repeat of its request. The start and the end of a round have only "what".
 * Version 2 adds "peer metadata", "follower starts", "sizes" and "narrow" as values of "what".
 * "peer metadata" is an answer that kafops has only compared with another broker's, or has rejected as old.
 * Version 3 adds "release_match" (exact or beyond), "metadata_level" and "other_server" to a link line, and ApiVersions 4.
 * Without "release_match", the broker may run a later release than "least_version".
 * Version 4 explains each "error", so that a replay doesn't depend on its words. A conn line has "cause". A link line has
 * the list "causes", "reason_at" (see link_info), and "via" if that is true.
 * Thread: UI thread.
 */
#ifndef IO_FILES_TRACE_H
#define IO_FILES_TRACE_H

#include <stddef.h>

#include "base/units.h"
#include "core/cluster/cluster.h"

struct err;
struct event;

enum { TRACE_BODY_MAX_BYTES = 11 * 1024 * 1024 };

struct trace_writer;
/* Creates `path` (0600, must not exist) and writes the header. */
struct trace_writer *trace_create(const char *path, const char *zookeeper, wall_ms started_at, struct err *err) __attribute__((warn_unused_result));
/* False on a full disk and the like: the caller says so and closes; nothing is half a line but the last. */
bool trace_write(struct trace_writer *tw, const struct event *ev, struct err *err) __attribute__((warn_unused_result));
void trace_close(struct trace_writer **pp);

struct trace;
/* Checks the whole file, and keeps only an index of it in memory. A torn last line is tolerated (trace_is_torn); any other bad line is an error with its number. */
struct trace *trace_open(const char *path, struct err *err) __attribute__((warn_unused_result));
/* The same for whole lines in memory. `text` must outlive the trace. */
struct trace *trace_open_text(const char *text, struct err *err) __attribute__((warn_unused_result));
void trace_free(struct trace **pp);
bool trace_is_torn(const struct trace *tr);
const char *trace_zookeeper(const struct trace *tr);
enum cluster_mode trace_mode(const struct trace *tr);
wall_ms trace_started_at(const struct trace *tr);
size_t trace_count(const struct trace *tr);
dur_ms trace_length(const struct trace *tr);          /* time of the last event */
dur_ms trace_time(const struct trace *tr, size_t i);  /* of event i, non-decreasing */
/* A fresh event, the caller's, with times on the trace's clock: seen_wall = started_at + t, seen = 1 + t.
 * NULL: the file has changed since it was opened. */
struct event *trace_event(const struct trace *tr, size_t i);

#endif
