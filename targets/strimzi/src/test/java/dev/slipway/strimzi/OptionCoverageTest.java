package dev.slipway.strimzi;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.JmxSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.exposure.ClusterIpPerBroker;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.PortForward;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.verify.internal.source.JavaSource;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Finds options of the specification that the target neither maps nor refuses. An option counts if
 * its removal from one of the examples changes the resources or the problems.
 */
class OptionCoverageTest {
  /** The types that are refused as a whole, so that their options don't matter. */
  private static final Set<Class<?>> REFUSED =
      Set.of(
          MeshSpec.class,
          MigrationSpec.class,
          JmxSpec.class,
          PrometheusSpec.class,
          ServiceAccount.class,
          QuotaSpec.class,
          OAuthSpec.class,
          PatchSpec.class,
          PortSpec.class,
          SaslSpec.class,
          OriginSpec.class,
          ExistingZooKeeper.class);

  /** The types that JSON has as a single value. */
  private static final Set<Class<?>> VALUES = Set.of(DataSize.class, Cpu.class);

  /** The options that apply to a deployment, and not to resources. */
  private static final Set<String> OF_DEPLOYMENTS =
      Set.of(
          "SecuritySpec.deleteOtherUsers",
          "SecuritySpec.allowUnlistedUsers",
          "LoadBalancerPerBroker.openToAll",
          "PortForward.from",
          "ClusterSpec.origin");

  /** Options that only Strimzi 1.x has, which {@link HostNamesTest} shows. */
  private static final Set<String> OF_LATER_VERSIONS = Set.of("TlsPassthrough.sectionName");

  /** Options that the plan accepts only together with one that is refused. */
  private static final Set<String> OF_REFUSED = Set.of("ListenerSecuritySpec.issuingCaOnly");

  private static final SpecJson JSON = SpecJson.create();

  private final Set<String> effective = new TreeSet<>(OF_DEPLOYMENTS);

  @Test
  void mapsOrRefusesEveryOption() throws Exception {
    ClusterSpec plain = cluster().zookeeper(1).kafka(1).build();
    for (ClusterSpec spec :
        List.of(
            Specs.withKraft(),
            Specs.withZooKeeper(),
            Specs.refused(),
            plain.toBuilder()
                .kafka(kafka ->
                    kafka.layout(layout -> layout.clientListener("A").internalListener("B")))
                .build(),
            Specs.withHostNames(),
            cluster(plain).patch("Service", "a", PatchOperation.remove("/a")).build(),
            cluster(plain)
                .encrypted()
                .monitoring(monitoring -> monitoring.rules("rules: [{pattern: a}]"))
                .build(),
            cluster(plain)
                .monitoring(monitoring -> monitoring.rulesConfigMap("own").rulesKey("kafka.yml"))
                .build(),
            cluster(plain)
                .listener("corp", 9095)
                .listener("sso", 9096)
                .secured(security ->
                    security
                        .listener(
                            "corp", listener -> listener.clientCa("company-ca").issuingCaOnly(true))
                        .listener(
                            "sso",
                            listener ->
                                listener.oauth(provider ->
                                    provider
                                        .issuer("a")
                                        .signingKeys("https://example.com/keys")
                                        .audience("kafka")))
                        .user("billing", user -> user.subject("CN=billing").issuer("company-ca")))
                .build(),
            cluster(Specs.withGateway())
                .monitoring(monitoring -> {})
                .networkPolicies(policies -> policies.scraper(peer -> peer.namespace("monitoring")))
                .build(),
            plain.toBuilder()
                .migration(
                    new MigrationSpec(
                        KraftSpec.builder().controllers(1).build(),
                        MigrationSpec.Phase.CONTROLLERS))
                .build(),
            cluster()
                .kraft(kraft -> kraft.controllers(1).setting("num.io.threads", "2"))
                .kafka(1)
                .build(),
            cluster()
                .kraft()
                .kafka(kafka ->
                    kafka
                        .brokers(1)
                        .pod(pod ->
                            pod.withoutIds(true)
                                .jsonLogs(true)
                                .logLevel("root", "WARN")
                                .mount(MountSpec.claim("jars", "/mnt/jars").asPlugins())))
                .build(),
            plain.toBuilder()
                .kafka(kafka -> kafka.pinVersion(true))
                .monitoring(monitoring -> monitoring.nodes(false).consumerLag())
                .build(),
            cluster()
                .zookeeper(zookeeper -> zookeeper.servers(1))
                .kafka(2)
                .expose(loadBalancerPerBroker().from(9500))
                .expose("other", loadBalancerPerBroker().port(9600))
                .expose("one", nodePortPerBroker().host("example.com"))
                .expose("local", portForward().from(19_092))
                .build())) {
      JsonNode document = new ObjectMapper().readTree(JSON.write(spec));
      remove(
          spec,
          document.has("spec") ? document.get("spec") : document,
          document,
          outcome(document));
    }

    Set<String> all = new TreeSet<>();
    Set<Class<?>> seen = new HashSet<>();
    Stream.of(
            ClusterSpec.class,
            NodePortPerBroker.class,
            LoadBalancerPerBroker.class,
            ClusterIpPerBroker.class,
            GivenAddress.class,
            PortForward.class,
            TlsPassthrough.class)
        .forEach(type -> addOptions(type, all, seen));
    assertThat(all)
        .hasSizeGreaterThan(120)
        .contains("ResourcesSpec.heap", "Persistent.storageClass", "LoadBalancerPerBroker.local");
    all.removeAll(effective);
    all.removeAll(OF_LATER_VERSIONS);
    all.removeAll(OF_REFUSED);
    assertThat(all)
        .as("options without effect: map or refuse them, and add them to Specs")
        .isEmpty();
  }

  @Test
  void printsEveryOptionAsJava(@TempDir Path folder) throws Exception {
    for (ClusterSpec example : List.of(Specs.withKraft(), Specs.withZooKeeper(), Specs.refused())) {
      // The callers of the printer write exposures, and none of them reads a mesh.
      ObjectNode document = (ObjectNode) new ObjectMapper().readTree(JSON.write(example));
      document.withObjectProperty("spec").remove("mesh");
      document
          .findParents("exposure")
          .forEach(
              owner -> ((ObjectNode) owner).putObject("exposure").put("kind", PortForward.KIND));
      ClusterSpec spec = JSON.read(document.toString());
      Path file =
          Files.writeString(
              folder.resolve("Printed.java"),
              new JavaSource(spec, exposure -> "portForward()").of("Printed"));

      assertThat(
              ToolProvider.getSystemJavaCompiler()
                  .run(
                      null,
                      null,
                      null,
                      "-proc:none",
                      "-cp",
                      System.getProperty("java.class.path"),
                      file.toString()))
          .as(Files.readString(file))
          .isZero();
      try (URLClassLoader loader =
          new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
        assertThat(loader.loadClass("Printed").getMethod("spec").invoke(null)).isEqualTo(spec);
      }
    }
  }

  /** Removes each option of a value in turn, and records those that make a difference. */
  private void remove(Object value, JsonNode json, JsonNode document, String outcome)
      throws ReflectiveOperationException {
    if (value instanceof Optional<?> optional && optional.isPresent()) {
      remove(optional.get(), json, document, outcome);
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        remove(list.get(i), json.path(i), document, outcome);
      }
    } else if (json instanceof ObjectNode object && isOwn(value.getClass())) {
      for (Field field : options(value.getClass())) {
        String name =
            field.isAnnotationPresent(JsonProperty.class)
                ? field.getAnnotation(JsonProperty.class).value()
                : field.getName();
        JsonNode option = object.get(name);
        if (option != null) {
          if (!effective.contains(name(field))) {
            object.remove(name);
            if (!outcome(document).equals(outcome)) {
              effective.add(name(field));
            }
            object.set(name, option);
          }
          field.setAccessible(true);
          Object nested = field.get(value);
          if (nested != null) {
            remove(nested, option, document, outcome);
          }
        }
      }
    }
  }

  private static String outcome(JsonNode document) {
    try {
      return StrimziResources.manifests(JSON.read(document.toString()), StrimziApi.V1BETA2)
          .toYaml();
    } catch (InvalidPlanException e) {
      return e.problems().stream()
          .filter(problem -> problem.code() == ProblemCode.TARGET_CANNOT)
          .map(Problem::place)
          .toList()
          .toString();
    } catch (MalformedSpecException required) {
      return "the option is required";
    }
  }

  private static void addOptions(Type type, Set<String> all, Set<Class<?>> seen) {
    if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments())
          .forEach(argument -> addOptions(argument, all, seen));
    } else if (type instanceof Class<?> own
        && isOwn(own)
        && !REFUSED.contains(own)
        && !VALUES.contains(own)
        && seen.add(own)) {
      if (own.isInterface()) {
        Stream.ofNullable(own.getPermittedSubclasses())
            .flatMap(Stream::of)
            .forEach(variant -> addOptions(variant, all, seen));
        return;
      }
      JsonDeserialize generated = own.getAnnotation(JsonDeserialize.class);
      for (Field field :
          options(
              generated != null && Modifier.isAbstract(own.getModifiers())
                  ? generated.as()
                  : own)) {
        all.add(name(field));
        addOptions(field.getGenericType(), all, seen);
      }
    }
  }

  private static boolean isOwn(Class<?> type) {
    return type.getName().startsWith("dev.slipway.") && !type.isEnum();
  }

  private static List<Field> options(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field ->
            !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
        .toList();
  }

  private static String name(Field field) {
    return field.getDeclaringClass().getSimpleName().replaceFirst("^Immutable", "")
        + "."
        + field.getName();
  }
}
