package dev.slipway.core.json;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The forms that the methods of the DSL have in a document. */
final class DslNames {
  /** The methods that have the name of their property. */
  private static final Set<String> SAME =
      Set.of(
          """
          addresses admin agent allowAnonymous allowUnlistedUsers antiAffinity authentication bootstrap
          bootstrapAddress bootstrapPort brokers ca
          caGeneration certificate chroot clientCa clientPort clusterIssuer controllers
          controllerUser cpu cpuLimit deleteOtherUsers environment firstId from gracePeriod groupId
          heap image interBrokerUser internalPort interval issuer jmx localProxyMode memory
          memoryRequest mesh monitoring namespace networkPolicies nodes oauth on partitions
          passwordKey passwordSecret plaintext port prometheus rackLabel replicas resources revision
          rules rulesConfigMap rulesKey sasl servers serviceAccount sharing source spread storage
          storageClass subject userId version
          """
              .strip()
              .split("\\s+"));

  /** The methods that add an element to the list whose name is their plural. */
  private static final Set<String> SINGULAR =
      Set.of(
          """
          acl client consume group mechanism mount produce quota scraper sourceRange
          streamsApplication toleration transactionalId variable
          """
              .strip()
              .split("\\s+"));

  /** The other methods. A method has several forms if it has several meanings. */
  private static final Map<String, List<Form>> OTHERS =
      Map.copyOf(
          """
          alertAfter              patience: $1
          allow                   clients: [$1]
          allow                   allows: [$1]
          ambient                 dataPlane: AMBIENT
          annotation              annotations: {$1: $2}
          bootstrapAnnotation     bootstrapAnnotations: {$1: $2}
          brokerAnnotation        brokerAnnotations: {$1: $2}
          clusterIpPerBroker      kind: cluster-ip-per-broker
          consumerLag             consumerLag: {}
          controlPlaneIn          controlPlane: $1
          deny                    denies: [$1]
          encrypted               security: {allowAnonymous: true}
          environment             environment: {$1: $2}
          existing                kind: existing-zookeeper, connect: $1
          expose                  listeners: [{name: $1, exposure: $2}]
          expose                  exposure: $1
          externalNames           kind: external-names
          given                   kind: given
          host                    host: {from: host, host: $1}
          hostPort                kind: host-port
          hostTemplate            host: {from: template, template: $1}
          hosts                   host: {from: hosts, hosts: [$1]}
          inExistingNamespace     namespaces: {kafka: $1, existing: true}
          inExistingNamespaces    namespaces: {kafka: …, existing: true}
          inNamespace             namespaces: {kafka: $1}
          inNamespaces            namespaces: {zookeeper: $1, kafka: $2}
          istio                   kind: istio
          kraft                   quorum: {kind: kraft, controllers: $1}
          label                   labels: {$1: $2}
          listener                listeners: [{name: $1, authentication: $2}]
          loadBalancerClass       class: $1
          loadBalancerPerBroker   kind: load-balancer-per-broker
          local                   local: true
          machineLabels           on: $1
          managingMeshConfig      managesMeshConfig: true
          named                   name: $1
          nodePortPerBroker       kind: node-port-per-broker
          openToAll               openToAll: true
          password                passwords: {$1: $2}
          patch                   patches: [{kind: $1, name: $2, operations: [$3]}]
          persistent              kind: persistent, size: $1
          portForward             kind: port-forward
          prefer                  host: {from: nodes, preferred: $1}
          readBy                  readers: [$1]
          restrictingEgress       restrictsEgress: true
          routeType               route: $1
          scrapedBy               scrapers: [$1]
          secured                 security: $1
          setting                 settings: {$1: $2}
          sharedNodePort          kind: shared-node-port
          tlsPassthrough          kind: tls-passthrough
          topic                   topics: [$1]
          user                    users: [$1]
          viaGateway              route: TLS_ROUTE
          viaIngress              route: INGRESS
          viaOpenShiftRouter      route: OPENSHIFT_ROUTE
          withBootstrap           withBootstrap: true
          withoutNodePorts        withoutNodePorts: true
          withoutPreflight        skipsPreflight: true
          write                   acls: [{resource: TOPIC, name: $1, allows: [WRITE]}]
          zonesAsRacks            rackLabel: topology.kubernetes.io/zone
          zookeeper               quorum: {kind: zookeeper, servers: $1}
          """
              .lines()
              .map(line -> line.split(" +", 2))
              .collect(
                  Collectors.groupingBy(
                      words -> words[0],
                      Collectors.mapping(
                          words -> new Form(words[1]), Collectors.toUnmodifiableList()))));

  private DslNames() {}

  /** Properties in YAML, in which {@code $1} and {@code $2} stand for a method's arguments. */
  record Form(String template) {
    private static final String ANY = "…";

    /** Returns the name of the first property. */
    String property() {
      return template.substring(0, template.indexOf(':'));
    }

    /** Returns the name of the property, with its value if that differs from the arguments. */
    String describe() {
      return template.matches("\\w+: (\\$1|\\[\\$1]|\\{\\$1: \\$2})")
          ? property()
          : with(List.of());
    }

    /** Returns the properties for these arguments, with an ellipsis for missing ones. */
    String with(List<String> arguments) {
      String[] parts = template.split("\\$", -1);
      StringBuilder text = new StringBuilder(parts[0]);
      for (int i = 1; i < parts.length; i++) {
        int index = parts[i].charAt(0) - '1';
        text.append(index < arguments.size() ? arguments.get(index) : ANY)
            .append(parts[i].substring(1));
      }
      return text.toString();
    }
  }

  /** Returns the usual form of a method; empty if documents have none. */
  static Optional<Form> of(String method) {
    return forms(method).findFirst();
  }

  /** Returns the form of a method in an object that has these properties. */
  static Optional<Form> among(String method, Collection<String> properties) {
    return Stream.concat(forms(method), Stream.of(list(method)))
        .filter(form -> !method.contains(":") && properties.contains(form.property()))
        .findFirst();
  }

  private static Stream<Form> forms(String method) {
    if (OTHERS.containsKey(method)) {
      return OTHERS.get(method).stream();
    }
    if (SAME.contains(method)) {
      return Stream.of(new Form(method + ": $1"));
    }
    return SINGULAR.contains(method) ? Stream.of(list(method)) : Stream.empty();
  }

  private static Form list(String method) {
    return new Form(method + "s: [$1]");
  }
}
