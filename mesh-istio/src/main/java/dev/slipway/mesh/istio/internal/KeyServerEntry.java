package dev.slipway.mesh.istio.internal;

import dev.slipway.core.internal.user.KeyServer;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.istio.api.api.networking.v1alpha3.ServiceEntry;
import io.fabric8.istio.api.api.networking.v1alpha3.ServiceEntryLocation;
import io.fabric8.istio.api.api.networking.v1alpha3.ServiceEntryResolution;
import io.fabric8.istio.api.api.networking.v1alpha3.ServicePort;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Makes a server with signing keys known to the sidecars of brokers whose egress is restricted.
 *
 * @param name the name of its ServiceEntry
 * @param namespace the namespace of the brokers
 * @see <a href="https://istio.io/latest/docs/reference/config/networking/service-entry/">Istio:
 *     ServiceEntry</a>
 */
record KeyServerEntry(KeyServer server, String name, String namespace) {
  private static final Pattern SERVICE = Pattern.compile("([^.:]+)(?:\\.([^.]+)\\.svc(?:\\..*)?)?");

  static List<KeyServerEntry> of(RenderContext context) {
    List<KeyServer> servers = KeyServer.of(context.plan());
    String brokers = context.plan().workload(NodeRole.BROKER).orElseThrow().name();
    return IntStream.range(0, servers.size())
        .mapToObj(index ->
            new KeyServerEntry(
                servers.get(index), brokers + "-keys-" + index, context.namespace(NodeRole.BROKER)))
        .toList();
  }

  /** Checks whether a connection leads to this server. */
  boolean isEndOf(TrafficEdge edge) {
    return edge.to().equals(new Party.Elsewhere(server.host())) && edge.port() == server.port();
  }

  /**
   * Returns the server as a Sidecar lists it.
   *
   * @param domain the end of the names of Services, such as {@code .svc.cluster.local}
   */
  String inSidecar(String domain) {
    Matcher service = SERVICE.matcher(server.host());
    if (!service.matches()) {
      return namespace + "/" + host();
    }
    String its = Objects.requireNonNullElse(service.group(2), namespace);
    return its + "/" + service.group(1) + "." + its + domain;
  }

  /** Istio requires a name, and ignores it for an IP address. */
  private String host() {
    return server.addressRange().isPresent() ? name + ".invalid" : server.host();
  }

  /** Returns the spec of the ServiceEntry; empty for a Service, which the mesh knows. */
  Optional<ServiceEntry> spec() {
    if (SERVICE.matcher(server.host()).matches()) {
      return Optional.empty();
    }
    boolean hasName = server.addressRange().isEmpty();
    ServicePort port = new ServicePort();
    port.setName("keys");
    port.setNumber((long) server.port());
    port.setProtocol(!hasName ? "TCP" : server.usesTls() ? "TLS" : "HTTP");
    ServiceEntry entry = new ServiceEntry();
    entry.setHosts(List.of(host()));
    entry.setAddresses(server.addressRange().stream().toList());
    entry.setPorts(List.of(port));
    entry.setExportTo(List.of("."));
    entry.setLocation(ServiceEntryLocation.MESH_EXTERNAL);
    // Without DNS, the server's name in a request would open the way to any address.
    entry.setResolution(hasName ? ServiceEntryResolution.DNS : ServiceEntryResolution.NONE);
    return Optional.of(entry);
  }
}
