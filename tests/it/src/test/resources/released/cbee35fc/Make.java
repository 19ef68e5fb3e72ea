package dev.slipway.it.released;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.PortRange;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.render.OwnerObject;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the files of this folder with release cbee35fc. It isn't part of the build. */
final class Make {
  public static void main(String[] folder) throws Exception {
    Path root = Path.of(folder[0]);
    SpecJson json = SpecJson.create();
    for (Map.Entry<String, ClusterSpec> spec : ReleasedSpecs.all().entrySet()) {
      Path file = root.resolve("specifications/" + spec.getKey() + ".json");
      write(file, json.write(spec.getValue()) + "\n");
    }
    for (String name : List.of("combined", "existing-zookeeper", "monitored")) {
      ClusterPlan plan = Planner.plan(ReleasedSpecs.all().get(name), facts(3));
      write(root.resolve("plans/" + name + ".json"), PlanJson.of(json).write(plan));
    }
    write(root.resolve("state/streams.yaml"), state());
    for (ClusterSpec spec : List.of(ReleasedSpecs.diary(), ReleasedSpecs.journal())) {
      Path data = root.resolve("data").resolve(spec.name());
      try (EmbeddedDeployment kafka = EmbeddedTarget.create().dataIn(data).deploy(spec)) {
        fill(kafka.clientSettings());
        if (spec.name().equals("diary")) {
          kafka.backup().to(root.resolve("backup"));
        }
      }
    }
  }

  private static KubernetesFacts facts(int quorumMembers) {
    return KubernetesFacts.builder()
        .nodePorts(new PortRange(30_000, 32_767))
        .machine(MachineFacts.of("node1", NodeAddressType.INTERNAL_IP, "192.0.2.1"))
        .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
        .quorumMembers(quorumMembers)
        .build();
  }

  private static void write(Path file, String text) throws Exception {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  /** Returns the ConfigMap with the state and the objects that it refers to. */
  private static String state() {
    ProviderSource providers = ProviderSource.of(Make.class.getClassLoader());
    ClusterPlan plan = Planner.plan(ReleasedSpecs.streams(), facts(1));
    List<HasMetadata> objects =
        KubernetesRenderer.render(plan, ServerVersion.of("1.36"), providers).objects().stream()
            .filter(
                object ->
                    object instanceof Secret
                        || object instanceof StatefulSet
                        || object.getMetadata().getName().equals(OwnerObject.name(plan.name())))
            .toList();
    return Manifests.of(plan.name(), objects, List.of(), providers.serialization()).toYaml();
  }

  private static void fill(Map<String, Object> settings) throws Exception {
    try (KafkaProducer<String, String> producer =
            new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        Admin admin = Admin.create(settings)) {
      ProducerRecord<String, String> first = new ProducerRecord<>("orders", 0, 1_000L, "a", "paid");
      first.headers().add("till", new byte[] {7});
      producer.send(first).get();
      producer.send(new ProducerRecord<>("orders", 0, 2_000L, "b", (String) null)).get();
      producer.send(new ProducerRecord<>("orders", 1, 3_000L, null, "größer")).get();
      admin
          .alterConsumerGroupOffsets(
              "desk", Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1, "a")))
          .all()
          .get();
      admin
          .alterClientQuotas(
              List.of(
                  new ClientQuotaAlteration(
                      new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ann")),
                      List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_000_000.0)))))
          .all()
          .get();
      admin
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                      new AccessControlEntry(
                          "User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW))))
          .all()
          .get();
    }
  }
}
