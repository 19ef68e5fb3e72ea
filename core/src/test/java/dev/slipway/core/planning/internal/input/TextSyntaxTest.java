package dev.slipway.core.planning.internal.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.slipway.core.facts.PortRange;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.plan.Endpoint;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextSyntaxTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka",
        "kafka-1.example.com",
        "KAFKA.example.com",
        "my_host",
        "127.0.0.1",
        "255.255.255.255",
        "::1",
        "2001:db8::1",
        "1:2:3:4:5:6:7:8",
        "::ffff:10.0.0.1",
        "fe80::",
        "1::8"
      })
  void acceptsHosts(String host) {
    assertThat(TextSyntax.isHost(host)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " ",
        "a b",
        "-a",
        "a-",
        "a..b",
        "a.",
        "0.0.0.0",
        "::",
        "0:0:0:0:0:0:0:0",
        "::0.0.0.0",
        "256.0.0.1",
        "1.2.3",
        "kafka.123",
        "10.0.0.1:9092",
        "cafe:9092",
        "kafka:9092",
        "http://kafka",
        "[::1]",
        ":::",
        ":1",
        "1:",
        "1::2::3",
        "1:2:3:4:5:6:7",
        "1:2:3:4:5:6:7:8:9",
        "12345::",
        "1.2.3.4::"
      })
  void refusesInvalidHosts(String host) {
    assertThat(TextSyntax.isHost(host)).isFalse();
  }

  @Test
  void limitsHostsToDnsLengths() {
    String label = "x".repeat(63);
    String longest = String.join(".", label, label, label, "x".repeat(61));

    assertThat(TextSyntax.isHost(longest)).isTrue();
    assertThat(TextSyntax.isHost(longest + "x")).isFalse();
    assertThat(TextSyntax.isHost(label + "x")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "a,true,true",
    "a-1,true,true",
    "1a,false,true",
    "A,false,false",
    "a_b,false,false",
    "a.b,false,false",
    "-a,false,false",
    "a-,false,false",
    "'',false,false"
  })
  void checksDnsLabelsAndNamespaces(String text, boolean label, boolean namespace) {
    assertThat(TextSyntax.isDnsLabel(text)).isEqualTo(label);
    assertThat(TextSyntax.isNamespace(text)).isEqualTo(namespace);
  }

  @Test
  void limitsLengthOfLabels() {
    assertThat(TextSyntax.isDnsLabel("x".repeat(63))).isTrue();
    assertThat(TextSyntax.isDnsLabel("x".repeat(64))).isFalse();
    assertThat(TextSyntax.isNamespace("1".repeat(63))).isTrue();
    assertThat(TextSyntax.isNamespace("1".repeat(64))).isFalse();
    assertThat(TextSyntax.isLabelValue("x".repeat(63))).isTrue();
    assertThat(TextSyntax.isLabelValue("x".repeat(64))).isFalse();
    assertThat(TextSyntax.isDnsSubdomain("x.".repeat(126) + "x")).isTrue();
    assertThat(TextSyntax.isDnsSubdomain("x.".repeat(126) + "xx")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka",
        "apache/kafka:3.9.2",
        "registry:5000/kafka",
        "Registry.example.com:5000/a/b_c/d__e/f--g/h.i:v1",
        "localhost/kafka@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
      })
  void acceptsImages(String image) {
    assertThat(TextSyntax.isImage(image)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Kafka",
        "a//b",
        "/a",
        "a/",
        "a/B",
        "a/b.",
        "a/b..c",
        "a/b___c",
        "kafka:",
        "kafka@sha256:12",
        "http://a/b",
        "a b"
      })
  void refusesInvalidImages(String image) {
    assertThat(TextSyntax.isImage(image)).isFalse();
  }

  @Test
  void avoidsRegexBacktrackingOnLongTexts() {
    assertTimeoutPreemptively(
        Duration.ofSeconds(5),
        () -> {
          assertThat(TextSyntax.isImage("x/a" + ".a".repeat(200) + "!")).isFalse();
          assertThat(TextSyntax.isImage("a-".repeat(250) + "!")).isFalse();
          assertThat(TextSyntax.isHost("a-".repeat(120) + "!")).isFalse();
          assertThat(ConnectString.isChroot("/a".repeat(200_000))).isTrue();
          assertThat(ConnectString.isChroot("/a".repeat(200_000) + "!")).isFalse();
        });
  }

  @ParameterizedTest
  @CsvSource({
    "team,true",
    "example.com/team,true",
    "a/b/c,false",
    "/team,false",
    "team/,false",
    "Example.com/team,false",
    "'',false",
    "_a,false",
    "a_b.C-1,true"
  })
  void checksLabelKeys(String key, boolean valid) {
    assertThat(TextSyntax.isLabelKey(key)).isEqualTo(valid);
  }

  @ParameterizedTest
  @CsvSource({".,false", "..,false", "...,true", "a b,false", "a-b_c.D,true", "'',false"})
  void checksTopicNames(String name, boolean valid) {
    assertThat(TextSyntax.isTopic(name)).isEqualTo(valid);
    assertThat(TextSyntax.isTopic("x".repeat(249))).isTrue();
    assertThat(TextSyntax.isTopic("x".repeat(250))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "'',true", "/kafka,true", "/a/b,true", "/a.b,true", "/zookeeper2,true", "/a/zookeeper,true",
    "/,false", "kafka,false", "/kafka/,false", "//kafka,false", "/a/../b,false", "/./a,false",
    "/a b,false", "'/a,b',false", "/zookeeper,false", "/zookeeper/kafka,false"
  })
  void checksChroots(String chroot, boolean valid) {
    assertThat(ConnectString.isChroot(chroot)).isEqualTo(valid);
  }

  @ParameterizedTest
  @CsvSource({
    "zk:2181,zk:2181",
    "[::1]:2181,[::1]:2181",
    "10.0.0.1:1,10.0.0.1:1",
    "zk:65535,zk:65535",
    "' zk:2181 ',zk:2181",
    "zk:65536,",
    "zk:0,",
    "zk,",
    "zk:,",
    ":2181,",
    "::1:2181,",
    "zk:21x,",
    "zk:-1,",
    "zk:000001,",
    "[zk:2181,",
    "'',"
  })
  void parsesServersOfConnectString(String part, String server) {
    StringBuilder wrong = new StringBuilder();

    var servers =
        ConnectString.parse(
            part,
            new ConnectString.Wrong() {
              @Override
              public void reportInvalid(String text) {
                wrong.append(text);
              }

              @Override
              public void reportDuplicate(String text) {
                wrong.append(text);
              }
            });

    if (server == null) {
      assertThat(servers).isEmpty();
      assertThat(wrong).hasToString(part);
    } else {
      assertThat(servers).extracting(Endpoint::toString).containsExactly(server);
      assertThat(wrong).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"3.9,3.9.0", "3.9.2,3.9.2", "10.0.1,10.0.1"})
  void readsVersions(String text, String same) {
    assertThat(Version.of(text)).isPresent().isEqualTo(Version.of(same));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "3", "3.", "3.9.", "v3.9", "3.9.2-rc1", "3.9.2.1", "3.99999", " 3.9"})
  void refusesInvalidVersions(String text) {
    assertThat(Version.of(text)).isEmpty();
  }

  @Test
  void ordersVersionsByNumber() {
    assertThat(Version.of("3.10").orElseThrow()).isGreaterThan(Version.of("3.9.9").orElseThrow());
    assertThat(Version.of("4.0").orElseThrow()).isGreaterThan(Version.of("3.10").orElseThrow());
  }

  @Test
  void includesEndsOfPortRange() {
    PortRange range = new PortRange(30_000, 32_767);

    assertThat(range.contains(29_999)).isFalse();
    assertThat(range.contains(30_000)).isTrue();
    assertThat(range.contains(32_767)).isTrue();
    assertThat(range.contains(32_768)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.0/8,true",
    "0.0.0.0/0,true",
    "2001:db8::/32,true",
    "10.0.0.1,false",
    "10.0.0.0/33,false",
    "10.0.0.0/,false",
    "/8,false",
    "a/8,false",
    "'10.0.0.0/8,192.168.0.0/16',false"
  })
  void checksCidrRanges(String text, boolean range) {
    assertThat(TextSyntax.isCidr(text)).isEqualTo(range);
  }

  @ParameterizedTest
  @CsvSource({
    "kafka,true",
    "registry:5000/apache/kafka,true",
    "apache/kafka:3.9.2,false",
    "registry:5000/kafka:3.9.2,false",
    "no image,false"
  })
  void detectsImagesWithoutTag(String image, boolean without) {
    assertThat(TextSyntax.isImageWithoutTag(image)).isEqualTo(without);
  }

  @Test
  void acceptsRegistryWithIpv6Address() {
    assertThat(TextSyntax.isImage("[fd00::1]:5000/apache/kafka:3.9.2")).isTrue();
    assertThat(TextSyntax.isImageWithoutTag("[fd00::1]/kafka")).isTrue();
    assertThat(TextSyntax.isImage("[fd00:1]/kafka:3.9.2")).isFalse();
  }
}
