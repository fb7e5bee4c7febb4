// SPDX-License-Identifier: Apache-2.0
import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.*;

/**
 * All Java clients of the histories in one JVM, for java_clients.py. A request is the line
 * "ID VERB ARGUMENT...", and its answer "ID ok JSON" or "ID failed TEXT". Requests run side by side.
 */
public class Clients {
    static final long LIMIT_MS = 120_000;
    static final Map<String, KafkaConsumer<String, String>> consumers = new ConcurrentHashMap<>();
    static final Map<String, Producer<String, String>> openByTopic = new ConcurrentHashMap<>();
    static final Queue<Producer<String, String>> idleProducers = new ConcurrentLinkedQueue<>();
    static String servers;
    static Admin admin;
    static Producer<String, String> plainProducer;

    public static void main(String[] args) throws Exception {
        servers = args[0];
        admin = Admin.create(settings(List.of()));
        plainProducer = producer("enable.idempotence=false");
        ExecutorService threads = Executors.newCachedThreadPool();
        new BufferedReader(new InputStreamReader(System.in)).lines()
            .forEach(line -> threads.execute(() -> answer(List.of(line.split(" ")))));
        Runtime.getRuntime().halt(0);
    }

    static void answer(List<String> words) {
        try {
            Object result = run(words.get(1), words.get(2), words.subList(3, words.size()));
            System.out.println(words.get(0) + " ok " + result);
        } catch (Throwable failure) {
            System.out.println(words.get(0) + " failed " + failure.toString().replace('\n', ' '));
        }
    }

    /** `name` is a topic, a group or a consumer. */
    static Object run(String verb, String name, List<String> args) throws Exception {
        switch (verb) {
        case "create":
            Map<Integer, List<Integer>> layout = new HashMap<>();
            for (int i = 0; i < Integer.parseInt(args.get(0)); i++)
                layout.put(i, numbers(List.of(args.get(1).split(","))));
            NewTopic topic = new NewTopic(name, layout).configs(pairs(rest(rest(args))));
            return admin.createTopics(List.of(topic)).all().get();
        case "configure":
            List<AlterConfigOp> edits = new ArrayList<>();
            pairs(args).forEach((key, value) ->
                edits.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
            return admin.incrementalAlterConfigs(Map.of(resource, edits)).all().get();
        case "configure-broker":
            AlterConfigOp edit = new AlterConfigOp(new ConfigEntry(args.get(0), args.get(1)), AlterConfigOp.OpType.SET);
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, name);
            return admin.incrementalAlterConfigs(Map.of(broker, List.of(edit))).all().get();
        case "reassign":
            NewPartitionReassignment target = new NewPartitionReassignment(numbers(args));
            return admin.alterPartitionReassignments(Map.of(partition(name, "0"), Optional.of(target))).all().get();
        case "elect":
            admin.electLeaders(ElectionType.PREFERRED, Set.of(partition(name, "0"))).partitions().get();
            return null;
        case "leader":
            return firstPartition(name).leader().id();
        case "replicas":
            return Arrays.toString(Arrays.stream(firstPartition(name).replicas()).mapToInt(Node::id).toArray());
        case "grow":
            NewPartitions total = NewPartitions.increaseTo(Integer.parseInt(args.get(0)));
            return admin.createPartitions(Map.of(name, total)).all().get();
        case "trim":
            RecordsToDelete before = RecordsToDelete.beforeOffset(Long.parseLong(args.get(1)));
            return admin.deleteRecords(Map.of(partition(name, args.get(0)), before)).all().get();
        case "start":
            return offset(partition(name, args.get(0)), OffsetSpec.earliest());
        case "stable-end":
            return offset(partition(name, args.get(0)), OffsetSpec.latest());
        case "commits":
            return commits(name);
        case "write":
            return write(partition(name, args.get(0)), rest(args));
        case "read":
            return read(consumers.get(name), args.get(0), Integer.parseInt(args.get(1)), args.get(2));
        case "begin":
            begin(name);
            return null;
        case "end":
            end(name, args.get(0));
            return null;
        case "open":
            StringDeserializer text = new StringDeserializer();
            consumers.put(name, new KafkaConsumer<>(settings(args), text, text));
            return null;
        case "commit":
            OffsetAndMetadata commit = new OffsetAndMetadata(Long.parseLong(args.get(2)), args.get(3));
            consumers.get(name).commitSync(Map.of(partition(args.get(0), args.get(1)), commit));
            return null;
        case "close":
            consumers.remove(name).close();
            return null;
        default:
            throw new IllegalArgumentException(verb);
        }
    }

    static List<String> rest(List<String> args) {
        return args.subList(1, args.size());
    }

    static List<Integer> numbers(List<String> words) {
        List<Integer> numbers = new ArrayList<>();
        words.forEach(word -> numbers.add(Integer.valueOf(word)));
        return numbers;
    }

    /** A new consumer has no cached answer. The admin client's calls for this differ between versions. */
    static PartitionInfo firstPartition(String topic) {
        StringDeserializer text = new StringDeserializer();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings(List.of()), text, text)) {
            return consumer.partitionsFor(topic).get(0);
        }
    }

    static TopicPartition partition(String topic, String number) {
        return new TopicPartition(topic, Integer.parseInt(number));
    }

    static Map<String, String> pairs(List<String> words) {
        Map<String, String> pairs = new HashMap<>();
        words.forEach(word -> pairs.put(word.split("=")[0], word.split("=")[1]));
        return pairs;
    }

    static Map<String, Object> settings(List<String> words) {
        Map<String, Object> settings = new HashMap<>(pairs(words));
        settings.put("bootstrap.servers", servers);
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", "false");
        return settings;
    }

    static Producer<String, String> producer(String... words) {
        Map<String, Object> settings = settings(List.of(words));
        settings.put("acks", "all");
        settings.put("linger.ms", "5");
        settings.put("max.in.flight.requests.per.connection", "1");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** -1: the broker doesn't lead the partition yet. */
    static long offset(TopicPartition partition, OffsetSpec which) throws Exception {
        ListOffsetsOptions options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        try {
            return admin.listOffsets(Map.of(partition, which), options).all().get().get(partition).offset();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RetriableException)
                return -1;
            throw failure;
        }
    }

    /** Returns [partition, offset, metadata] for each commit. */
    static List<Object> commits(String group) throws Exception {
        List<Object> rows = new ArrayList<>();
        admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().forEach((at, commit) ->
            rows.add(List.of(at.partition(), commit.offset(), '"' + commit.metadata() + '"')));
        return rows;
    }

    static void begin(String topic) {
        Producer<String, String> producer = idleProducers.poll();
        if (producer == null) {
            producer = producer("transactional.id=" + UUID.randomUUID(), "transaction.timeout.ms=3600000");
            producer.initTransactions();
        }
        producer.beginTransaction();
        openByTopic.put(topic, producer);
    }

    static void end(String topic, String outcome) {
        Producer<String, String> producer = openByTopic.remove(topic);
        if (outcome.equals("aborted"))
            producer.abortTransaction();
        else
            producer.commitTransaction();
        idleProducers.add(producer);
    }

    /** A record is TIMESTAMP,KEY,VALUE. Returns the offsets. */
    static List<Long> write(TopicPartition to, List<String> records) throws Exception {
        Producer<String, String> producer = openByTopic.getOrDefault(to.topic(), plainProducer);
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (String record : records) {
            String[] fields = record.split(",");
            sent.add(producer.send(
                new ProducerRecord<>(to.topic(), to.partition(), Long.valueOf(fields[0]), fields[1], fields[2])));
        }
        List<Long> offsets = new ArrayList<>();
        for (Future<RecordMetadata> answer : sent)
            offsets.add(answer.get().offset());
        return offsets;
    }

    /** Returns the values of all records that the consumer gets, up to the end of each partition. */
    static List<String> read(KafkaConsumer<String, String> consumer, String topic, int count, String how)
            throws Exception {
        List<TopicPartition> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++)
            partitions.add(new TopicPartition(topic, i));
        if (how.equals("subscribe"))
            consumer.subscribe(List.of(topic));
        else
            consumer.assign(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        List<String> values = new ArrayList<>();
        long deadline = System.currentTimeMillis() + LIMIT_MS;
        while (consumer.assignment().size() < count
                || partitions.stream().anyMatch(one -> consumer.position(one) != ends.get(one))) {
            if (System.currentTimeMillis() > deadline)
                throw new TimeoutException("the consumer didn't reach " + ends);
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
        }
        return values;
    }
}
