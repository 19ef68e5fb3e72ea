package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.user.CredentialNames;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The Secrets of a secured cluster. They are rendered without data, which a deployment adds, so
 * that manifests contain no credentials.
 */
public record CredentialSecrets(SecurityPlan plan) {
  /** The name of the volume with the certificates of a pod. */
  public static final String VOLUME = "slipway-tls";

  /**
   * An annotation of pod templates: the trusted generations of the CA, the issuing one first. Pods
   * read them at their start.
   */
  public static final String CA_GENERATIONS = "slipway.dev/ca-generations";

  /** The label that each of these Secrets has. */
  public static final String LABEL = "slipway.dev/credentials";

  /** Checks whether a Secret is one of these. */
  public static boolean isOne(Secret secret) {
    return secret.getMetadata().getLabels().containsKey(LABEL);
  }

  /** Returns the name of the Secret with the keys of the CAs, which no pod mounts. */
  public String ofCas() {
    return names().ofCas();
  }

  public String ofNodes(NodeRole role) {
    return names().ofNodes(role);
  }

  public String ofUser(String user) {
    return names().ofUser(user);
  }

  /**
   * Returns the name of the Secret that cert-manager fills, and of its Certificate; empty if the
   * listener has no issuer.
   */
  public Optional<String> ofCertManager(ListenerPlan listener) {
    return names().ofCertManager(plan.spec().listener(listener.name()));
  }

  private CredentialNames names() {
    return new CredentialNames(plan.cluster().name());
  }

  public Map<String, String> podAnnotations() {
    return Map.of(
        CA_GENERATIONS,
        plan.caGenerations().stream().map(String::valueOf).collect(Collectors.joining(" ")));
  }

  /** Returns the Secrets, and the volumes of the nodes. */
  public Contribution contribution(RenderContext context) {
    Map<String, NodeRole> secrets = new LinkedHashMap<>();
    secrets.put(ofCas(), NodeRole.BROKER);
    plan.allUsers().forEach(user -> secrets.put(ofUser(user.name()), NodeRole.BROKER));
    plan.tlsListeners()
        .forEach(listener ->
            ofCertManager(listener).ifPresent(name -> secrets.put(name, NodeRole.BROKER)));
    Map<NodeRole, WorkloadContribution> pods = new EnumMap<>(NodeRole.class);
    for (WorkloadPlan workload : plan.cluster().workloads()) {
      String secret = ofNodes(workload.role());
      secrets.put(secret, workload.role());
      WorkloadContribution.Builder added =
          WorkloadContribution.builder()
              .marks(new Decoration(Map.of(), podAnnotations()))
              .volume(VOLUME, new Mount(new Mount.Source.OfSecret(secret), plan.folder()));
      workload
          .nodes()
          .get(0)
          .config()
          .value("sasl.oauthbearer.jwks.endpoint.url")
          .ifPresent(
              url -> added.jvmOption("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + url));
      pods.put(workload.role(), added.build());
    }
    return new Contribution(
        secrets.entrySet().stream()
            .<HasMetadata>map(secret ->
                new SecretBuilder()
                    .withMetadata(context.metadata(secret.getValue(), secret.getKey()))
                    .editMetadata()
                    .addToLabels(LABEL, "true")
                    .endMetadata()
                    .withType("Opaque")
                    .build())
            .toList(),
        pods);
  }
}
