# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154  # the sandbox sets the variables
#
# The command lines of the JVMs, with their classes and their log settings.

# These JVMs are short-lived, so compiling and verifying classes is a large part of their cost.
jvm=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xshare:auto '-Xlog:cds*=off' -XX:-UsePerfData
     -XX:Tier3InvocationThreshold=1000 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3CompileThreshold=10000
     -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
     -Djava.awt.headless=true -Djava.rmi.server.hostname=127.0.0.1
     -Duser.timezone=UTC -Duser.language=en)
# The defaults of kafka-run-class.sh, except for its heap size and its JMX agent.
readonly stock_jvm=(-server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:MaxInlineLevel=15
     -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent -Djava.awt.headless=true)
stock=no

# jdk_tool NAME: prints the path of `java` or `javac` for this Kafka version. Kafka 4 runs on the JDK in
# PATH. Older versions get Debian's JDK, because their SASL calls a method that fails since Java 24.
jdk_tool()
{
    local debian=/usr/lib/jvm/default-java/bin
    if ! kafka_at_least 4 0 && [ -x "$debian/javac" ]; then
        printf '%s\n' "$debian/$1"
    else
        command -v "$1"
    fi
}

# classes: the folder with our compiled helpers for this Kafka version.
classes()
{
    local jars=$1 name new sources=("$here/Jmx.java" "$here/KafkaTool.java" "$here/Consumers.java")
    name=$kafops_cache/classes/$kafka-$(cat "$here"/*.java | cksum | tr ' ' '-')
    if [ ! -d "$name" ]; then
        command -v javac >/dev/null || die "a Java compiler (javac) is needed; scripts/demo and scripts/check install it"
        ! kafka_at_least 4 0 || jdk_present 17 || die "Kafka $kafka needs Java 17 or later"
        ! is_among "$kafka" "$kafka_versions" || sources+=("$here/ZkTool.java")
        ! kafka_at_least 2 4 || sources+=("$here/TopicOperator.java")
        [ "$kafka" != 4.4.0 ] || sources+=("$here/NewConsumers.java")
        mkdir -p "$kafops_cache/classes"
        new=$(mktemp -d "$kafops_cache/classes/.new.XXXXXX")
        kafops_quietly "$(jdk_tool javac)" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC \
            -nowarn -Xlint:none -proc:none -cp "$jars/*" -d "$new" "${sources[@]}"
        chmod 755 "$new"
        mv -T "$new" "$name" 2>/dev/null || rm -rf "$new"    # another one was faster
    fi
    printf '%s\n' "$name"
}

# archive: the JVM's archive of loaded classes of this Kafka version, from
# `prepare`; halves the time to start. The JVM ignores one that doesn't fit.
archive()
{
    printf '%s\n' "$kafops_cache/classes/$kafka-broker.jsa"
}

# java_command OPTIONS...: fills the array `command`. The archive fits only a class path that begins
# with the jars. A server gets nothing else, because Java 25 rejects an archive made with a folder.
java_command()
{
    local java
    java=$(jdk_tool java)
    command=("$java" "${jvm[@]}")
    [ ! -f "$(archive)" ] || command+=("-XX:SharedArchiveFile=$(archive)")
    [ "$stock" = no ] || command=("$java" "${stock_jvm[@]}")
    command+=("$@")
}

# helper CLASS ARGS...: one of our Java helpers, or a tool of Kafka's.
helper()
{
    helper_command "$@"
    exec "${command[@]}"
}

helper_command()
{
    local jars classes options
    jars=$(jars "$kafka")
    classes=$(classes "$jars")
    mapfile -t options < <(security_jvm)
    java_command -cp "$jars/*:$classes" -Xmx128m "-Dlog4j.configuration=file:$dir/log4j-tools.properties" \
        "${options[@]}" "$@"
}

# server_command NAME LOG4J OPTIONS...: a server that logs into its folder.
server_command()
{
    local name=$1 log4j=$2 jars options
    shift 2
    jars=$(jars "$kafka")
    mapfile -t options < <(security_jvm)
    java_command -cp "$jars/*" -Xmx256m "-Dlog4j.configuration=file:$dir/$log4j" \
        "-Dsandbox.dir=$dir/$name" "${options[@]}" "$@"
}

write_log4j()
{
    cat >"$dir/log4j.properties" <<'END'
log4j.rootLogger=INFO, main
log4j.appender.main=org.apache.log4j.FileAppender
log4j.appender.main.File=${sandbox.dir}/${sandbox.log}
log4j.appender.main.layout=org.apache.log4j.PatternLayout
log4j.appender.main.layout.ConversionPattern=%d{yyyy-MM-dd HH:mm:ss,SSS} %p %m (%c)%n
log4j.appender.controller=org.apache.log4j.FileAppender
log4j.appender.controller.File=${sandbox.dir}/controller.log
log4j.appender.controller.layout=org.apache.log4j.PatternLayout
log4j.appender.controller.layout.ConversionPattern=%d{yyyy-MM-dd HH:mm:ss,SSS} %p %m (%c)%n
log4j.logger.kafka.controller=TRACE, controller
log4j.additivity.kafka.controller=false
log4j.logger.state.change.logger=TRACE, controller
log4j.additivity.state.change.logger=false
END
    [ "$kraft" = no ] || cat >>"$dir/log4j.properties" <<'END'
log4j.logger.org.apache.kafka.controller=INFO, controller
log4j.additivity.org.apache.kafka.controller=false
log4j.logger.org.apache.kafka.raft=INFO, controller
log4j.additivity.org.apache.kafka.raft=false
END
    # ZooKeeper has no controller: no empty controller.log in its folder.
    sed -n 1,5p "$dir/log4j.properties" >"$dir/log4j-zk.properties"
    cat >"$dir/log4j-tools.properties" <<'END'
log4j.rootLogger=ERROR, err
log4j.appender.err=org.apache.log4j.ConsoleAppender
log4j.appender.err.Target=System.err
log4j.appender.err.layout=org.apache.log4j.PatternLayout
log4j.appender.err.layout.ConversionPattern=%p %m (%c)%n
END
}
