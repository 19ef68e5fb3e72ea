package dev.slipway.strimzi.internal.rendering;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.exposure.ClusterIpPerBroker;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.PortForward;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.IgnoredSettings;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the options of nodes, listeners and monitoring that Strimzi lacks or would ignore. */
record SpecChecks(ClusterSpec spec, ApiVersion api, Refusals refusals) {
  private static final int MAX_NAME_LENGTH = 63;
  private static final Pattern LISTENER_NAME = Pattern.compile("[a-z0-9]{1,11}");
  private static final Pattern OTHER_IMAGE =
      Pattern.compile(
          "(docker\\.io/)?((library/)?zookeeper|(apache|bitnami|bitnamilegacy|confluentinc|danielqsj)/[^:@]+)([:@].*)?");
  private static final Pattern OWN_VARIABLE =
      Pattern.compile(
          "(STRIMZI|DYNAMIC_HEAP|KAFKA_JMX|ZOOKEEPER)_.*|KAFKA_(HEAP_OPTS|JVM_PERFORMANCE_OPTS|METRICS_ENABLED)");
  private static final Set<String> EXPOSURES =
      Set.of(
          NodePortPerBroker.KIND,
          LoadBalancerPerBroker.KIND,
          ClusterIpPerBroker.KIND,
          GivenAddress.KIND,
          PortForward.KIND,
          TlsPassthrough.KIND);

  void run() {
    refusals.requireAbsent("mesh", spec.mesh(), "Strimzi doesn't support meshes");
    refusals.requireDefault(
        "clients", spec.clients(), List.of(), "Strimzi doesn't authenticate ServiceAccounts");
    refusals.requireAbsent(
        "migration", spec.migration(), "Slipway doesn't migrate clusters under Strimzi");
    refusals.requireDefault(
        "patches", spec.patches(), List.of(), "Strimzi's operator creates the objects");
    if (!spec.namespaces().zookeeper().equals(spec.namespaces().kafka())) {
      refusals.add(
          "namespaces.zookeeper",
          spec.namespaces().zookeeper(),
          "the namespace of the brokers",
          "use inNamespace(...)");
    }
    checkOwnKeys("labels", spec.labels());
    checkOwnKeys("annotations", spec.annotations());
    checkQuorum();
    checkBrokers(spec.kafka());
    spec.listeners().forEach(this::checkListener);
    spec.monitoring().ifPresent(this::checkMonitoring);
    if (spec.networkPolicies().isPresent()) {
      refusals.requireDefault(
          "networkPolicies.scrapers",
          spec.networkPolicies().get().scrapers(),
          List.of(),
          "Strimzi lets every pod scrape the metrics");
    }
  }

  private void checkOwnKeys(String place, Map<String, String> entries) {
    entries.forEach((key, value) -> {
      if (key.startsWith("strimzi.io/")) {
        refusals.add(
            place + "[" + key + "]",
            value,
            "Keys that begin with strimzi.io/ are reserved, since they control the operator.",
            "leave this key out");
      }
    });
  }

  private void checkQuorum() {
    if (spec.quorum() instanceof ExistingZooKeeper existing) {
      refusals.add(
          "zookeeper.connect",
          existing.connect(),
          "Strimzi uses only its own ZooKeeper, and can't connect to an existing ensemble.",
          "for a new, empty cluster, use zookeeper(3) or kraft(3); to keep the ensemble and its metadata, use KubernetesTarget");
    } else if (spec.quorum() instanceof ZooKeeperSpec servers) {
      checkZookeeper(servers);
    } else if (spec.quorum() instanceof KraftSpec controllers) {
      checkNodes(NodeRole.CONTROLLER, controllers);
      for (Map.Entry<String, String> setting : controllers.settings().entrySet()) {
        refusals.add(
            "kraft.settings[" + setting.getKey() + "]",
            Secrets.masked(setting.getKey(), setting.getValue()),
            "Strimzi has one configuration for brokers and controllers.",
            "move the setting to kafka(...)");
      }
    }
  }

  private void checkZookeeper(ZooKeeperSpec servers) {
    if (api == ApiVersion.V1) {
      refusals.add(
          "quorum",
          "zookeeper(" + servers.servers() + ")",
          "This release of Strimzi needs KRaft. Strimzi 0.45 was the last release with ZooKeeper.",
          "use kraft(" + servers.servers() + "), Strimzi 0.45 or KubernetesTarget");
    }
    checkNodes(NodeRole.ZOOKEEPER, servers);
    checkImage("zookeeper.image", servers.image());
    refusals.requireDefault(
        "zookeeper.version",
        servers.version(),
        ZooKeeperSpec.DEFAULT_VERSION,
        "Strimzi runs the ZooKeeper of Kafka's image");
    refusals.requireDefault(
        "zookeeper.chroot", servers.chroot(), "", "Strimzi uses the root of ZooKeeper");
    refusals.requireAbsent(
        "zookeeper.exposure",
        servers.exposure(),
        "Strimzi's ZooKeeper admits only the brokers and the operator");
    refusals.requireAbsent(
        "zookeeper.layout.firstId",
        servers.layout().firstId().stream().boxed().findAny(),
        "Strimzi numbers the servers from 1");
    checkSettings("zookeeper", servers.settings(), IgnoredSettings::isOfZooKeeper);
  }

  private void checkBrokers(KafkaSpec kafka) {
    checkNodes(NodeRole.BROKER, kafka);
    checkImage("kafka.image", kafka.image());
    boolean isSinceFour = Version.isSinceFour(kafka.version());
    if (api == ApiVersion.V1
        && !isSinceFour
        && !kafka.version().equals(KafkaSpec.DEFAULT_VERSION)) {
      refusals.add(
          "kafka.version",
          kafka.version(),
          "4.0 or later, since this release of Strimzi runs no older Kafka",
          "leave it out, and the operator chooses its newest version");
    }
    refusals.requireAbsent(
        "kafka.jmx", kafka.jmx(), "Strimzi offers JMX only inside the Kubernetes cluster");
    refusals.requireAbsent(
        "kafka.sasl", kafka.sasl(), "Strimzi creates the passwords of its users");
    checkPort("kafka.clientPort", kafka.clientPort());
    checkPort("kafka.internalPort", kafka.internalPort());
    checkSettings("kafka", kafka.settings(), key -> IgnoredSettings.isOfBrokers(key, api));
  }

  private void checkSettings(
      String place, Map<String, String> settings, Predicate<String> isIgnored) {
    settings.forEach((key, value) -> {
      String at = place + ".settings[" + key + "]";
      if (isIgnored.test(key)) {
        refusals.add(
            at, Secrets.masked(key, value), "Strimzi ignores this setting.", Refusals.LEAVE_OUT);
      } else if (Secrets.isSecret(key)
          && !key.startsWith("config.providers")
          && !value.startsWith("${")) {
        refusals.add(
            at,
            Secrets.MASK,
            "The value is a secret, and Strimzi writes settings into ConfigMaps as plain text.",
            "refer to the value by a configuration provider of Kafka");
      }
    });
  }

  private void checkImage(String place, Optional<String> image) {
    String name = image.orElse("");
    if (OTHER_IMAGE.matcher(name).matches()) {
      refusals.add(
          place,
          name,
          "an image that is based on Strimzi's, with its scripts",
          "leave it out, and the operator chooses the image");
    }
  }

  private void checkNodes(NodeRole role, NodeSpec nodes) {
    String place = role.program() + ".";
    checkOwnKeys(place + "pod.labels", nodes.pod().labels());
    checkOwnKeys(place + "pod.annotations", nodes.pod().annotations());
    for (String name : nodes.pod().environment().keySet()) {
      if (OWN_VARIABLE.matcher(name).matches()) {
        refusals.add(
            place + "pod.environment[" + name + "]",
            Secrets.MASK,
            "Strimzi sets this variable itself.",
            "leave it out; resources(...) sets the heap");
      }
    }
    checkPod(place + "pod.", nodes.pod());
    LayoutSpec layout = nodes.layout();
    String reason = "Strimzi chooses names, folders and ports";
    refusals.requireAbsent(place + "layout.statefulSet", layout.statefulSet(), reason);
    refusals.requireAbsent(place + "layout.headlessService", layout.headlessService(), reason);
    refusals.requireAbsent(place + "layout.clientService", layout.clientService(), reason);
    refusals.requireAbsent(place + "layout.dataFolder", layout.dataFolder(), reason);
    refusals.requireAbsent(place + "layout.clientListener", layout.clientListener(), reason);
    refusals.requireAbsent(place + "layout.internalListener", layout.internalListener(), reason);
    refusals.requireDefault(place + "layout.ports", layout.ports(), List.of(), reason);
    refusals.requireDefault(
        place + "layout.selectorLabels", layout.selectorLabels(), Map.of(), reason);
    refusals.requireDefault(
        place + "layout.shortLoadBalancerNames", layout.shortLoadBalancerNames(), false, reason);
    refusals.requireDefault(
        place + "layout.adopted", layout.adopted(), false, "Strimzi creates its own nodes");
    checkLength("the pod", Names.of(spec).pod(role, lastId(role, nodes)));
  }

  private void checkPod(String place, PodSpec pod) {
    String logging = "Strimzi has its own logging configuration, in spec.kafka.logging";
    refusals.requireDefault(place + "logLevels", pod.logLevels(), Map.of(), logging);
    refusals.requireDefault(place + "jsonLogs", pod.jsonLogs(), false, logging);
    refusals.requireDefault(
        place + "withoutIds",
        pod.withoutIds(),
        false,
        "Strimzi itself leaves out user and group ids on OpenShift");
    checkOwnKeys(place + "claimAnnotations", pod.claimAnnotations());
    for (VariableSpec variable : pod.variables()) {
      if (OWN_VARIABLE.matcher(variable.name()).matches()) {
        refusals.add(
            place + "variables",
            variable.name(),
            "Strimzi sets the variable " + variable.name() + " itself.",
            Refusals.LEAVE_OUT);
      }
    }
    for (MountSpec mount : pod.mounts()) {
      String at = place + "mounts[" + mount.path() + "].";
      refusals.requireDefault(
          at + "plugins", mount.plugins(), false, "Strimzi takes plug-ins from its image");
      if (!mount.path().startsWith("/mnt/")) {
        refusals.add(
            at + "path",
            mount.path(),
            "a folder in /mnt, as Strimzi requires",
            "choose a mount path that begins with /mnt/");
      }
      if (mount.kind() == MountSpec.Kind.IMAGE && api != ApiVersion.V1) {
        refusals.add(
            at + "kind",
            mount.kind(),
            "Strimzi 0.45 has no image volumes.",
            "mount a PersistentVolumeClaim instead");
      }
    }
  }

  private int lastId(NodeRole role, NodeSpec nodes) {
    return NodeLayout.of(spec, role).id(nodes.count() - 1);
  }

  private void checkLength(String what, String name) {
    if (name.length() > MAX_NAME_LENGTH) {
      refusals.add(
          "name",
          spec.name(),
          "The cluster's name is too long. The name of "
              + what
              + " "
              + name
              + " would have more than "
              + MAX_NAME_LENGTH
              + " characters.",
          "remove "
              + (name.length() - MAX_NAME_LENGTH + 1) / 2
              + " characters from the name of the cluster");
    }
  }

  private void checkPort(String place, int port) {
    if (port < 9092 || port == Names.METRICS_PORT || port == 9999) {
      refusals.add(
          place,
          port,
          "9092 or more, but neither 9404 nor 9999, which Strimzi uses",
          "choose another port");
    }
  }

  private void checkListener(ListenerSpec listener) {
    String place = "listeners[" + listener.name() + "].";
    if (!LISTENER_NAME.matcher(listener.name()).matches()) {
      refusals.add(
          place + "name",
          listener.name(),
          "at most 11 lower-case letters and digits",
          "rename the listener");
    }
    listener.port().ifPresent(port -> checkPort(place + "port", port));
    if (!listener.hasExposure()) {
      return;
    }
    if (!EXPOSURES.contains(listener.exposure().kind())) {
      refusals.add(
          place + "exposure",
          listener.exposure(),
          "Strimzi doesn't support the exposure " + listener.exposure().kind() + ".",
          "use nodePortPerBroker(), loadBalancerPerBroker(), tlsPassthrough(...), clusterIpPerBroker(), given(...) or portForward()");
    } else if (!(listener.exposure() instanceof PortForward)) {
      checkLength(
          "the Service",
          Names.of(spec).service(listener.name(), 0, lastId(NodeRole.BROKER, spec.kafka())));
    }
    if (listener.exposure() instanceof TlsPassthrough routes
        && routes.routeType() == TlsPassthrough.RouteType.TLS_ROUTE
        && api != ApiVersion.V1) {
      refusals.add(
          place + "exposure.gateway",
          routes.gateway().orElseThrow(),
          "Strimzi creates TLSRoutes only from version 1.1 on.",
          "use viaIngress(...), a later Strimzi or KubernetesTarget");
    }
    if (listener.exposure() instanceof LoadBalancerPerBroker balancers) {
      refusals.requireAbsent(
          place + "exposure.sharing",
          balancers.sharing(),
          "under Strimzi, all load balancers of a listener have the same port");
    }
  }

  /** Checks the ports of load balancers, which depend on those that the plan gives to listeners. */
  void checkLoadBalancerPorts(ClusterPlan plan) {
    for (ListenerPlan listener : plan.listeners()) {
      if (listener.allotment().map(Allotment::needs).orElse(null)
              instanceof ExposureNeeds.LoadBalancerOfOwn balancers
          && balancers.firstPort().isPresent()
          && (balancers.step() != 0 || balancers.firstPort().getAsInt() != listener.port())) {
        refusals.add(
            "listeners["
                + listener.name()
                + "].exposure."
                + (balancers.step() == 0 ? "port" : "from"),
            balancers.firstPort().getAsInt(),
            "Under Strimzi, each load balancer has the port of the listener.",
            "leave it out, and set the port with listener(l -> l.port(...))");
      }
    }
  }

  private void checkMonitoring(MonitoringSpec monitoring) {
    String reason = "Strimzi only serves metrics, at port 9404 of each pod";
    refusals.requireAbsent(
        "monitoring.agent", monitoring.agent(), "Strimzi's image has its own JMX exporter");
    refusals.requireAbsent("monitoring.prometheus", monitoring.prometheus(), reason);
    refusals.requireAbsent(
        "monitoring.placement",
        monitoring.placement(),
        "the Strimzi target doesn't place the lag exporter");
    refusals.requireDefault("monitoring.dashboards", monitoring.dashboards(), false, reason);
    refusals.requireDefault("monitoring.operator", monitoring.operator(), false, reason);
    refusals.requireDefault(
        "monitoring.scrapers",
        monitoring.scrapers(),
        List.of(),
        "Strimzi lets every pod scrape the metrics");
    refusals.requireDefault(
        "monitoring.scrapedFromOutside",
        monitoring.scrapedFromOutside(),
        false,
        "Strimzi lets every pod scrape the metrics");
    if (monitoring.consumerLag().isPresent()) {
      ConsumerLagSpec lag = monitoring.consumerLag().get();
      refusals.requireDefault(
          "monitoring.consumerLag.version",
          lag.version(),
          ConsumerLagSpec.DEFAULT_VERSION,
          "Strimzi runs the exporter of Kafka's image");
      checkImage("monitoring.consumerLag.image", lag.image());
    }
  }
}
