package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.planning.internal.check.SpecText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

class TextFormatTest {
  /**
   * A template that pads a text with a byte order mark, a no-break space, a zero-width space and
   * the end of a Windows line.
   */
  private static final String PADDED = "\uFEFF\u00A0 %s\u200B\t\r\n";

  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"SETTING_VALUE", "SECRET", "FREE_TEXT"})
  void trimsInvisibleCharacters(TextFormat format) {
    assertThat(format.normalize(PADDED.formatted("a b"))).isEqualTo("a b");
  }

  @ParameterizedTest
  @EnumSource(names = {"SETTING_VALUE", "SECRET", "FREE_TEXT"})
  void keepsFreeTextsUnchanged(TextFormat format) {
    assertThat(format.normalize(" v1.\r\n")).isEqualTo(" v1.\r\n");
  }

  @ParameterizedTest
  @CsvSource({
    "VERSION,v3.9.2,3.9.2",
    "VERSION,V3.9.2,3.9.2",
    "VERSION,vnext,vnext",
    "RELEASE,v2.42.0,2.42.0",
    "HOST,kafka.example.com.,kafka.example.com",
    "HOST,Kafka.Example.com,Kafka.Example.com",
    "HOST,[2001:db8::1],2001:db8::1",
    "HOST_TEMPLATE,kafka-{id}.example.com.,kafka-{id}.example.com",
    "IP_ADDRESS,[::1],::1",
    "CONNECT_STRING,'zk-0:2181, zk-1:2181','zk-0:2181,zk-1:2181'",
    "CONNECT_STRING,'zk-0.zk.:2181,[::1]:2181','zk-0.zk:2181,[::1]:2181'",
    "HOST_AND_PORT,alerts.example.com.:9093,alerts.example.com:9093",
    "TAINT_EFFECT,noschedule,NoSchedule",
    "TAINT_EFFECT,NoRun,NoRun",
    "LABEL_VALUE,v1,v1"
  })
  void convertsToCanonicalForm(TextFormat format, String text, String normal) {
    assertThat(format.normalize(text)).isEqualTo(normal);
    assertThat(format.normalize(normal)).isEqualTo(normal);
  }

  @Test
  void createsEqualSpecificationsFromPaddedTexts() {
    assertThat(spec(PADDED)).isEqualTo(spec("%s")).hasToString(spec("%s").toString());
    assertThat(spec(PADDED).toBuilder().build()).isEqualTo(spec("%s"));
  }

  @Test
  void replacesSettingWhoseNameDiffersInSpaces() {
    assertThat(
            ZooKeeperSpec.builder().servers(1).setting("tickTime", "2000").build().toBuilder()
                .setting("tickTime ", "5000")
                .build()
                .settings())
        .isEqualTo(Map.of("tickTime", "5000"));
  }

  private static ClusterSpec spec(String form) {
    return ClusterSpec.builder()
        .name(form.formatted("orders"))
        .zookeeper(z ->
            z.servers(3)
                .version(form.formatted("3.9.4"))
                .chroot(form.formatted("/kafka"))
                .setting(form.formatted("tickTime"), "3000")
                .placement(p ->
                    p.nodeSelector(form.formatted("disk"), form.formatted("ssd"))
                        .spread(new SpreadSpec(form.formatted("zone"), 1))
                        .toleration(
                            new Toleration(
                                form.formatted("dedicated"),
                                Optional.of(form.formatted("kafka")),
                                Optional.of(form.formatted("NoSchedule"))))))
        .kafka(k ->
            k.brokers(3)
                .clientPort(9_192)
                .image(form.formatted("apache/kafka:3.9.2"))
                .storage(StorageSpec.persistent(form.formatted("10Gi"), form.formatted("fast")))
                .pod(p ->
                    p.label(form.formatted("team"), form.formatted("data"))
                        .annotation(form.formatted("note"), " any text ")
                        .environment(form.formatted("TZ"), " UTC ")
                        .imagePullSecret(form.formatted("registry")))
                .topic(form.formatted("events"), t -> t.partitions(3)))
        .namespaces(NamespacesSpec.of(form.formatted("zk"), form.formatted("kafka")))
        .client(new ServiceAccount(form.formatted("app"), form.formatted("apps")))
        .monitoring(m ->
            m.agent(form.formatted("/opt/agent.jar"))
                .consumerLag(lag -> lag.groups(form.formatted("shop-.*")))
                .prometheus(p ->
                    p.version(form.formatted("v2.42.0")).alertmanager(form.formatted("am:9093"))))
        .build();
  }

  @Test
  void listsEachTextWithItsPath() {
    ClusterSpec spec = spec("%s");

    assertThat(SpecText.of("", spec))
        .contains(
            new SpecText("name", TextFormat.CLUSTER_NAME, "orders"),
            new SpecText("zookeeper.chroot", TextFormat.CHROOT, "/kafka"),
            new SpecText("zookeeper.placement.nodeSelector[disk]", TextFormat.LABEL_VALUE, "ssd"),
            new SpecText(
                "zookeeper.placement.tolerations[dedicated].effect",
                TextFormat.TAINT_EFFECT,
                "NoSchedule"),
            new SpecText("kafka.storage.storageClass", TextFormat.STORAGE_CLASS, "fast"),
            new SpecText("kafka.pod.environment", TextFormat.VARIABLE_NAME, "TZ"),
            new SpecText("kafka.topics[events].name", TextFormat.TOPIC_NAME, "events"),
            new SpecText("clients[apps/app].namespace", TextFormat.NAMESPACE, "apps"),
            new SpecText(
                "monitoring.prometheus.alertmanagers", TextFormat.HOST_AND_PORT, "am:9093"))
        .extracting(SpecText::value)
        .doesNotContain(" UTC ", " any text ", "3000");
    assertThat(
            SpecText.of(
                "exposure",
                new ExposureNeeds.PortOnEveryMachine(
                    OptionalInt.empty(), new HostSource.OneEach(List.of("a", "b")))))
        .containsExactly(
            new SpecText("exposure.hosts", TextFormat.HOST, "a"),
            new SpecText("exposure.hosts", TextFormat.HOST, "b"));
  }
}
