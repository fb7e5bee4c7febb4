# SPDX-License-Identifier: Apache-2.0
"""How to remove each rule of src/core/cluster/rules.md: a file, a text in it, and its replacement."""

FRESHNESS = "src/core/cluster/freshness.c"
SCHEDULE = "src/io/polls/schedule.c"
DUE = "src/io/polls/schedule_due.c"
SAMPLE = "src/io/polls/schedule_sample.c"
SOURCE = "src/io/polls/schedule_source.c"
FIRST = "src/io/polls/schedule_first.c"
PEERS = "src/io/polls/schedule_peers.c"
UNLISTED = "src/io/polls/schedule_unlisted.c"
TARGET = "src/io/polls/schedule_target.c"
KRAFT = "src/io/polls/schedule_kraft.c"
MODEL_KRAFT = "src/core/model/model_kraft.c"
METADATA = "src/core/model/model_metadata.c"
GRACE = "src/core/model/model_grace.c"
FORWARDED = "src/io/kafka/forwarded.c"
ASKS = "src/io/kafka/kclient_asks.c"
SILENCE = "src/io/kafka/kclient_silence.c"
LINKS = "src/io/kafka/kclient_links.c"
TRANSIENTS = "src/core/health/transients.c"
SILENCES = "src/core/timeline/silences.c"


def never(path, condition):
    return path, condition, "false"


def always(path, condition):
    return path, condition, "true"


def without(path, text):
    return path, text, ""


REMOVALS = {
    "V1": never(FRESHNESS, "cluster_as_of(cl).ms < asked.ms"),
    "V2": always(FRESHNESS, "mono_since(cl->now, as_of) <= limit"),
    "V3": without(FRESHNESS, "is_older |= awaits_controller_probe(cl, asked)"),
    "V4": without(FRESHNESS, "cl->outdated_at.ms || "),
    "V5": without(FRESHNESS, " || cluster_awaits_rereading(cl)"),
    "V6": never(FRESHNESS, "awaits_other_source(cl, controller, lacks_controller)"),
    "V7": never("src/core/model/model_cold_start.c", "is_partial(md, ev)"),
    "V8": (METADATA, "fills && !model_grace_is_holding(te->md)", "fills"),
    "V9": always("src/batch/commands/cmd_safe_to_stop.c", "wi->doubt.kind != STOP_NO_MIN_ISR"),
    "V10": never("src/core/health/whatif.c", "wi->doubt.kind == STOP_PENDING"),
    "V11": never(FRESHNESS, "!is_confirmed(cl, asked)"),
    "V12": never(FRESHNESS, "confirmed.ms + DATA_RECENT_MS < as_of.ms"),
    "V13": always("src/core/model/model_order.c", "ev->id == cl->metadata_from"),
    "V14": always(FRESHNESS, "!confirmation->is_required || behaviour_of(cl)->has_quorum"),
    "S1": (FIRST, "wait > 0 ? source->wait_from.ms + wait : 0", "0"),
    "S2": without(DUE, "due = mono_latest(due, source_awaits_peers_until(sched))"),
    "S3": never(SOURCE, "is_repeated || is_worse(br, own)"),
    "S4": (SOURCE, "if (!is_repeated)", "if (true)"),
    "S5": always(SOURCE, "br->view.controller < 0"),
    "S6": always(SOURCE, "is_last_resort || newer == BROKER_NONE"),
    "S7": (TARGET, "if (br->outvoted.ms)\n\t\treturn br->id ==", "if (false) return br->id =="),
    "S8": without(TARGET, " && has_agreed(source, br)"),
    "S9": without(SAMPLE, "n_chosen == md->n_topics || "),
    "S10": (SAMPLE, "*faulty = find_faulty(md)", "*faulty = NULL"),
    "S11": (UNLISTED, "now.ms + CACHE_LAG_MS", "now.ms"),
    "S12": always(UNLISTED, "peer->view.n_brokers <= sched->source.view.n_brokers"),
    "S13": never(FIRST, "mono_since(now, list->timer.sent) > usual"),
    "S14": never(FIRST, "sched->source.n_listed < (has_failure ? signs->n_possible : signs->n_likely)"),
    "S15": without(SCHEDULE, "first_lose_controller(sched, br->link == LINK_UP, now)"),
    "S16": never(SOURCE, "br->id == own->controller"),
    "S17": never(SOURCE, "second->differs_since.ms > asked.ms"),
    "S18": never(PEERS, "br->differs_since.ms && br->compared.ms >= source->questioned.ms"),
    "S19": always(SAMPLE, "source->compares_all || !source->judges"),
    "S20": never(TARGET, "source_is_lost(sched)"),
    "Q1": without(KRAFT, "take_hint(sched, now)"),
    "Q2": never(KRAFT, "mono_since(now, mono_latest(hint->stepped, sched->kraft.chosen)) > TICK_LATE_MS"),
    "Q3": never(MODEL_KRAFT, "(ev->id != kraft->broker || kraft->applied < kraft->newest)"),
    "Q4": without(DUE, " || (asked.ms && can_repeat)"),
    "Q5": never(KRAFT, "slot->view.offset < least->offset - n_ticks"),
    "Q6": (MODEL_KRAFT, "enum standstill standstill =",
           "md->cl.kraft.lags = false; enum standstill standstill ="),
    "Q7": (MODEL_KRAFT, "? mono_since(kraft->asked, kraft->advanced) : 0",
           "? mono_since(now, kraft->advanced) : 0"),
    "Q8": always(MODEL_KRAFT, "cl->kraft.is_shared || cluster_brokers_up(cl) < 2"),
    "Q9": always(MODEL_KRAFT, "!has_left_standstill || is_past_quorum"),
    "Q10": never(KRAFT, "slot == sched->kraft.quorum && is_offset_readable(sched)"),
    "Q11": without(KRAFT, "first = mono_earliest(first, br->applied_since)"),
    "Q12": never(KRAFT, "(quorum->is_refused || has_failed_soon)"),
    "F1": without(FORWARDED, "where.lookup_timeout_ms = where.ready_timeout_ms;"),
    "F2": without(FORWARDED, "kasks_ping(kc->links[i])"),
    "F3": always(FORWARDED, "kc->now.ms < compares_at(fw).ms"),
    "F4": always(FORWARDED, "has_answered(fw->kc, used, late) && !awaits_offset"),
    "F5": (FORWARDED, "fail(fw, DOUBT_NOT_SENT, err->text)", "fail(fw, DOUBT_CONTROLLER, err->text)"),
    "F6": never(FORWARDED, "has_overslept(mono_since(kc->now, kc->until))"),
    "H1": never(FORWARDED, "fw->watched.ms >= hangs_at(fw).ms"),
    "H2": never(FORWARDED, "progress != fw->progress"),
    "H3": (FORWARDED, "fw->kc->is_kraft ? deadline(fw) : OPEN_PROBE_MS", "fw->kc->times.silent"),
    "H4": ("src/core/problems/problems.c", "* LOAD_PARTITION_MS", "* 0"),
    "H5": never(LINKS, "is_held && err.code == ERR_TIMEOUT"),
    "H6": (TRANSIENTS, "return cluster_shows_moves(cl) || !cluster_has_failed_broker(cl)", "return false"),
    "H7": (SCHEDULE, "may_wait ? CACHE_SPREAD_MS : 0", "0"),
    "H8": without(GRACE, "cl->election_until.ms = md->seen.ms + MODEL_GRACE_MS"),
    "H9": never(GRACE, "has_overslept(now.ms - cl->election_until.ms)"),
    "H10": never(FORWARDED, "needs->controller == fw->broker"),
    "H11": without(METADATA, " || cluster_may_be_migrating(cl)"),
    "L1": always(SILENCE, "!at.ms || now.ms < at.ms"),
    "L2": without(SILENCE, "has_overslept(mono_since(now, at)) || "),
    "L3": (SILENCE, "if (!as || expected(ln, as) < 0)",
           "if (!as || expected(ln, as) < 0 || kconn_is_hearing(ln->conn))"),
    "L4": without(DUE, "took = dur_sooner(waited, slot->waited)"),
    "L5": (LINKS, "continue;\n\t\tln->wants_back = false;\n\t\tif (!ln->conn || ln->map == LINK_MAP_PENDING"
           " || ln->map == LINK_MAP_WRONG || kconn_waiting(ln->conn) > 0 ||\n"
           "\t\t    (kc->opt.diagnoses && ln->state == LINK_CONNECTING) || is_wanted(ln))",
           "continue; if (!ln->conn || kconn_waiting(ln->conn) > 0)"),
    "L6": never("src/app/world/recorder.c", "sees_cluster(rc) && cluster_is_cut_off(cl)"),
    "L7": always(SILENCES, "cluster_last_heard(cl).ms >= si->noticed.ms"),
    "L8": never(SILENCES, "length && !same->ev.after"),
    "L9": never(SILENCE, "other->requested.ms <= sent.ms"),
    "L10": (SILENCE, "ln->answering == ANSWERS_IN_TIME",
            "ln->answering == ANSWERS_IN_TIME || (ln->calls.n > 0 && oldest_out(ln))"),
    "L11": never(ASKS, "call->sent.ms < as->asked.ms"),
    "L12": never(SILENCE, "next_limit(ln, as) < silence_limit(ln, as)"),
    "G1": (TRANSIENTS, "return found.lacks_controller || found.suspected || map_count(found.partitions) > 0",
           "return false"),
    "G2": without(GRACE, "begin(md, tp, pt, dur_longer(MODEL_GRACE_MS, cluster_cache_delay(&md->cl)))"),
    "G3": always(GRACE, "!applies"),
    "G4": (METADATA, "if (may_move)\n", "if (false)\n"),
    "G5": without(METADATA, "te->md->cl.moves_doubted_at = te->ev->seen"),
    "G6": never(TRANSIENTS, "found.n_unlisted_moves > last->n_unlisted_moves"),
    "G7": ("src/batch/batch.c", "mono_latest((mono_ms){ from.ms + TRANSIENT_MS }, after_list)",
           "(mono_ms){ rs->last_begun.ms + TRANSIENT_MS }"),
}
