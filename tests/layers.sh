#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Who may include whom, and who may call what: one TAP line per rule.
# Reads the include lines of $top_srcdir/{src,include,ui}, and with nm the
# undefined symbols of the archives and the program in $top_builddir.
# tests/layers-selftest.sh shows that each rule can fail.
set -u
export LC_ALL=C

top_srcdir=${top_srcdir:-$(cd "$(dirname "$0")/.." && pwd)}
top_builddir=${top_builddir:-.}
scratch=$(mktemp -d) || exit 99
trap 'rm -rf "$scratch"' EXIT

layers='base core wire view io app batch ui'

tap_count=0
tap_failed=0

# claim NAME FILE: holds when FILE, the list of violations, is empty.
claim() {
	tap_count=$((tap_count + 1))
	if [ -s "$2" ]; then
		tap_failed=1
		echo "not ok $tap_count - $1"
		sed 's/^/# /' "$2"
	else
		echo "ok $tap_count - $1"
	fi
}

# ---- include lines -----------------------------------------------------------
# $scratch/files: layer, path. $scratch/includes: layer, path, line, form, what
# is included; form is quoted, angled or computed. All separated by tabs.

(cd "$top_srcdir" && find src include ui \( -name '*.c' -o -name '*.h' -o -name '*.def' \) -print) |
	sort | awk -F/ -v OFS='\t' -v layers="$layers" '
	BEGIN { n = split(layers, a, " "); for (i = 1; i <= n; i++) known[a[i]] = 1 }
	$0 == "src/main.c" { print "main", $0; next }
	$1 == "ui" { print "ui", $0; next }
	NF > 2 && $2 != "ui" && $2 in known { print $2, $0; next }
	{ print "?", $0 }' >"$scratch/files"

(cd "$top_srcdir" && cut -f2 "$scratch/files" | xargs awk -v OFS='\t' -v list="$scratch/files" '
	BEGIN { while ((getline row < list) > 0) { split(row, a, "\t"); layer_of[a[2]] = a[1] } }
	/^[ \t]*(#|%:)[ \t]*(include|include_next|import)/ {
		s = $0
		sub(/^[ \t]*(#|%:)[ \t]*(include_next|include|import)[ \t]*/, "", s)
		form = "computed"
		if (match(s, /^"[^"]+"/))
			form = "quoted"
		else if (match(s, /^<[^>]+>/))
			form = "angled"
		if (form != "computed")
			s = substr(s, 2, RLENGTH - 2)
		print layer_of[FILENAME], FILENAME, FNR, form, s
	}' /dev/null) >"$scratch/includes"

# includes_where NAME AWK-CONDITION: no include line may meet the condition.
# In it: layer, path, form, what, and to, the layer of what is included.
includes_where() {
	awk -F'\t' -v layers="$layers" -v libc="${libc_headers:-}" "
		function in_list(word, list) { return index(\" \" list \" \", \" \" word \" \") > 0 }
		{
			layer = \$1; path = \$2; form = \$4; what = \$5
			to = what
			if (!sub(/\\/.*/, \"\", to) || form != \"quoted\")
				to = \"\"
		}
		$2 { print path \":\" \$3 \": \" what }" "$scratch/includes" >"$scratch/bad"
	claim "$1" "$scratch/bad"
}

: >"$scratch/bad"
[ "$(wc -l <"$scratch/files")" -ge 10 ] || echo "fewer than 10 sources in $top_srcdir" >>"$scratch/bad"
[ "$(wc -l <"$scratch/includes")" -ge 20 ] || echo "fewer than 20 include lines" >>"$scratch/bad"
grep -q 'include/base/json\.h.*jansson\.h' "$scratch/includes" ||
	echo "the jansson.h of base/json.h was not seen" >>"$scratch/bad"
claim "looked at $(wc -l <"$scratch/files") sources and $(wc -l <"$scratch/includes") include lines" "$scratch/bad"

awk -F'\t' '$1 == "?" { print $2 }' "$scratch/files" >"$scratch/bad"
claim "every source belongs to a layer" "$scratch/bad"

includes_where "no include line is computed" 'form == "computed"'

# Next to a layer's headers: config.h, commit.h, which the build makes, and private headers in the same folder.
awk -F'\t' '$4 == "quoted" && $5 != "config.h" && $5 != "commit.h"' "$scratch/includes" |
	while IFS=$'\t' read -r layer path line form what; do
		case $what in
		*..*) ;;
		*/*) [ -e "$top_srcdir/include/$what" ] || [ -e "$top_srcdir/$what" ] && continue ;;
		*) [ -e "$top_srcdir/${path%/*}/$what" ] && continue ;;
		esac
		echo "$path:$line: $what"
	done >"$scratch/bad"
claim "what is included in quotes is ours" "$scratch/bad"

allowed_main='base io app ui batch'
allowed_base='base'
allowed_core='base core'
allowed_wire='base core wire'
allowed_view='base core view'
allowed_io='base core wire io'
allowed_app='base core io app'
allowed_batch='base core view app batch'
allowed_ui='base core view app ui'
for row in $layers main; do
	allowed=allowed_$row
	includes_where "$row includes only: ${!allowed}" \
		"layer == \"$row\" && to != \"\" && !in_list(to, \"${!allowed}\")"
done

includes_where "core/change/port_write.h is for io and app/gate.c" \
	'what == "core/change/port_write.h" && layer != "io" && path != "src/app/gate.c"'
includes_where "io/*_write.h is for io and app/session.c" \
	'what ~ /^io\/.*_write\.h$/ && layer != "io" && path != "src/app/session/session.c"'

# ---- outside libraries -------------------------------------------------------

# library NAME HEADERS PATHS: only PATHS may include HEADERS (both patterns).
outside=
library() {
	includes_where "$1" "what ~ /$2/ && path !~ /$3/"
	outside="$outside${outside:+|}$2"
}

library "jansson only in base/json" '^jansson' \
	'^(src\/base\/json\.c|include\/base\/json\.h)$'
library "PCRE2 only in core/pattern" '^pcre2' \
	'^(src\/core\/pattern\/pattern\.c|include\/core\/pattern\/pattern\.h)$'
library "zookeeper only in io/zk*.c" '^(zookeeper\/|zookeeper|recordio|proto\.h)' \
	'^(src\/io\/zookeeper\/zk[a-z0-9_]*\.c|src\/io\/zookeeper\/zk_parts\.h)$'
library "curses only in ui/terminal/canvas.c and term*.c" \
	'^(ncursesw?\/)?(n?curses|ncurses_dll|panel|form|menu|eti|term|termcap|unctrl)\.h$' \
	'^ui\/terminal\/(canvas|term|term_keys)\.c$'
library "librdkafka only in io/rdk" '^(librdkafka\/|rdkafka)' \
	'^(src\/io\/rdk\/rdk[a-z0-9_]*\.c|src\/io\/rdk\/rdk_parts\.h)$'
library "libunistring only in base/utf8" '^uni(ctype|str|width)\.h$' '^src\/base\/utf8\.c$'
library "OpenSSL only in io/net_tls*, io/stores*, io/msk_sign, io/static and base/base64" '^openssl\/' \
	'^(src\/base\/base64\.c|src\/io\/net\/(net_tls|stores)[a-z0-9_]*\.c|src\/io\/net\/(net_tls|stores)_parts\.h|src\/io\/token\/msk_sign\.c|src\/io\/static\.c)$'
library "Cyrus SASL only in io/sasl" '^sasl\/' '^(src|include)\/io\/net\/(sasl|portable)\.[ch]$'
library "GSSAPI only in io/net/*_kerberos" '^(gssapi|krb5)' '^src\/io\/net\/(sasl|portable)_kerberos\.c$'
library "libcurl only in io/token/http" '^curl\/' '^src\/io\/token\/http\.c$'

# What is neither of the above must stand here: one look before it grows.
# dlfcn.h is left out on purpose: it would call past nm. Only the files that load libcurl and Kerberos have it.
loaders='^src\/io\/(token\/http|net\/portable_kerberos)\.c$'
libc_headers='assert.h arpa/inet.h ctype.h dirent.h errno.h fcntl.h float.h fnmatch.h getopt.h grp.h inttypes.h
	langinfo.h limits.h locale.h malloc.h math.h netdb.h netinet/in.h netinet/tcp.h nss.h poll.h pthread.h pwd.h
	setjmp.h signal.h stdarg.h stdatomic.h stdckdint.h stddef.h stdint.h stdio.h stdlib.h
	string.h strings.h sys/eventfd.h sys/file.h sys/ioctl.h sys/mman.h sys/param.h sys/prctl.h sys/random.h
	sys/resource.h sys/select.h sys/socket.h sys/stat.h sys/time.h sys/timerfd.h sys/types.h
	sys/uio.h sys/un.h sys/utsname.h sys/wait.h sys/xattr.h syslog.h termios.h time.h unistd.h wchar.h wctype.h'
libc_headers=$(echo $libc_headers)
includes_where "other angled headers are libc's" \
	"form == \"angled\" && what !~ /$outside/ && !in_list(what, libc) && !(what == \"dlfcn.h\" && path ~ /$loaders/)"

# ---- sources of facts --------------------------------------------------------

# words_only_in NAME WORDS PATHS: only PATHS may contain WORDS (both patterns).
words_only_in() {
	(cd "$top_srcdir" && cut -f2 "$scratch/files" | grep -vE "$3" | xargs grep -noE "$2" /dev/null) >"$scratch/bad"
	claim "$1" "$scratch/bad"
}

# Every other file names a behaviour of core/cluster/behaviour.h. The headers define the words.
# releases.c names the versions for people, and compares them with the finalized level.
mode_words='\bMODE_(ZOOKEEPER|BROKERS|KRAFT)\b|(\bcl|\bcluster|cluster\([^()]*\))(->|\.)mode\b|\bis_kraft\b'
mode_words+='|\bKAFKA_(VERSION|NEWEST)\b|least_version\b|\bbroker_protocol_version\b'
mode_words+='|\bPROTOCOL_SETTING\b|"inter\.broker\.protocol\.version"'
may_see_mode='^(src|include)/(io|wire|core/model)/|^src/app/session/session_live\.c$|^src/core/cluster/(behaviour|releases)\.c$'
may_see_mode+='|^include/core/cluster/(cluster|event|releases|types/broker_info|types/features)\.h$'
words_only_in "only the sources, the model, behaviour.c and releases.c know the mode or a Kafka version" "$mode_words" "$may_see_mode"

# The exceptions wire the sources, have the field czxid of files and output, or delete /controller.
# Every other file asks core/cluster: a fact, freshness.h or identity.h.
source_words='\bSOURCE_(ZOOKEEPER|BROKERS)\b|czxid|fact(\.|->)(source|epoch)\b'
source_words+='|zk\.(epoch|conn|load|clock_ahead|is_clock_seen|newest_write)'
may_see_source='/(zookeeper|cluster|model|deletion|problems|files)/'
may_see_source+='|/(session_live|deletion_item|move_controller|record|run_write|broker_list|deletion_list)\.c$'
words_only_in "only 7 other files see a fact's source, czxid, or ZooKeeper's session or clock" "$source_words" "$may_see_source"

# ---- changes -----------------------------------------------------------------

# Other code reads what a row declares. A rescue has three rows, and files outside of commands/.
ids=$(sed -n 's/^COMMAND(\(.*\))/\1/p' "$top_srcdir/include/core/change/commands.def" 2>/dev/null | paste -sd'|')
comparison="[!=]= *&command_($ids)\\b|&command_($ids) *[!=]=|\\bcommand_($ids)\\.(name|api)\\b"
comparison+="|ops(\\(re\\))?->is_($ids)\\b|(\\bre->command, *|command_ops_find\\()\"[a-z-]+\""
own='/commands/([a-z_]+)\.c:.*command_\1\b|^src/(core|app)/.*rescue[a-z_]*\.c:.*command_(rescue|order_replicas|elect_unclean)\b'
(cd "$top_srcdir" && cut -f2 "$scratch/files" | xargs grep -noE "$comparison" /dev/null) | grep -vE "$own" >"$scratch/bad"
claim "only its own files compare a row with a particular command" "$scratch/bad"
words_only_in "no file tells commands apart by their name or API" \
	'ops(\(re\))?->api *[!=]=|(str_same|strcmp)\([^;]*ops(\(re\))?->name' '^$'
words_only_in '"Nothing was sent" is composed in core/change/unsent.c' 'Nothing was sent' '/core/change/unsent\.[ch]$'
words_only_in "only app begins a check, or sends a change" '\bgate_(begin|confirm)\(' '^(src|include)/app/'

# ---- searches ----------------------------------------------------------------
# Code decides by causes (base/err.h), so that a text can be reworded. A search is suspect if it
# looks for words or for the end of a clause, or if it looks into something with the name of a text.
# A search for a sign alone, such as a final period, is layout.

# These files read what a library, a broker, the system or the user wrote.
may_search='^src/base/(json|str)\.c$|^src/wire/code\.c$|^src/io/zookeeper/zk_log\.c$'
may_search+='|^src/io/kafka/kconn_check\.c$|/rdk(_route)?\.c$|^src/io/net/(sasl_kerberos|stores(_pem)?)\.c$'
may_search+='|^src/io/token/(http|token)\.c$|^src/io/files/config\.c$'
may_search+='|^src/core/settings/(client_config(_oauth)?|config_keys)\.c$|^src/core/model/model_losses\.c$'
may_search+='|^src/core/reset/(csv|target)\.c$'
may_search+='|^src/view/plans/plan_input\.c$|^ui/dispatch\.c$'
# These parse a format of kafops, or released files that have only a text.
may_search+='|^src/base/err\.c$|^src/core/reassign/plan_goal\.c$|^src/io/files/(unanswered|wording)\.c$'
may_search+='|^src/core/timeline/timeline_text\.c$|^src/view/changes/journal_wording\.c$'
# These replace a sign for an ASCII terminal, or compare two dates.
may_search+='|^ui/terminal/canvas\.c$|^src/view/list/table\.c$|^src/view/runs/run_ticket\.c$'
# This finds the word that its caller wants in colour.
may_search+='|^src/view/list/cell\.c$'
# This puts ZooKeeper's terms into the messages of io/net, and decides nothing.
may_search+='|^src/io/zookeeper/zk_terms\.c$'

(cd "$top_srcdir" && cut -f2 "$scratch/files" | grep '\.c$' | grep -vE "$may_search" | xargs awk '
	function is_suspect(name, haystack, needle) {
		if (haystack == "key" || needle ~ /[}]"$/)
			return 0 # the key of a row, or a placeholder
		if (needle ~ /^"[:.] "$/ || needle ~ /"[^"]*([A-Za-z] | [A-Za-z])[^"]*"/)
			return 1
		if (needle ~ /^"[^A-Za-z]*"$/ || (name == "str_casefind" && needle !~ /"/))
			return 0 # a sign, or the filter that the user typed
		if (name ~ /^(strstr|strcasestr|memmem)$/ && needle ~ /^"[A-Za-z]+"$/)
			return 1
		return haystack ~ /(^|[^a-z])(text|error|why|message|reason|refused|blocker|label|title|legend|mends|shown)($|[^a-z_])/
	}
	# Puts the arguments of the call that `s` continues into arg[1], arg[2], ...
	function split_arguments(s,    i, c, n, depth, is_quoted) {
		split("", arg)
		for (i = n = 1; i <= length(s) && depth >= 0; i++) {
			c = substr(s, i, 1)
			if (c == "\\")
				c = substr(s, i++, 2)
			else if (c == "\"")
				is_quoted = !is_quoted
			else if (!is_quoted)
				depth += (c == "(") - (c == ")")
			if (c == "," && !is_quoted && depth == 0)
				n++
			else if (depth >= 0 && (arg[n] != "" || c !~ /[ \t]/))
				arg[n] = arg[n] c
		}
	}
	function check_file(    k, rest, name) {
		for (k = 1; k in line; k++)
			for (rest = line[k]; match(rest, /(strstr|strcasestr|memmem|strncmp|strncasecmp|str_starts|str_ends|str_casefind)\(/);) {
				name = substr(rest, RSTART, RLENGTH - 1)
				rest = substr(rest, RSTART + RLENGTH)
				split_arguments(rest (k + 1 in line ? line[k + 1] : ""))
				if (is_suspect(name, arg[1], arg[name == "memmem" ? 3 : 2]))
					print file ":" k ":" name
			}
		split("", line)
	}
	FNR == 1 { check_file(); file = FILENAME }
	{ line[FNR] = $0 }
	END { check_file() }' /dev/null) >"$scratch/bad" 2>&1
claim "no file searches a text that kafops wrote" "$scratch/bad"

# The relay itself doubles the prefix TLS.
sed -n '/TLS: TLS:/d; s/^\t{ "\([^"]*\)",.*/\1/p' "$top_srcdir/src/io/zookeeper/zk_terms.c" | while read -r term; do
	grep -qF -- "$term" "$top_srcdir"/src/io/net/*.c || echo "$term"
done >"$scratch/bad"
claim "io/net still uses each term of ZooKeeper's glossary" "$scratch/bad"

# ---- symbols -----------------------------------------------------------------
# $scratch/symbols: object, undefined symbol.

for object in "$top_builddir"/lib*.a "$top_builddir"/src/main.o "$top_builddir"/kafops; do
	[ -e "$object" ] || continue
	dynamic=
	[ "${object##*/}" != kafops ] || dynamic=-D
	nm -A -P -u $dynamic "$object" 2>>"$scratch/nm.err"
done | awk -v OFS='\t' -v top="$top_builddir/" '
	{
		# "libio.a[zk.o]: zoo_aget U", "src/main.o: exit U"
		object = $1
		sub(/:$/, "", object)
		if (index(object, top) == 1)
			object = substr(object, length(top) + 1)
		symbol = $2
		sub(/@.*/, "", symbol)
		print object, symbol
	}' >"$scratch/symbols"

: >"$scratch/bad"
[ "$(wc -l <"$scratch/symbols")" -ge 10 ] || echo "fewer than 10 undefined symbols" >>"$scratch/bad"
grep -q "^libbase\.a\[json\.o\].json_loadb$" "$scratch/symbols" ||
	echo "the json_loadb of libbase.a[json.o] was not seen" >>"$scratch/bad"
for layer in $layers; do
	case $layer in ui) from=ui/ ;; *) from=src/$layer/ ;; esac
	grep -q "	$from.*\.c$" "$scratch/files" || continue
	grep -q "^lib$layer\.a\[" "$scratch/symbols" ||
		echo "lib$layer.a is not built" >>"$scratch/bad"
done
grep -v 'no symbols' "$scratch/nm.err" >>"$scratch/bad"
claim "looked at $(cut -f1 "$scratch/symbols" | sort -u | wc -l) objects and $(wc -l <"$scratch/symbols") undefined symbols" "$scratch/bad"

# symbols_where NAME SYMBOLS [OBJECTS]: only OBJECTS (none) may use SYMBOLS.
# The program as a whole is looked at where nobody may.
symbols_where() {
	# By way of the environment: -v would eat the backslashes.
	symbols=$2 objects=${3:-} awk -F'\t' '
		BEGIN { symbols = ENVIRON["symbols"]; objects = ENVIRON["objects"] }
		$2 !~ symbols { next }
		objects != "" && ($1 ~ objects || $1 == "kafops") { next }
		{ print $1 ": " $2 }' "$scratch/symbols" >"$scratch/bad"
	claim "$1" "$scratch/bad"
}

# What changes a cluster has two objects, which nothing but the write port leads to.
zk_write='^libio\.a\[zk_write\.o\]$'
symbols_where "znodes are created from io/zk_write only" '^zoo_a?create' "$zk_write"
symbols_where "nobody sets a znode" '^zoo_(a?set|a?set2|a?set_acl|set_op_init)$'
symbols_where "znodes are deleted from io/zk_write only" '^zoo_(a?delete|a?delete_container|delete_op_init)$' "$zk_write"
symbols_where "multis are sent from io/zk_write only" '^zoo_(a?multi|[a-z0-9]+_op_init)$' "$zk_write"

# The codec of an API that writes is named after its row in wire/apis.def: wire_delete_topics.
sed -n 's/^API(\([A-Z_]*\),.*[ ,]WRITES[ ,].*/wire_\1/p' "$top_srcdir/include/wire/apis.def" 2>/dev/null | tr A-Z a-z | sort >"$scratch/rows"
{
	echo wire_delete_topics
	sed -n 's/^extern const struct wire_change \(.*\);/\1/p' "$top_srcdir/include/wire/change.h" 2>/dev/null
} | sort -u >"$scratch/named"
diff "$scratch/rows" "$scratch/named" | sed -n 's/^< \(.*\)/\1: not declared in wire\/change.h/p; s/^> \(.*\)/\1: no such row that writes/p' >"$scratch/bad"
while read -r codec; do
	grep -q "^libio\.a\[kafka_write\.o\]	$codec$" "$scratch/symbols" || echo "$codec: kafka_write.o does not call it" >>"$scratch/bad"
done <"$scratch/named"
claim "each API that writes has its encoder named" "$scratch/bad"
symbols_where "encoders of APIs that write are called from io/kafka_write only" \
	"^($(paste -sd'|' "$scratch/named"))\$" '^libio\.a\[kafka_write\.o\]$'
symbols_where "reads are sent from io/kafka/request only" '^kconn_begin$' '^libio\.a\[(request|kafka_write)\.o\]$'
symbols_where "only the gate hands a request to the write port" '^gate_hand_over$' '^libapp\.a\[gate_send\.o\]$'
symbols_where "nobody reconfigures the ensemble" '^zoo_a?reconfig$'
symbols_where "zoo_add_auth only in zk_session.o" '^zoo_add_auth$' '^libio\.a\[zk_session\.o\]$'
symbols_where "the ZooKeeper client is called from io/zk* only" '^(zoo_|zookeeper_|zerror$)' \
	'^libio\.a\[zk[a-z0-9_]*\.o\]$'

# The same from the other side, for what the next version of the client brings.
zoo_harmless='zoo_a?w?get zoo_a?w?get_children2? zoo_a?w?exists zoo_a?get_acl
	zoo_a?sync zoo_state zoo_client_id zoo_recv_timeout zoo_get_context zoo_get_current_server
	zoo_add_auth zoo_set_context zoo_set_debug_level zoo_set_log_callback zoo_set_log_stream
	zoo_set_servers zoo_set_servers_resolution_delay zoo_set_watcher zoo_get_log_callback zoo_deterministic_conn_order
	zookeeper_init2? zookeeper_close zookeeper_get_connected_host'
zoo_changes='zoo_acreate zoo_amulti zoo_check_op_init zoo_delete_op_init'
awk -F'\t' -v harmless="^($(echo $zoo_harmless | tr ' ' '|'))\$" -v changes="^($(echo $zoo_changes | tr ' ' '|'))\$" '
	$2 !~ /^(zoo_|zookeeper_)/ || $2 ~ harmless { next }
	$2 ~ changes && ($1 == "libio.a[zk_write.o]" || $1 == "kafops") { next }
	{ print $1 ": " $2 }' "$scratch/symbols" >"$scratch/bad"
claim "every ZooKeeper call is on the list of harmless ones, or of zk_write's few" "$scratch/bad"

symbols_where "librdkafka is called from io/rdk only" '^rd_kafka_' '^libio\.a\[rdk[a-z0-9_]*\.o\]$'
symbols_where "nobody produces" '^rd_kafka_(produce|purge|flush|.*_transaction)'
symbols_where "nobody joins a group" '^rd_kafka_(subscribe|assign|incremental_|consumer_|seek|pause|resume)'
symbols_where "records are read in rdk_tails and rdk_search only" '^rd_kafka_consume(_|$)' '^libio\.a\[rdk_(tails|search)\.o\]$'
symbols_where "nobody changes topics, configs, groups or ACLs through librdkafka" \
	'^rd_kafka_((Create|Delete|Alter|Incremental|Elect|Set|Add|Remove)[A-Z]|commit|offsets?_store)'
symbols_where "nobody in wire opens, reads or sends" \
	'^(socket|connect|accept4?|(send|recv)(to|from|msg)?|p?read|readv|p?write|writev|fd_write_all|poll|open(64)?|fopen(64)?)$' \
	'^(lib(base|core|view|io|app|batch|ui)\.a|src\/main\.o)'
symbols_where "OpenSSL is called from io/net_tls*, io/stores*, io/msk_sign and base/base64 only" \
	'^((SSL|TLS|X509V?3?|EVP|PEM|PKCS[0-9]+|BIO|OSSL|ERR|OBJ|ASN1|OPENSSL|CRYPTO|RAND|HMAC|d2i|i2d)_|(DTLS|TLS)v?[0-9_]*_)' \
	'^(libio\.a\[(net_tls|stores|msk_sign)[a-z0-9_]*|libbase\.a\[base64)\.o\]$'
symbols_where "Cyrus SASL is called from io/sasl only" '^sasl_(client_|server_|set_|setprop|getprop|dispose|done|err|encode|decode|version|list)' \
	'^libio\.a\[sasl\.o\]$'
symbols_where "GSSAPI is called from io/sasl_kerberos only" '^(gss|krb5)_' '^libio\.a\[sasl_kerberos\.o\]$'
# Of ours: the program itself also holds a sanitizer's runtime.
symbols_where "nobody loads code at run time, but io/token/http" '^(dlopen|dlmopen|dlsym|dlvsym)$' '^(kafops|libio\.a\[http\.o\])$'

# Pairs of a calling object and the object that defines the symbol, for tsort.
session_objects=$(sed -n 's|.*\tsrc/app/session/\(.*\)\.c$|\1|p' "$scratch/files" | paste -sd'|')
nm -A -P -g "$top_builddir/libapp.a" 2>/dev/null | sed -nE "s/.*\[(($session_objects)\.o)\]:/\1/p" | awk '
	$3 == "U" { caller[++n] = $1; symbol[n] = $2; next }
	{ home[$2] = $1 }
	END { for (i = 1; i <= n; i++) if (symbol[i] in home) print caller[i], home[symbol[i]] }' |
	sort -u | tsort 2>&1 >/dev/null | sed '/contains a loop/d; s/^tsort: //' | sort -u >"$scratch/bad"
claim "the files of app/session call each other in one direction" "$scratch/bad"

# ---- folders -----------------------------------------------------------------

# A circle between layers breaks a rule above, so only folders of one layer are compared.
awk -F'\t' '$4 == "quoted" && index($5, $1 "/") == 1 {
	sub(/^(src|include)\//, "", $2); sub(/\/[^\/]*$/, "", $2); sub(/\/[^\/]*$/, "", $5)
	print $2, $5 }' "$scratch/includes" | sort -u | tsort 2>&1 >/dev/null |
	sed '/contains a loop/d; s/^tsort: //' | sort -u >"$scratch/bad"
claim "no folders of src or ui include each other in a circle" "$scratch/bad"

(cd "$top_srcdir" && cut -f2 "$scratch/files" | xargs grep -ohE '\bstruct [a-z0-9_]+ \{' /dev/null) |
	cut -d' ' -f2 | sort | uniq -d >"$scratch/bad"
claim "no two structs share a name" "$scratch/bad"

echo "1..$tap_count"
exit $tap_failed
