// SPDX-License-Identifier: Apache-2.0
//
// Runs Kafka's tools many times in one JVM, because starting a JVM takes most of a tool's time.
//
//   ToolLoop ZOOKEEPER BOOTSTRAP-SERVERS     (ZOOKEEPER is empty for Kafka 4.4)
//
// Each input line is a command with tabs between its words. Its output ends with "#exit STATUS".
//   CLASS ARGUMENT...                calls the main method of a tool
//   get PATH                         prints a znode's data
//   put PATH DATA                    creates a znode and its parents
//   delete PATH                      deletes a znode
//   produce TOPIC PARTITION RECORDS  writes records of 10,000 bytes with acks=all
//   fill TOPIC PARTITIONS RECORDS    the same for each of the first PARTITIONS partitions
//   load TOPIC PARTITIONS RECORDS    fills every second in the background, until the JVM ends
//                                    (a fourth word sets the bytes of a record in these three)
//   reassign TOPIC PARTITION ID...   starts or changes a reassignment, which 2.5.1's tool can't do
//   cancel                           cancels all reassignments, which 2.5.1's tool can't do

import java.beans.Expression;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

// Kafka 4 has no ZooKeeper client and has moved its class Exit, so both are used by reflection.
public class ToolLoop {
    private static final String ZK = "org.apache.zookeeper.";
    private static Object zk;
    private static String servers;
    private static Integer exitStatus;

    public static void main(String[] args) throws Exception {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        if (!args[0].isEmpty())
            zk = call(Class.forName(ZK + "ZooKeeper"), "new", args[0], 20000,
                callback(ZK + "Watcher", (self, method, event) -> null));
        servers = args[1];
        String exit = "org.apache.kafka.common.utils." + (zk == null ? "internals.Exit" : "Exit");
        call(Class.forName(exit), "setExitProcedure", callback(exit + "$Procedure", (self, method, status) -> {
            if (exitStatus == null) // some tools catch the Error and exit again
                exitStatus = (Integer) status[0];
            throw new Error("exit");
        }));
        for (String line; (line = in.readLine()) != null; )
            System.out.println("\n#exit " + statusOf(line.split("\t")));
        System.exit(0);
    }

    private static Object call(Object target, String method, Object... args) throws Exception {
        return new Expression(target, method, args).getValue();
    }

    private static Object callback(String type, InvocationHandler body) throws Exception {
        Object identity = new Object();
        return Proxy.newProxyInstance(ToolLoop.class.getClassLoader(), new Class<?>[] {Class.forName(type)},
            (self, method, args) -> method.getDeclaringClass() == Object.class
                ? method.invoke(identity, args) : body.invoke(self, method, args));
    }

    private static int statusOf(String[] words) {
        exitStatus = null;
        try {
            run(words[0], Arrays.copyOfRange(words, 1, words.length));
            return 0;
        } catch (Exception failure) {
            if (exitStatus != null)
                return exitStatus;
            System.out.println(failure.getCause() != null ? failure.getCause() : failure);
            return 1;
        }
    }

    private static void run(String command, String[] args) throws Exception {
        if (command.equals("get"))
            System.out.write((byte[]) call(zk, "getData", args[0], false, null));
        else if (command.equals("put"))
            put(args[0], args[1].getBytes(StandardCharsets.UTF_8));
        else if (command.equals("delete"))
            call(zk, "delete", args[0], -1);
        else if (command.equals("produce"))
            produce(args[0], number(args[1]), number(args[1]) + 1, number(args[2]), value(args));
        else if (command.equals("fill"))
            produce(args[0], 0, number(args[1]), number(args[2]), value(args));
        else if (command.equals("load"))
            load(args[0], number(args[1]), number(args[2]), value(args));
        else if (command.equals("reassign"))
            reassign(new TopicPartition(args[0], number(args[1])),
                Arrays.stream(args).skip(2).map(ToolLoop::number).collect(Collectors.toList()));
        else if (command.equals("cancel"))
            cancel();
        else
            Class.forName(command).getMethod("main", String[].class).invoke(null, (Object) args);
    }

    private static int number(String text) {
        return Integer.parseInt(text);
    }

    private static byte[] value(String[] args) {
        return new byte[args.length > 3 ? number(args[3]) : 10000];
    }

    private static void put(String path, byte[] data) throws Exception {
        String parent = path.substring(0, path.lastIndexOf('/'));
        if (!parent.isEmpty() && call(zk, "exists", parent, false) == null)
            put(parent, null);
        call(zk, "create", path, data, Class.forName(ZK + "ZooDefs$Ids").getField("OPEN_ACL_UNSAFE").get(null),
            Class.forName(ZK + "CreateMode").getField("PERSISTENT").get(null));
    }

    private static void cancel() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            for (var partition : admin.listPartitionReassignments().reassignments().get().keySet())
                admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all().get();
        }
    }

    private static void reassign(TopicPartition partition, List<Integer> ids) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.alterPartitionReassignments(
                Map.of(partition, Optional.of(new NewPartitionReassignment(ids)))).all().get();
        }
    }

    private static KafkaProducer<byte[], byte[]> producer() {
        Map<String, Object> config = Map.of("bootstrap.servers", servers, "acks", "all",
            "retries", 20, "retry.backoff.max.ms", 200, "enable.idempotence", false,
            "batch.size", 200000);
        return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static List<Future<?>> send(KafkaProducer<byte[], byte[]> producer, String topic,
            int from, int to, int records, byte[] value) {
        List<Future<?>> sent = new ArrayList<>();
        for (int partition = from; partition < to; partition++)
            for (int i = 0; i < records; i++)
                sent.add(producer.send(new ProducerRecord<>(topic, partition, null, value)));
        return sent;
    }

    private static void produce(String topic, int from, int to, int records, byte[] value)
            throws Exception {
        try (var producer = producer()) {
            for (Future<?> answer : send(producer, topic, from, to, records, value))
                answer.get();
        }
    }

    private static void load(String topic, int partitions, int records, byte[] value) {
        var producer = producer();
        Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(
            () -> send(producer, topic, 0, partitions, records, value), 0, 1, TimeUnit.SECONDS);
    }
}
