// SPDX-License-Identifier: Apache-2.0
//
// Runs Kafka's tools many times in one JVM, because starting a JVM takes most of a tool's time.
//
//   ToolLoop ZOOKEEPER BOOTSTRAP-SERVERS
//
// Each input line is a command with tabs between its words. Its output ends with "#exit STATUS".
//   CLASS ARGUMENT...                calls the main method of a tool
//   get PATH                         prints a znode's data
//   put PATH DATA                    creates a znode and its parents
//   produce TOPIC PARTITION RECORDS  writes records of 10,000 bytes with acks=all
//   cancel                           cancels all reassignments, which 2.5.1's tool can't do

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.Exit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

public class ToolLoop {
    private static ZooKeeper zk;
    private static String servers;
    private static Integer exitStatus;

    public static void main(String[] args) throws Exception {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        zk = new ZooKeeper(args[0], 20000, event -> {});
        servers = args[1];
        Exit.setExitProcedure((status, message) -> {
            if (exitStatus == null) // some tools catch the Error and exit again
                exitStatus = status;
            throw new Error("exit");
        });
        for (String line; (line = in.readLine()) != null; )
            System.out.println("\n#exit " + statusOf(line.split("\t")));
        System.exit(0);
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
            System.out.write(zk.getData(args[0], false, null));
        else if (command.equals("put"))
            put(args[0], args[1].getBytes(StandardCharsets.UTF_8));
        else if (command.equals("produce"))
            produce(args[0], Integer.parseInt(args[1]), Integer.parseInt(args[2]));
        else if (command.equals("cancel"))
            cancel();
        else
            Class.forName(command).getMethod("main", String[].class).invoke(null, (Object) args);
    }

    private static void put(String path, byte[] data) throws Exception {
        String parent = path.substring(0, path.lastIndexOf('/'));
        if (!parent.isEmpty() && zk.exists(parent, false) == null)
            put(parent, null);
        zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static void cancel() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            for (var partition : admin.listPartitionReassignments().reassignments().get().keySet())
                admin.alterPartitionReassignments(Map.of(partition, Optional.empty())).all().get();
        }
    }

    private static void produce(String topic, int partition, int records) throws Exception {
        Map<String, Object> config = Map.of("bootstrap.servers", servers, "acks", "all",
            "retries", 20, "retry.backoff.max.ms", 200, "enable.idempotence", false,
            "batch.size", 200000);
        var bytes = new ByteArraySerializer();
        try (var producer = new KafkaProducer<>(config, bytes, bytes)) {
            List<Future<?>> sent = new ArrayList<>();
            while (sent.size() < records)
                sent.add(producer.send(
                    new ProducerRecord<>(topic, partition, null, new byte[10000])));
            for (Future<?> answer : sent)
                answer.get();
        }
    }
}
