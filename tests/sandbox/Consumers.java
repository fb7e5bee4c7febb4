// SPDX-License-Identifier: Apache-2.0
//
// Real consumer groups for the sandbox, all in one process, with Kafka's own Java client.
//
//   Consumers SERVERS FOLDER
//
// Each file in FOLDER describes one group, a word per line: GROUP TOPIC HOW [KEY=VALUE...].
// `sandbox help` lists the words for HOW. A new HOW applies without a rebalance. When a file is
// removed, the members commit and leave. FILE.runs exists until they have left.

import java.io.FileOutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

public class Consumers {
    private static final int TURN_MS = 200, RESTART_MS = 2000, PAUSE_MS = 300;

    private static class Group {
        final Properties settings = new Properties();
        final List<Thread> members = new ArrayList<>();
        String topic;
        volatile String how;
        volatile boolean isWanted = true;

        boolean is(String word) {
            return how.split("=")[0].equals(word);
        }

        int number(int otherwise) {
            return how.contains("=") ? Integer.parseInt(how.split("=")[1]) : otherwise;
        }
    }

    public static void main(String[] args) throws Exception {
        Map<Path, Group> groups = new HashMap<>();
        for (; ; Thread.sleep(TURN_MS)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(Paths.get(args[1]), "*.group")) {
                for (Path file : files)
                    follow(groups, file, args[0]);
            }
            for (Path file : new ArrayList<>(groups.keySet()))
                if (!Files.exists(file) && hasLeft(groups.get(file))) {
                    groups.remove(file);
                    Files.delete(Paths.get(file + ".runs"));
                }
        }
    }

    private static boolean hasLeft(Group group) {
        group.isWanted = false;
        return group.members.stream().noneMatch(Thread::isAlive);
    }

    private static void follow(Map<Path, Group> groups, Path file, String servers) throws Exception {
        List<String> words;
        try {
            words = Files.readAllLines(file);
        } catch (java.nio.file.NoSuchFileException e) {
            return;
        }
        if (!groups.containsKey(file)) {
            groups.put(file, start(words, servers));
            Files.createFile(Paths.get(file + ".runs"));
        }
        groups.get(file).how = words.get(2);
    }

    private static Group start(List<String> words, String servers) {
        Group group = new Group();
        group.topic = words.get(1);
        group.how = words.get(2);
        group.settings.put("bootstrap.servers", servers);
        group.settings.put("group.id", words.get(0));
        for (String pair : words.subList(3, words.size()))
            group.settings.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
        int count = Integer.parseInt((String) group.settings.getOrDefault("members", "1"));
        for (int i = 1; i <= count; i++) {
            Properties settings = (Properties) group.settings.clone();
            settings.putIfAbsent("client.id", words.get(0).replaceAll("[^\\w.-]", "_") + "-" + i);
            Thread member = new Thread(() -> run(group, settings));
            group.members.add(member);
            member.start();
        }
        return group;
    }

    // As an application would, a member starts again after an error.
    private static void run(Group group, Properties settings) {
        while (group.isWanted) {
            try {
                if (group.is("share") || group.is("streams") || group.is("counting"))
                    Class.forName("NewConsumers")
                        .getMethod(group.how, Properties.class, String.class, BooleanSupplier.class)
                        .invoke(null, settings, group.topic, (BooleanSupplier) () -> group.isWanted);
                else
                    consume(group, settings);
            } catch (Exception e) {
                e.printStackTrace();
            }
            LockSupport.parkNanos(PAUSE_MS * 1_000_000L);
        }
    }

    private static void consume(Group group, Properties settings) throws Exception {
        settings.putIfAbsent("auto.offset.reset", "earliest");
        settings.putIfAbsent("max.poll.records", group.is("slow") ? "1" : "100");
        settings.put("key.deserializer", "org.apache.kafka.common.serialization.ByteArrayDeserializer");
        settings.put("value.deserializer", "org.apache.kafka.common.serialization.ByteArrayDeserializer");
        if (group.is("picky"))
            settings.put("enable.auto.commit", "false");
        long begun = System.currentTimeMillis();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings)) {
            join(consumer, group);
            Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
            while (group.isWanted && group.is("picky"))
                processUntilPoison(consumer, settings.getProperty("log"), done);
            while (group.isWanted && !(group.is("restarting") && System.currentTimeMillis() - begun > RESTART_MS)) {
                pauseStuck(consumer, group);
                int count = KafkaTool.poll(consumer, TURN_MS).count();
                Thread.sleep(group.is("slow") ? count * 1000L / group.number(5) : count < 100 ? TURN_MS : 0);
            }
        }
    }

    private static void processUntilPoison(KafkaConsumer<byte[], byte[]> consumer, String log,
                                           Map<TopicPartition, OffsetAndMetadata> done) throws Exception {
        for (ConsumerRecord<?, ?> record : KafkaTool.poll(consumer, TURN_MS)) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            String value = new String((byte[]) record.value());
            if (value.startsWith("poison"))
                consumer.pause(Collections.singleton(partition));
            if (consumer.paused().contains(partition))
                continue;
            try (FileOutputStream out = new FileOutputStream(log, true)) {
                out.write((value + "\n").getBytes());
            }
            done.put(partition, new OffsetAndMetadata(record.offset() + 1));
        }
        consumer.commitSync(done);
    }

    private static void join(KafkaConsumer<byte[], byte[]> consumer, Group group) {
        List<TopicPartition> partitions = new ArrayList<>();
        if (!group.is("simple")) {
            consumer.subscribe(Arrays.asList(group.topic.split(",")));
            return;
        }
        for (PartitionInfo partition : consumer.partitionsFor(group.topic))
            partitions.add(new TopicPartition(group.topic, partition.partition()));
        consumer.assign(partitions);
    }

    private static void pauseStuck(KafkaConsumer<byte[], byte[]> consumer, Group group) {
        List<TopicPartition> stuck = new ArrayList<>();
        for (TopicPartition partition : consumer.assignment())
            if (group.is("stuck") && group.number(partition.partition()) == partition.partition())
                stuck.add(partition);
        consumer.resume(consumer.paused());
        consumer.pause(stuck);
    }
}
