package dev.slipway.core.plan;

import dev.slipway.core.internal.machine.NodeAddressVariable;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The address that one broker advertises to clients on one listener. Its methods work for every
 * variant, so callers don't have to distinguish them.
 */
public sealed interface Advertised {
  /** Returns the source of the host. */
  AddressSource source();

  /** Returns the address, if it is known. */
  default Optional<Endpoint> whenKnown() {
    return Optional.empty();
  }

  /** Returns the host, if it is known. */
  default Optional<String> hostWhenKnown() {
    return whenKnown().map(Endpoint::host);
  }

  /** Returns the Service whose port or address is still needed for the advertised address. */
  default Optional<String> awaitedService() {
    return Optional.empty();
  }

  /**
   * Returns the text for the setting {@code advertised.listeners}, if the broker can start with it.
   * It is the address, or a reference to a variable from which the broker reads it.
   */
  default Optional<String> setting() {
    return whenKnown().map(Endpoint::toString);
  }

  /**
   * Returns whether brokers start without the address. They advertise it as soon as it is known,
   * with ZooKeeper without a restart, with KRaft after one.
   */
  default boolean comesLater() {
    return false;
  }

  /**
   * Returns the port on the Kubernetes node of the broker, if the address of that node is
   * advertised.
   */
  default OptionalInt portOfMachine() {
    return OptionalInt.empty();
  }

  /**
   * An address that is known before the brokers start.
   *
   * @param endpoint the address
   * @param source the source of the address
   */
  record Known(Endpoint endpoint, AddressSource source) implements Advertised {
    @Override
    public Optional<Endpoint> whenKnown() {
      return Optional.of(endpoint);
    }

    @Override
    public String toString() {
      return endpoint.toString();
    }
  }

  /**
   * An address whose port is assigned when its Service is created, before the brokers start. The
   * next plan, which is based on the assigned port, contains a {@link Known} address instead.
   *
   * @param host the host
   * @param service the Service to which the port is assigned
   * @param source the source of the host
   */
  record PortOfService(String host, String service, AddressSource source) implements Advertised {
    @Override
    public Optional<String> hostWhenKnown() {
      return Optional.of(host);
    }

    @Override
    public Optional<String> awaitedService() {
      return Optional.of(service);
    }

    @Override
    public String toString() {
      return Endpoint.bracketed(host) + ":<port of Service " + service + ">";
    }
  }

  /**
   * The address of the Kubernetes node on which the broker runs. The broker reads it at every
   * start, so the address stays correct after a move to another Kubernetes node.
   *
   * @param port the port on the Kubernetes node; empty until it is assigned to the Service
   * @param service the Service to which the port is assigned; empty if there is none
   */
  record OfMachine(OptionalInt port, Optional<String> service) implements Advertised {

    @Override
    public AddressSource source() {
      return AddressSource.OWN_MACHINE;
    }

    @Override
    public Optional<String> awaitedService() {
      return port.isPresent() ? Optional.empty() : service;
    }

    @Override
    public Optional<String> setting() {
      return port.isPresent()
          ? Optional.of(
              "${"
                  + NodeAddressVariable.PROVIDER
                  + ":"
                  + NodeAddressVariable.NAME
                  + "}:"
                  + port.getAsInt())
          : Optional.empty();
    }

    @Override
    public OptionalInt portOfMachine() {
      return port;
    }

    @Override
    public String toString() {
      return "<address of its node>:"
          + (port.isPresent()
              ? String.valueOf(port.getAsInt())
              : "<port of Service " + service.orElse("") + ">");
    }
  }

  /**
   * An address of the Kubernetes node on which the broker runs, which is known only after the pod
   * is scheduled.
   *
   * @param port the port on the Kubernetes node
   */
  record OfPlacement(int port) implements Advertised {
    @Override
    public AddressSource source() {
      return AddressSource.MACHINE_ADDRESS;
    }

    @Override
    public boolean comesLater() {
      return true;
    }

    @Override
    public String toString() {
      return "<address of its node once scheduled>:" + port;
    }
  }

  /**
   * The address of a load balancer to which none is assigned yet.
   *
   * @param service the Service of the load balancer
   * @param port the port that clients connect to
   */
  record OfLoadBalancer(String service, int port) implements Advertised {
    @Override
    public AddressSource source() {
      return AddressSource.LOAD_BALANCER;
    }

    @Override
    public Optional<String> awaitedService() {
      return Optional.of(service);
    }

    @Override
    public boolean comesLater() {
      return true;
    }

    @Override
    public String toString() {
      return "<address of Service " + service + ">:" + port;
    }
  }
}
