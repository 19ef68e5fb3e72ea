package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.user.CredentialNames;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a given Secret that has the name of one that Slipway writes, unless that one has the
 * required key. So a reference to the CA in a user's Secret is accepted.
 */
final class SecretNameChecks {
  private static final String CA = Credentials.CLIENT_TRUST;

  /**
   * A Secret that Slipway writes.
   *
   * @param content the description of the content
   * @param keys a regular expression for the keys that the Secret can have
   */
  private record Own(String content, String keys) {}

  /** A key of a Secret in the brokers' namespace that the specification names at some place. */
  private record Reference(String place, String secret, String key) {}

  private SecretNameChecks() {}

  static void run(PlanningContext inputs, List<BrokerPlan> brokers, ProblemList problems) {
    // Embedded clusters have no Secrets, and those of the Strimzi operator have other names.
    if (!(inputs.facts() instanceof KubernetesFacts) || inputs.facts().target().equals("strimzi")) {
      return;
    }
    Set<Reference> references = references(inputs);
    if (references.isEmpty()) {
      return;
    }
    Map<String, Own> own = own(inputs, brokers);
    references.removeIf(reference -> !own.containsKey(reference.secret));
    // A running cluster may have got its reference after the Secret existed.
    inputs
        .deployed()
        .filter(any -> !references.isEmpty())
        .map(deployed -> PlanningContext.of(deployed, inputs.facts()))
        .ifPresent(deployed -> {
          Set<String> existing = own(deployed, brokers).keySet();
          references(deployed).stream()
              .filter(reference -> existing.contains(reference.secret))
              .forEach(references::remove);
        });
    CredentialNames names = new CredentialNames(inputs.spec().name());
    Set<Reference> circular =
        inputs.security().stream()
            .flatMap(security -> security.users().stream())
            .flatMap(user ->
                password(user).filter(of -> of.secret.equals(names.ofUser(user.name()))).stream())
            .collect(Collectors.toSet());
    for (Reference reference : references) {
      Own taken = Objects.requireNonNull(own.get(reference.secret));
      if (!reference.key.matches(taken.keys) || circular.contains(reference)) {
        problems.error(
            ProblemCode.SECRET_NAME_TAKEN,
            reference.place,
            reference.secret,
            "Slipway writes a Secret of this name, with " + taken.content + ".",
            "give your Secret another name");
      }
    }
  }

  private static Map<String, Own> own(PlanningContext inputs, List<BrokerPlan> brokers) {
    Map<String, Own> own = new HashMap<>();
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          Set<String> settings =
              role == NodeRole.BROKER && !brokers.isEmpty()
                  ? brokers.get(0).config().values().keySet()
                  : nodes.settings().keySet();
          if (isBesideBrokers(inputs, role) && settings.stream().anyMatch(Secrets::isSecret)) {
            own.put(
                inputs.names().workload(role),
                new Own("the configuration of the nodes", ".+\\.(properties|cfg|sh)"));
          }
        });
    inputs.security().ifPresent(security -> addCredentials(inputs, security, own));
    return own;
  }

  private static void addCredentials(
      PlanningContext inputs, SecuritySpec security, Map<String, Own> own) {
    CredentialNames names = new CredentialNames(inputs.spec().name());
    own.put(
        names.ofCas(),
        new Own("the keys of the cluster's CAs", Credentials.CA_PREFIX + ".+\\.pem"));
    inputs.nodes().keySet().stream()
        .filter(role -> isBesideBrokers(inputs, role))
        .forEach(role ->
            own.put(
                names.ofNodes(role),
                new Own(
                    "the certificates of the nodes",
                    "(nodes|trusted)\\.crt|slipway-node\\.pem|jwks\\.json|(listener|metrics)_.+")));
    Own ofUser =
        new Own(
            "the credentials of a user",
            "(ca|trusted)\\.crt|user\\.(crt|key|p12|password)|username|password|sasl\\..+|security\\.protocol|bootstrap\\.servers|.+\\.properties");
    Stream.of(
            Stream.of(MutualTls.ADMIN, SecurityPlan.PROBE),
            inputs
                .monitoring()
                .flatMap(MonitoringSpec::consumerLag)
                .map(any -> SecurityPlan.LAG_EXPORTER)
                .stream(),
            Stream.of("anonymous").filter(any -> security.allowAnonymous()),
            inputs.spec().clients().stream()
                .filter(any -> new ListenerProtocols(inputs).acceptTokens())
                .filter(account ->
                    security.users().stream()
                        .noneMatch(user -> user.serviceAccount().equals(Optional.of(account))))
                .map(account -> account.name() + "." + account.namespace()),
            security.users().stream().map(UserSpec::name))
        .flatMap(users -> users)
        .forEach(user -> own.put(names.ofUser(user), ofUser));
    security.listeners().stream()
        .flatMap(listener -> names.ofCertManager(listener).stream())
        .forEach(name ->
            own.put(name, new Own("a certificate from cert-manager", "(ca|tls)\\.crt|tls\\.key")));
  }

  private static Set<Reference> references(PlanningContext inputs) {
    Set<Reference> all = new LinkedHashSet<>();
    for (ListenerSecuritySpec listener :
        inputs.security().map(SecuritySpec::listeners).orElse(List.of())) {
      String place = "security.listeners[" + listener.name() + "].";
      listener
          .certificate()
          .ifPresent(name -> all.add(new Reference(place + "certificate", name, "tls.key")));
      listener.clientCa().ifPresent(name -> all.add(new Reference(place + "clientCa", name, CA)));
      listener
          .oauth()
          .flatMap(OAuthSpec::ca)
          .ifPresent(name -> all.add(new Reference(place + "oauth.ca", name, CA)));
    }
    inputs
        .security()
        .ifPresent(
            security -> security.users().forEach(user -> password(user).ifPresent(all::add)));
    inputs
        .spec()
        .kafka()
        .jmx()
        .ifPresent(jmx -> all.add(new Reference("kafka.jmx.login", jmx.login(), "username")));
    inputs
        .sasl()
        .ifPresent(sasl ->
            new SaslUsers(sasl)
                .all()
                .forEach(user ->
                    all.add(new Reference("kafka.sasl.source", sasl.source(), user.key()))));
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          if (isBesideBrokers(inputs, role)) {
            addPods(role, nodes.pod(), all);
          }
        });
    return all;
  }

  private static void addPods(NodeRole role, PodSpec pod, Set<Reference> all) {
    String place =
        switch (role) {
          case ZOOKEEPER -> "zookeeper.pod.";
          case CONTROLLER -> "kraft.pod.";
          case BROKER -> "kafka.pod.";
        };
    pod.imagePullSecrets()
        .forEach(
            name -> all.add(new Reference(place + "imagePullSecrets", name, ".dockerconfigjson")));
    pod.variables().stream()
        .filter(variable -> variable.kind() == VariableSpec.Kind.SECRET)
        .forEach(variable ->
            all.add(
                new Reference(
                    place + "variables[" + variable.name() + "].source",
                    variable.source(),
                    variable.key())));
  }

  private static Optional<Reference> password(UserSpec user) {
    return user.passwordSecret()
        .map(name ->
            new Reference(
                "security.users[" + user.name() + "].passwordSecret",
                name,
                user.passwordKey().orElse("password")));
  }

  private static boolean isBesideBrokers(PlanningContext inputs, NodeRole role) {
    return inputs.names().namespace(role).equals(inputs.names().namespace(NodeRole.BROKER));
  }
}
