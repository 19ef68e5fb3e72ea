package dev.slipway.dsl.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.osm.OpenServiceMesh;
import dev.slipway.testing.Repeat;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests that each attribute of every value of the model can be replaced in a copy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class SpecCopyTest {
  private static final int RANDOM_WALKS = 3_000;
  private static final int MAX_VALUES_PER_TYPE = 60;
  private static final Set<String> DERIVED = Set.of("reachesPodAddress", "count");

  private final Map<Class<?>, Set<Object>> values = new LinkedHashMap<>();

  @BeforeAll
  void collectValues() throws ReflectiveOperationException {
    for (Class<?> type : types()) {
      values.put(type, new HashSet<>());
    }
    RefusalMessages refusals = new RefusalMessages();
    for (int seed = 0; seed < RANDOM_WALKS; seed++) {
      collect(new RandomWalk(new RandomValues(new Random(seed)), refusals).run());
    }
    collect(SaslSpec.builder().source("others").password("alice", "tea").build());
    collect(OriginSpec.builder().build());
    collect(
        OriginSpec.builder()
            .omission("ACLs can't be read")
            .principal("billing", "CN=billing")
            .otherPermission("a quota for a range of addresses")
            .setting("min.insync.replicas", "3")
            .build());
    collect(KraftSpec.builder().controllers(3).setting("num.io.threads", "2").build());
    collect(
        SaslSpec.builder()
            .source("passwords")
            .mechanism(SaslMechanism.PLAIN)
            .listener("client")
            .user(SaslUser.of("shop", "clients", 1))
            .interBrokerUser(SaslUser.of("brokers", "brokers"))
            .build());
    collect(
        SecuritySpec.builder()
            .user(
                "checkout",
                user ->
                    user.produce("payments")
                        .consume("orders")
                        .group("checkout")
                        .transactionalId("checkout-*")
                        .acl(acl -> acl.topic("pay*").allow(AclSpec.Operation.DELETE))
                        .acl(acl ->
                            acl.group("audit").deny(AclSpec.Operation.READ).host("192.0.2.1"))
                        .admin(true)
                        .authentication(Authentication.MUTUAL_TLS)
                        .producerByteRate(new DataSize(1024))
                        .requestPercentage(50))
            .acl(acl -> acl.topic("news").allow(AclSpec.Operation.READ))
            .quota(quota -> quota.user(QuotaSpec.DEFAULT).limit("producer_byte_rate", "1024"))
            .quota(
                quota -> quota.user("checkout").clientId("till").limit("request_percentage", "5"))
            .quota(quota -> quota.ip("192.0.2.1").limit("connection_creation_rate", "10"))
            .quota(quota -> quota.ip("192.0.2.2").limit("connection_creation_rate", "20"))
            .listener("client", listener -> listener.issuer("company").host("kafka.example.com"))
            .listener("corp", listener -> listener.clientCa("company-ca").issuingCaOnly(true))
            .listener(
                "sso",
                listener ->
                    listener.oauth(provider ->
                        provider
                            .issuer("https://sso.example.com")
                            .signingKeys("https://sso.example.com/keys")
                            .audience("kafka")
                            .allowMissingAudience(true)
                            .userClaim("name")
                            .ca("provider-ca")))
            .build());
    collect(
        KraftSpec.builder()
            .controllers(1)
            .layout(layout ->
                layout
                    .firstId(7)
                    .statefulSet("nodes")
                    .headlessService("all")
                    .clientService("any")
                    .dataFolder("data")
                    .clientListener("APPS")
                    .internalListener("BROKER")
                    .userId(1001)
                    .port(PortSpec.Use.CONTROLLER, "controller", 9093)
                    .selectorLabel("app.kubernetes.io/instance", "shop"))
            .build());
    collect(
        NetworkPolicySpec.builder()
            .client(peer -> peer.listener("external").namespace("shop").podLabel("app", "till"))
            .scraper(peer -> peer.namespaceLabel("team", "monitoring").namespace("prometheus"))
            .build());
    for (Object mesh : List.of(OpenServiceMesh.OSM, OpenServiceMesh.FSM, Istio.istio())) {
      collect(mesh.getClass().getMethod("rules").invoke(mesh));
    }
  }

  private static List<Class<?>> types() {
    List<Class<?>> types = new ArrayList<>();
    for (JavaClass type : new ClassFileImporter().importPackages("dev.slipway.core.model")) {
      if (type.tryGetMethod("builder").isPresent() && !type.getSimpleName().contains("Immutable")) {
        types.add(type.reflect());
      }
    }
    return types;
  }

  private void collect(Object value) throws ReflectiveOperationException {
    if (value instanceof Optional<?> optional) {
      if (optional.isPresent()) {
        collect(optional.get());
      }
    } else if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        collect(element);
      }
    } else {
      for (Map.Entry<Class<?>, Set<Object>> known : values.entrySet()) {
        if (known.getKey().isInstance(value) && known.getValue().size() < MAX_VALUES_PER_TYPE) {
          known.getValue().add(value);
          for (Method accessor : accessors(known.getKey())) {
            collect(accessor.invoke(value));
          }
        }
      }
    }
  }

  private static List<Method> accessors(Class<?> type) {
    return Arrays.stream(type.getMethods())
        .filter(method -> method.getDeclaringClass() != Object.class)
        .filter(method -> !method.isBridge())
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .filter(method -> method.getParameterCount() == 0)
        .filter(method ->
            !Set.of("toBuilder", "toString", "hashCode", "equals").contains(method.getName()))
        .toList();
  }

  @Test
  void keepsAttributesThatAreNotSet() throws ReflectiveOperationException {
    assertThat(values.keySet()).extracting(Class::getSimpleName).contains("ClusterSpec", "PodSpec");
    for (Map.Entry<Class<?>, Set<Object>> known : values.entrySet()) {
      assertThat(known.getValue()).as(known.getKey().getName()).isNotEmpty();
      for (Object value : known.getValue()) {
        Object copy = builderOf(known.getKey(), value);
        assertThat(build(known.getKey(), copy)).isEqualTo(value);
        assertThat(build(known.getKey(), copy)).as("built again").isEqualTo(value);
      }
    }
  }

  @Test
  @Repeat
  void replacesOnlyTheAttributeThatIsSet() throws ReflectiveOperationException {
    Map<String, Integer> replaced = new HashMap<>();
    for (Class<?> type : values.keySet()) {
      List<Method> accessors = accessors(type);
      for (Object base : values.get(type)) {
        for (Object other : values.get(type)) {
          for (Method accessor : accessors) {
            if (replace(type, base, other, accessor)) {
              replaced.merge(type.getSimpleName() + "." + accessor.getName(), 1, Integer::sum);
            }
          }
        }
      }
    }
    assertThat(replaced)
        .containsKeys(
            "ClusterSpec.kafka",
            "ClusterSpec.mesh",
            "KafkaSpec.brokers",
            "KafkaSpec.image",
            "KafkaSpec.version",
            "KafkaSpec.pod",
            "ZooKeeperSpec.resources",
            "ZooKeeperSpec.storage",
            "TopicSpec.replicas",
            "ListenerSpec.port",
            "ResourcesSpec.heap",
            "PlacementSpec.antiAffinity",
            "MeshRules.delivery");
  }

  @Test
  void addsElementsToListsAndEntriesToMaps() {
    Set<Object> specs = values.getOrDefault(ClusterSpec.class, Set.of());
    assertThat(specs).isNotEmpty();
    for (Object value : specs) {
      ClusterSpec spec = (ClusterSpec) value;
      ClusterSpec copy =
          spec.toBuilder()
              .client(new ServiceAccount("audit", "apps"))
              .label("team", "audit")
              .kafka(kafka -> kafka.topic("audit").setting("log.segment.bytes", "1048576"))
              .build();

      assertThat(copy.clients()).containsAll(spec.clients()).hasSize(spec.clients().size() + 1);
      assertThat(copy.labels()).containsEntry("team", "audit");
      assertThat(copy.labels().keySet()).containsAll(spec.labels().keySet());
      assertThat(copy.kafka().topics())
          .containsAll(spec.kafka().topics())
          .endsWith(TopicSpec.of("audit"));
      assertThat(copy.kafka().settings()).containsEntry("log.segment.bytes", "1048576");
      assertThat(copy.kafka().brokers()).isEqualTo(spec.kafka().brokers());
    }
  }

  @Test
  void startsNestedBuildersWithTheExistingValue() throws ReflectiveOperationException {
    Consumer<Object> noChange = nested -> {};
    Set<String> kept = new HashSet<>();
    for (Class<?> type : values.keySet()) {
      for (Method setter : builder(type).getMethods()) {
        if (List.of(setter.getParameterTypes()).equals(List.of(Consumer.class))) {
          for (Object base : values.get(type)) {
            if (hasContent(type, setter.getName(), base)) {
              Object copy = builderOf(type, base);
              assertThat(setter.invoke(copy, noChange)).isSameAs(copy);
              assertThat(build(type, copy)).as(setter.toString()).isEqualTo(base);
              kept.add(type.getSimpleName() + "." + setter.getName());
            }
          }
        }
      }
    }
    assertThat(kept)
        .contains(
            "ClusterSpec.kafka",
            "ClusterSpec.monitoring",
            "KafkaSpec.resources",
            "KafkaSpec.placement",
            "ZooKeeperSpec.pod",
            "MonitoringSpec.prometheus",
            "PrometheusSpec.resources");
  }

  private static boolean hasContent(Class<?> type, String attribute, Object value)
      throws ReflectiveOperationException {
    for (Method accessor : accessors(type)) {
      if (accessor.getName().equals(attribute)) {
        return content(accessor.invoke(value)).isPresent();
      }
    }
    return false;
  }

  /**
   * Replaces an attribute in a copy and checks the result. Returns false if the attribute can't be
   * replaced or the other value lacks it.
   */
  private static boolean replace(Class<?> type, Object base, Object other, Method accessor)
      throws ReflectiveOperationException {
    Optional<Object> wanted = content(accessor.invoke(other));
    if (wanted.isEmpty() || Map.class.equals(accessor.getReturnType())) {
      return false;
    }
    Optional<Method> setter =
        Arrays.stream(builder(type).getMethods())
            .filter(method -> method.getName().equals(accessor.getName()))
            .filter(method -> Modifier.isAbstract(method.getModifiers()))
            .filter(method -> method.getParameterCount() == 1 && !method.isVarArgs())
            .filter(method -> accepts(accessor, method.getParameterTypes()[0]))
            .findFirst();
    if (setter.isEmpty()) {
      return false;
    }
    Object copy = builderOf(type, base);
    assertThat(setter.get().invoke(copy, wanted.get())).isSameAs(copy);
    assertThatThrownBy(() -> setter.get().invoke(copy, wanted.get()))
        .isInstanceOf(InvocationTargetException.class)
        .hasCauseInstanceOf(IllegalStateException.class);
    Object built = build(type, copy);
    for (Method each : accessors(type)) {
      Object expected = each.invoke(each.equals(accessor) ? other : base);
      if (each.getName().equals("namespaces")
          && accessor.getName().equals("name")
          && expected.equals(NamespacesSpec.single(((ClusterSpec) base).name()))) {
        expected = NamespacesSpec.single(((ClusterSpec) other).name());
      }
      if (!DERIVED.contains(each.getName())) {
        assertThat(each.invoke(built)).as(accessor + " of " + base).isEqualTo(expected);
      }
    }
    return true;
  }

  private static boolean accepts(Method accessor, Class<?> parameter) {
    return accessor.getReturnType().equals(parameter)
        || accessor.getReturnType().equals(Optional.class)
        || accessor.getReturnType().equals(OptionalInt.class);
  }

  private static Optional<Object> content(Object value) {
    if (value instanceof Optional<?> optional) {
      return optional.map(present -> present);
    }
    if (value instanceof OptionalInt optional) {
      return optional.isPresent() ? Optional.of(optional.getAsInt()) : Optional.empty();
    }
    return Optional.of(value);
  }

  private static Class<?> builder(Class<?> type) throws ReflectiveOperationException {
    return Class.forName(type.getName() + "$Builder");
  }

  private static Object builderOf(Class<?> type, Object value) throws ReflectiveOperationException {
    return type.getMethod("toBuilder").invoke(value);
  }

  private static Object build(Class<?> type, Object copy) throws ReflectiveOperationException {
    return builder(type).getMethod("build").invoke(copy);
  }
}
