package dev.slipway.it.mesh;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.externalNames;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.FSM;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.dsl.Sentence;
import dev.slipway.it.plan.ThreeKubernetesNodes;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.osm.LocalProxyMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Clusters in a mesh whose manifests are tested, each with the reason for it. */
enum MeshCase {
  /** The main example: in the mesh, only the cluster's own nodes may connect. */
  OSM_NODE_PORT(34) {
    @Override
    ClusterSpec spec() {
      return cluster().zookeeper(3).kafka(3).mesh(OSM).expose(nodePortPerBroker()).build();
    }
  },
  /** The example of the guide for Open Service Mesh. */
  OSM_GUIDE(34) {
    @Override
    ClusterSpec spec() {
      return cluster()
          .zookeeper(zookeeper -> zookeeper.servers(3).chroot("/kafka-root"))
          .kafka(3)
          .mesh(OSM)
          .inNamespaces("zookeeper", "kafka")
          .allow(serviceAccount("default", "kafka"))
          .build();
    }
  },
  /**
   * The default proxy mode of the mesh, the oldest Kubernetes version, two NodePort listeners, a
   * forwarded one, and two clients.
   */
  OSM_LOCALHOST_ON_1_20(20) {
    @Override
    ClusterSpec spec() {
      return cluster("orders")
          .zookeeper(1)
          .kafka(2)
          .mesh(OSM.localProxyMode(LocalProxyMode.LOCALHOST).named("corp"))
          .expose(nodePortPerBroker())
          .expose("partners", nodePortPerBroker())
          .expose("local", portForward())
          .allow(serviceAccount("orders", "apps"), serviceAccount("audit", "apps"))
          .build();
    }
  },
  /**
   * The main example without ZooKeeper: brokers connect to controllers, and controllers to each
   * other.
   */
  OSM_KRAFT(34) {
    @Override
    ClusterSpec spec() {
      return cluster().kraft(3).kafka(3).mesh(OSM).expose(nodePortPerBroker()).build();
    }
  },
  /** All exposures at the same time, which the mesh has to let through, in two namespaces. */
  OSM_EVERY_WAY_IN(34) {
    @Override
    ClusterSpec spec() {
      return withAllExposures(cluster("orders").zookeeper(3).kafka(3).mesh(OSM))
          .inNamespaces("zookeeper", "kafka")
          .build();
    }
  },
  /** Metrics for the cluster's own Prometheus and for another one. */
  OSM_MEASURED(34) {
    @Override
    ClusterSpec spec() {
      return withMonitoring(cluster().zookeeper(3).kafka(3).mesh(OSM)).build();
    }
  },
  /**
   * A Prometheus for external clients. Its port number is also that of the controllers, which only
   * members of the mesh may use.
   */
  OSM_READ_FROM_OUTSIDE(34) {
    @Override
    ClusterSpec spec() {
      return withExposedPrometheus(cluster().kraft(3).kafka(3).mesh(OSM)).build();
    }
  },
  /** The successor of Open Service Mesh, in existing namespaces. */
  FSM_EXISTING_NAMESPACES(34) {
    @Override
    ClusterSpec spec() {
      return cluster("orders")
          .zookeeper(3)
          .kafka(3)
          .mesh(FSM)
          .inExistingNamespaces("platform-zk", "platform")
          .allow(serviceAccount("orders", "apps"))
          .build();
    }
  },
  /** The main example with Istio. */
  ISTIO_NODE_PORT(34) {
    @Override
    ClusterSpec spec() {
      return cluster().zookeeper(3).kafka(3).mesh(istio()).expose(nodePortPerBroker()).build();
    }
  },
  /** The main example with Istio and without ZooKeeper. */
  ISTIO_KRAFT(34) {
    @Override
    ClusterSpec spec() {
      return cluster().kraft(3).kafka(3).mesh(istio()).expose(nodePortPerBroker()).build();
    }
  },
  /** Brokers that are also controllers. No other pod may connect to the controllers' port. */
  ISTIO_COMBINED_KRAFT(34) {
    @Override
    ClusterSpec spec() {
      return cluster().kraft().kafka(3).mesh(istio().restrictingEgress()).build();
    }
  },
  /**
   * The example of the guide for Istio: 1.10 on Kubernetes 1.20, one namespace, and a client in the
   * mesh.
   */
  ISTIO_GUIDE(20) {
    @Override
    ClusterSpec spec() {
      return cluster()
          .zookeeper(3)
          .kafka(3)
          .mesh(istio().version("1.10"))
          .allow(serviceAccount("sleep", "default"))
          .build();
    }
  },
  /** A version before 1.10, where the quorum has to listen on all addresses. */
  ISTIO_1_9(20) {
    @Override
    ClusterSpec spec() {
      return cluster()
          .zookeeper(3)
          .kafka(3)
          .mesh(istio().revision("1-9").version("1.9"))
          .inNamespaces("zookeeper", "kafka")
          .build();
    }
  },
  /** All options for Istio, in an existing namespace with other applications. */
  ISTIO_EXISTING_NAMESPACE(34) {
    @Override
    ClusterSpec spec() {
      return cluster("orders")
          .zookeeper(3)
          .kafka(3)
          .mesh(istio().revision("1-30").version("1.30.3").restrictingEgress())
          .inExistingNamespaces("platform", "platform")
          .expose(nodePortPerBroker())
          .expose("local", portForward())
          .allow(serviceAccount("orders", "apps"), serviceAccount("audit", "apps"))
          .build();
    }
  },
  /** All exposures at the same time, in an existing namespace. */
  ISTIO_EVERY_WAY_IN(34) {
    @Override
    ClusterSpec spec() {
      return withAllExposures(cluster("orders").zookeeper(3).kafka(3).mesh(istio()))
          .inExistingNamespaces("platform", "platform")
          .build();
    }
  },
  /** Metrics in an existing namespace, for members of the mesh only. */
  ISTIO_MEASURED(34) {
    @Override
    ClusterSpec spec() {
      return withMonitoring(cluster("orders").kraft(3).kafka(3).mesh(istio()))
          .inExistingNamespace("platform")
          .build();
    }
  },
  /** Metrics for every client that reaches the pods, and for a member of the mesh. */
  ISTIO_MEASURED_FROM_OUTSIDE(34) {
    @Override
    ClusterSpec spec() {
      return cluster()
          .zookeeper(3)
          .kafka(3)
          .mesh(istio())
          .inNamespaces("zookeeper", "kafka")
          .monitoring(m -> m.agent(AGENT).consumerLag().prometheus().scrapedFromOutside())
          .build();
    }
  },
  /**
   * A Prometheus for external clients. Its port number is also that of the controllers, which only
   * members of the mesh may use.
   */
  ISTIO_READ_FROM_OUTSIDE(34) {
    @Override
    ClusterSpec spec() {
      return withExposedPrometheus(cluster().kraft(3).kafka(3).mesh(istio())).build();
    }
  },
  /**
   * Ambient mode without sidecars, in another trust domain, on an API server that serves some of
   * Istio's kinds only in an older version.
   */
  ISTIO_AMBIENT(34) {
    @Override
    ClusterSpec spec() {
      return cluster()
          .zookeeper(3)
          .kafka(3)
          .mesh(istio().ambient().trustDomain("corp.example"))
          .inNamespaces("zookeeper", "kafka")
          .expose(nodePortPerBroker())
          .allow(serviceAccount("orders", "apps"))
          .build();
    }

    @Override
    KubernetesFacts facts() {
      return ThreeKubernetesNodes.facts()
          .servedKind(new ServedKind("security.istio.io/v1", "AuthorizationPolicy"))
          .servedKind(new ServedKind("security.istio.io/v1beta1", "AuthorizationPolicy"))
          .servedKind(new ServedKind("security.istio.io/v1beta1", "PeerAuthentication"))
          .build();
    }
  },
  /** Brokers that read signing keys at a name, at an address and at a Service. */
  ISTIO_SIGNING_KEYS(34) {
    @Override
    ClusterSpec spec() {
      return withProviders(cluster().kraft().kafka(1).mesh(istio().restrictingEgress()));
    }
  },

  /** The same in Open Service Mesh. */
  OSM_SIGNING_KEYS(34) {
    @Override
    ClusterSpec spec() {
      return withProviders(cluster().kraft().kafka(1).mesh(OSM));
    }
  },

  /** The same in its successor. */
  FSM_SIGNING_KEYS(34) {
    @Override
    ClusterSpec spec() {
      return withProviders(cluster().kraft().kafka(1).mesh(FSM));
    }
  },

  /** Brokers with an existing ZooKeeper. */
  ISTIO_EXISTING_ZOOKEEPER(34) {
    @Override
    ClusterSpec spec() {
      return cluster("orders")
          .zookeeper(existing("zk-0.zk:2181,zk-1.zk:2181", "/orders"))
          .kafka(3)
          .mesh(istio().restrictingEgress())
          .allow(serviceAccount("orders", "apps"))
          .build();
    }
  };

  /** An agent that is part of the image, so that no golden file contains a program. */
  private static final String AGENT = "/opt/jmx/agent.jar";

  private final int minor;

  MeshCase(int minor) {
    this.minor = minor;
  }

  private static Sentence withMonitoring(Sentence meshed) {
    return meshed.monitoring(m ->
        m.agent(AGENT)
            .consumerLag()
            .prometheus(p -> p.readBy("grafana", "dashboards"))
            .scrapedBy("prometheus", "monitoring"));
  }

  private static ClusterSpec withProviders(Sentence meshed) {
    List<String> keys =
        List.of(
            "https://login.example.com/keys",
            "https://203.0.113.7:8443/keys",
            "http://keycloak.auth.svc:8080/keys");
    return meshed
        .listener("sso0", 9_100)
        .listener("sso1", 9_101)
        .listener("sso2", 9_102)
        .secured(security ->
            keys.forEach(url ->
                security.listener(
                    "sso" + keys.indexOf(url),
                    listener ->
                        listener.oauth(
                            provider -> provider.issuer(url).signingKeys(url).audience("kafka")))))
        .build();
  }

  private static Sentence withExposedPrometheus(Sentence meshed) {
    return meshed.monitoring(m -> m.agent(AGENT).prometheus(p -> p.expose(nodePortPerBroker())));
  }

  private static Sentence withAllExposures(Sentence meshed) {
    return meshed
        .expose("balanced", loadBalancerPerBroker())
        .expose("machine", hostPort().port(9_594))
        .expose("shared", sharedNodePort().port(31_980))
        .expose("routed", clusterIpPerBroker())
        .expose("names", externalNames("apps"))
        .expose("proxied", given("kafka.example.com").from(9_694))
        .expose("local", portForward());
  }

  abstract ClusterSpec spec();

  KubernetesFacts facts() {
    return ThreeKubernetesNodes.facts().build();
  }

  /** Returns the plan, which is created once for all tests. */
  ClusterPlan plan() {
    return Cache.PLANS.computeIfAbsent(this, MeshCase::createPlan);
  }

  private ClusterPlan createPlan() {
    return Planner.plan(spec(), facts());
  }

  RenderContext context() {
    return new RenderContext(plan(), new ServerVersion(1, minor));
  }

  /** Returns the manifests, which are rendered once for all tests. */
  Manifests manifests() {
    return Cache.MANIFESTS.computeIfAbsent(this, one -> one.manifests(Patches.none()));
  }

  Manifests manifests(Patches patches) {
    return KubernetesRenderer.render(createPlan(), context().version(), Providers.SOURCE, patches);
  }

  static ProviderSource providers() {
    return Providers.SOURCE;
  }

  static Stream<MeshCase> all() {
    return Stream.of(values());
  }

  private static final class Providers {
    static final ProviderSource SOURCE = ProviderSource.of(MeshCase.class.getClassLoader());
  }

  /** A cache that all tests of a JVM share. */
  private static final class Cache {
    static final Map<MeshCase, ClusterPlan> PLANS = new ConcurrentHashMap<>();
    static final Map<MeshCase, Manifests> MANIFESTS = new ConcurrentHashMap<>();
  }
}
