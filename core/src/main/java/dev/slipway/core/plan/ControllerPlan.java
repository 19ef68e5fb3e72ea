package dev.slipway.core.plan;

/**
 * The plan of one dedicated KRaft controller, which isn't a broker.
 *
 * @param id the {@code node.id}; see {@link #FIRST_ID}
 * @param name the name of the pod or folder
 * @param door the address for the other controllers and the brokers
 * @param logDir the data folder
 * @param config the {@code server.properties}
 */
public record ControllerPlan(int id, String name, Endpoint door, String logDir, ConfigFile config)
    implements NodePlan {
  /**
   * The default id of the first controller. Controllers and brokers share one range of ids, and no
   * plan has so many brokers that one gets this id.
   */
  public static final int FIRST_ID = 10_000;

  @Override
  public String host() {
    return door.host();
  }

  @Override
  public String folder() {
    return logDir;
  }
}
