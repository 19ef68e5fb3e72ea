package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;

/** Reads, changes and tests the ACLs and quotas of a cluster, given the settings of a client. */
public final class KafkaPermissions {
  private KafkaPermissions() {}

  /** Creates an ACL that no specification has. */
  public static void allowAll(Map<String, Object> settings, String user) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      admin
          .createAcls(
              List.of(
                  new AclBinding(
                      new ResourcePattern(
                          ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                      new AccessControlEntry(
                          "User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW))))
          .all()
          .get();
    }
    Until.met(() -> principals(settings).contains("User:" + user));
  }

  public static Set<String> principals(Map<String, Object> settings) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      return admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
          .map(acl -> acl.entry().principal())
          .collect(Collectors.toSet());
    }
  }

  public static Collection<Map<String, Double>> quotas(Map<String, Object> settings)
      throws Exception {
    try (Admin admin = Admin.create(settings)) {
      return admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().values();
    }
  }

  /** Checks that a client may write to a topic, but not to the topic {@code salaries}. */
  public static void assertWritesOnly(String topic, Map<String, Object> settings) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.send(new ProducerRecord<>(topic, "record")).get();
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("salaries", "record")).get())
          .hasCauseInstanceOf(TopicAuthorizationException.class);
    }
  }
}
