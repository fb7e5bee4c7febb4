// SPDX-License-Identifier: Apache-2.0
//
// The members of share groups and Streams applications, for Consumers.java. Only the newest Kafka has them.

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

public class NewConsumers {
    private static final Duration TURN = Duration.ofMillis(200);

    // The member stays in its group, and processes nothing, while the file of the setting "hangs" exists.
    private static void hang(Properties settings, BooleanSupplier isWanted) {
        String file = settings.getProperty("hangs");
        while (file != null && Files.exists(Path.of(file)) && isWanted.getAsBoolean())
            LockSupport.parkNanos(TURN.toNanos());
    }

    public static void share(Properties settings, String topic, BooleanSupplier isWanted) throws Exception {
        try (var consumer = new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic));
            while (isWanted.getAsBoolean()) {
                consumer.poll(TURN);
                hang(settings, isWanted);
                Thread.sleep(TURN.toMillis());
            }
        }
    }

    public static void streams(Properties settings, String topic, BooleanSupplier isWanted) throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(topic, Consumed.with(Serdes.ByteArray(), Serdes.ByteArray())).foreach((key, value) -> hang(settings, isWanted));
        settings.put("group.protocol", "streams");
        run(builder, settings, isWanted);
    }

    // Counts equal values. Its store is in memory, so it needs no RocksDB.
    public static void counting(Properties settings, String topic, BooleanSupplier isWanted) throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
            .groupBy((key, value) -> value, Grouped.with(Serdes.String(), Serdes.String()))
            .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        run(builder, settings, isWanted);
    }

    private static void run(StreamsBuilder builder, Properties settings, BooleanSupplier isWanted) throws Exception {
        settings.put("application.id", settings.get("group.id"));
        settings.put("state.dir", System.getProperty("sandbox.dir") + "/" + settings.get("client.id"));
        settings.putIfAbsent("commit.interval.ms", "5000");
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.start();
            while (isWanted.getAsBoolean())
                Thread.sleep(TURN.toMillis());
        }
    }
}
