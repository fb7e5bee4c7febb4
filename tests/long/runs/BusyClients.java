// SPDX-License-Identifier: Apache-2.0
//
// Writes numbered records with acks=all and reads them back, until its input ends.
//
//   BusyClients BOOTSTRAP-SERVERS TOPIC PARTITIONS
//
// Prints "ready" once both clients work, and at the end one line of JSON.

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class BusyClients {
    private static final long PAUSE_MS = 10, PATIENCE_MS = 30000, WARM_UP_RECORDS = 100;
    private static final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private static final Set<String> read = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger failed = new AtomicInteger();
    private static final AtomicLong slowestMs = new AtomicLong();
    private static volatile boolean isWriting = true;

    public static void main(String[] args) throws Exception {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(args[2]); i++)
            partitions.add(new TopicPartition(args[1], i));
        var consumer = consumer(args[0], partitions);
        partitions.forEach(consumer::position);
        start(() -> read(consumer));
        Thread writer = start(() -> write(args[0], partitions));
        while (read.size() < WARM_UP_RECORDS)
            Thread.sleep(PAUSE_MS);
        slowestMs.set(0);
        System.out.println("ready");
        System.in.readAllBytes();
        isWriting = false;
        writer.join();
        long deadline = System.currentTimeMillis() + PATIENCE_MS;
        while (!read.containsAll(acknowledged) && System.currentTimeMillis() < deadline)
            Thread.sleep(PAUSE_MS);
        long missed = acknowledged.stream().filter(value -> !read.contains(value)).count();
        System.out.printf("{\"acknowledged\": %d, \"failed\": %d, \"missed\": %d, \"slowest_ms\": %d}%n",
            acknowledged.size(), failed.get(), missed, slowestMs.get());
        System.exit(0);
    }

    private static Thread start(Runnable work) {
        Thread thread = new Thread(work);
        thread.start();
        return thread;
    }

    // It begins at the end of each log.
    private static KafkaConsumer<String, String> consumer(String servers, List<TopicPartition> partitions) {
        var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", servers),
            new StringDeserializer(), new StringDeserializer());
        consumer.assign(partitions);
        return consumer;
    }

    private static void read(KafkaConsumer<String, String> consumer) {
        while (true)
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
    }

    private static void write(String servers, List<TopicPartition> partitions) {
        Map<String, Object> config = Map.of("bootstrap.servers", servers, "acks", "all");
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int number = 0; isWriting; number++) {
                send(producer, partitions.get(number % partitions.size()), Integer.toString(number));
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException interrupt) {
            failed.incrementAndGet();
        }
    }

    private static void send(KafkaProducer<String, String> producer, TopicPartition to, String value) {
        long sentAt = System.nanoTime();
        producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value), (answer, error) -> {
            slowestMs.accumulateAndGet((System.nanoTime() - sentAt) / 1000000, Math::max);
            if (error == null)
                acknowledged.add(value);
            else
                failed.incrementAndGet();
        });
    }
}
