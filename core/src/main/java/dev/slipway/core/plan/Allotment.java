package dev.slipway.core.plan;

import dev.slipway.core.model.ExposureNeeds;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The ports and names that the planner has allocated for an exposure, according to its {@linkplain
 * ExposureNeeds requirements}. Renderers use only these.
 *
 * @param needs the requirements of the exposure
 * @param shares the allocation for each broker, by id
 * @param bootstrap the Service that leads to all brokers; empty if the exposure has none
 */
public record Allotment(ExposureNeeds needs, List<Share> shares, Optional<Bootstrap> bootstrap) {
  /** Copies the collection. */
  public Allotment {
    shares = List.copyOf(shares);
  }

  /**
   * The allocation for one broker.
   *
   * @param service the name of the Service that exposes the broker; empty if there is none
   * @param port the port that clients connect to; empty until the API server or the port forwarding
   *     chooses it
   * @param advertised the address that the broker advertises to clients
   */
  public record Share(Optional<String> service, OptionalInt port, Advertised advertised) {}

  /**
   * The allocation for the first connection of clients, which may reach any broker.
   *
   * @param service the name of the Service
   * @param address the address that clients connect to; its host is empty until it is assigned
   */
  public record Bootstrap(String service, Endpoint address) {}
}
