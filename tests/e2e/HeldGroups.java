// SPDX-License-Identifier: Apache-2.0
//
// Java consumers that make no progress, although no record is bad.
//
//   HeldGroups SERVERS

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class HeldGroups {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final Duration TURN = Duration.ofMillis(500);
    private static String servers;

    // Assigns only orders 0, as a leader does that knows neither new partitions nor other topics.
    public static class FirstOnly implements ConsumerPartitionAssignor {
        public String name() {
            return "first-only";
        }

        public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
            Map<String, Assignment> assigned = new HashMap<>();
            group.groupSubscription().forEach((member, subscription) -> assigned.put(member,
                new Assignment(subscription.topics().contains("orders") ? List.of(FIRST) : List.of())));
            return new GroupAssignment(assigned);
        }
    }

    public static void main(String[] args) {
        Map<String, Object> firstOnly = Map.of("partition.assignment.strategy", List.of(FirstOnly.class));
        Map<String, Object> manual = Map.of("enable.auto.commit", false);
        servers = args[0];
        new Thread(() -> pollForever(join("blind", "orders", firstOnly))).start();
        new Thread(() -> pollForever(join("mixed", "orders", firstOnly))).start();
        new Thread(() -> pollForever(join("mixed", "lost", firstOnly))).start();
        new Thread(() -> pauseSecond(join("paused", "orders", manual))).start();
        new Thread(() -> leaveCommitOpen(join("exact", "orders", manual))).start();
    }

    private static KafkaConsumer<String, String> join(String group, String topic, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", servers, "group.id", group, "auto.commit.interval.ms", 1000));
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        return consumer;
    }

    private static void pollForever(KafkaConsumer<String, String> consumer) {
        while (true)
            consumer.poll(TURN);
    }

    private static Map<TopicPartition, OffsetAndMetadata> readFirst(KafkaConsumer<String, String> consumer) {
        while (consumer.poll(TURN).records(FIRST).isEmpty())
            continue;
        return Map.of(FIRST, new OffsetAndMetadata(consumer.position(FIRST)));
    }

    private static void pauseSecond(KafkaConsumer<String, String> consumer) {
        while (true) {
            consumer.commitSync(readFirst(consumer));
            consumer.pause(Set.of(SECOND));
        }
    }

    private static void leaveCommitOpen(KafkaConsumer<String, String> consumer) {
        Map<String, Object> settings =
            Map.of("bootstrap.servers", servers, "transactional.id", "exact", "transaction.timeout.ms", 900000);
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        for (int i = 0; i < 8; i++)
            consumer.commitSync(readFirst(consumer));
        producer.beginTransaction();
        producer.sendOffsetsToTransaction(readFirst(consumer), consumer.groupMetadata());
        System.out.println("the transaction is open");
        pollForever(consumer);
    }
}
