package dev.slipway.kubernetes.internal.call.credential;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Certificate with which cert-manager issues the certificate of a listener. Its Secret owns it,
 * so both are deleted together.
 *
 * @param name the name of the Certificate and of its Secret
 * @param requestsEcKey whether the cipher suites exclude the default, which is RSA
 * @see <a href="https://cert-manager.io/docs/usage/certificate/">cert-manager: Certificate
 *     resource</a>
 */
record CertificateObject(
    KubernetesWriter writer,
    String namespace,
    String name,
    ListenerSecuritySpec listener,
    boolean requestsEcKey) {
  private static final String GROUP = "cert-manager.io";
  private static final String API_VERSION = GROUP + "/v1";
  private static final String KIND = "Certificate";
  private static final int MAX_SUBJECT_LENGTH = 64;

  /** Throws if cert-manager isn't installed, or the account may not apply its objects. */
  void requirePossible() {
    String place = "security.listeners[" + listener.name() + "]: ";
    if (writer.client().getApiResources(API_VERSION) == null) {
      throw new ApplyException(
          FailureCode.NOT_FOUND,
          place
              + "the API server has no "
              + API_VERSION
              + ", so cert-manager is not installed; nothing was changed"
              + "\n  fix: install cert-manager, or remove the issuer from the listener");
    }
    List<RbacPermission> missing =
        Stream.of("get", "create", "patch")
            .map(verb -> new RbacPermission(verb, GROUP, "certificates", namespace))
            .filter(permission -> !permission.isGrantedTo(writer.client()))
            .toList();
    if (!missing.isEmpty()) {
      throw new ApplyException(
          FailureCode.PERMISSION_DENIED,
          place
              + "the account lacks permissions for cert-manager ("
              + ShortList.of(missing, missing.size())
              + "); nothing was changed\n  fix: add these permissions to the account's Role");
    }
  }

  /** Applies the object, and waits until cert-manager has issued a certificate for these hosts. */
  void issue(Set<String> hosts, ProgressTracker tracker) {
    GenericKubernetesResource wanted = render(hosts);
    try {
      writer.apply(wanted, false);
    } catch (KubernetesClientException e) {
      throw ApiServerError.of("apply", wanted, e);
    }
    Optional<String> reason =
        tracker
            .deadline()
            .poll(Duration.ofMillis(500), () -> whyNotIssued(hosts), Optional::isEmpty);
    if (reason.isPresent()) {
      throw new NotReadyException(
          FailureCode.CREDENTIALS_UNAVAILABLE,
          this
              + " was not issued within "
              + Quantities.duration(tracker.limit().truncatedTo(ChronoUnit.SECONDS))
              + ": "
              + reason.get()
              + "\n  fix: check the issuer and the events of the Certificate, then deploy again",
          List.of());
    }
  }

  Optional<String> whyNotIssued(Set<String> hosts) {
    GenericKubernetesResource existing =
        writer
            .client()
            .genericKubernetesResources(API_VERSION, KIND)
            .inNamespace(namespace)
            .withName(name)
            .get();
    if (existing == null) {
      return Optional.of("the Certificate does not exist");
    }
    JsonNode tree = JsonTrees.of(existing, writer.client().getKubernetesSerialization());
    Set<String> requested = new TreeSet<>();
    Stream.of("/spec/dnsNames", "/spec/ipAddresses")
        .forEach(list -> tree.at(list).forEach(host -> requested.add(host.asText())));
    if (!requested.equals(hosts)) {
      return Optional.of(
          "the Certificate is for "
              + String.join(", ", requested)
              + " (expected: "
              + String.join(", ", hosts)
              + ")");
    }
    for (JsonNode condition : tree.at("/status/conditions")) {
      if (condition.path("type").asText().equals("Ready")
          && condition.path("observedGeneration").asLong()
              == existing.getMetadata().getGeneration()) {
        return condition.path("status").asText().equals("True")
            ? Optional.empty()
            : Optional.of(condition.path("message").asText());
      }
    }
    return Optional.of("cert-manager hasn't processed the Certificate");
  }

  private GenericKubernetesResource render(Set<String> hosts) {
    ObjectMeta secret =
        writer.client().secrets().inNamespace(namespace).withName(name).require().getMetadata();
    Map<String, Object> spec =
        new TreeMap<>(
            hosts.stream()
                .collect(
                    Collectors.groupingBy(host -> isAddress(host) ? "ipAddresses" : "dnsNames")));
    spec.put("secretName", name);
    spec.put(
        "issuerRef",
        Map.of(
            "group",
            GROUP,
            "kind",
            listener.issuer().isPresent() ? "Issuer" : "ClusterIssuer",
            "name",
            listener.issuer().or(listener::clusterIssuer).orElseThrow()));
    // Java can't parse a self-signed certificate without a subject, and some issuers require a
    // common name.
    spec.put("subject", Map.of("organizations", List.of(namespace)));
    Stream.concat(listener.hosts().stream(), hosts.stream().sorted())
        .filter(host -> !isAddress(host) && host.length() <= MAX_SUBJECT_LENGTH)
        .findFirst()
        .ifPresent(host -> spec.put("commonName", host));
    Map<String, String> key =
        new TreeMap<>(Map.of("encoding", "PKCS8", "rotationPolicy", "Always"));
    if (requestsEcKey) {
      key.put("algorithm", "ECDSA");
    }
    spec.put("privateKey", key);
    spec.put("usages", List.of("digital signature", "key encipherment", "server auth"));
    return new GenericKubernetesResourceBuilder()
        .withApiVersion(API_VERSION)
        .withKind(KIND)
        .withNewMetadata()
        .withName(name)
        .withNamespace(namespace)
        .withLabels(secret.getLabels())
        .addNewOwnerReference()
        .withApiVersion("v1")
        .withKind("Secret")
        .withName(name)
        .withUid(secret.getUid())
        .endOwnerReference()
        .endMetadata()
        .addToAdditionalProperties("spec", spec)
        .build();
  }

  private static boolean isAddress(String host) {
    return host.matches("[0-9.]+|.*:.*");
  }

  ResourceRef ref() {
    return new ResourceRef(KIND, namespace, name);
  }

  @Override
  public String toString() {
    return ref().toString();
  }
}
