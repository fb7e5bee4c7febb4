// SPDX-License-Identifier: Apache-2.0
//
// Keeps one topic as declared, as Strimzi's Topic Operator does with a KafkaTopic: it creates the
// topic again, sets the declared configs, and removes all others. Needs Kafka 2.4.
//
//   TopicOperator SERVERS SECONDS TOPIC PARTITIONS RF [KEY=VALUE...]

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

public class TopicOperator {
    public static void main(String[] args) throws Exception {
        NewTopic topic = KafkaTool.topic(Arrays.copyOfRange(args, 2, args.length), Short.MAX_VALUE);
        Properties properties = KafkaTool.properties(args[0]);
        properties.put("request.timeout.ms", "2000"); // the client may choose a paused broker
        AdminClient admin = AdminClient.create(properties);
        for (;;) {
            long pauseSeconds = Long.parseLong(args[1]);
            try {
                if (admin.listTopics().names().get().contains(topic.name()))
                    revert(admin, topic);
                else
                    admin.createTopics(List.of(topic)).all().get();
            } catch (ExecutionException why) {
                System.err.println(why.getCause());
                pauseSeconds = 1;
            }
            Thread.sleep(1000 * pauseSeconds);
        }
    }

    private static void revert(AdminClient admin, NewTopic topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        List<AlterConfigOp> edits = new ArrayList<>();
        for (ConfigEntry entry : admin.describeConfigs(List.of(resource)).all().get().get(resource).entries()) {
            String declared = topic.configs().get(entry.name());
            if (declared != null && !declared.equals(entry.value()))
                edits.add(new AlterConfigOp(new ConfigEntry(entry.name(), declared), AlterConfigOp.OpType.SET));
            else if (declared == null && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                edits.add(new AlterConfigOp(new ConfigEntry(entry.name(), null), AlterConfigOp.OpType.DELETE));
        }
        if (!edits.isEmpty())
            admin.incrementalAlterConfigs(Map.of(resource, edits)).all().get();
    }
}
