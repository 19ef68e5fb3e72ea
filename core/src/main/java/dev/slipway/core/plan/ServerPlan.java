package dev.slipway.core.plan;

/**
 * The plan of one ZooKeeper server.
 *
 * @param id the {@code myid}; by default, 1 for the first server
 * @param name the name of the pod or folder
 * @param client the address for clients
 * @param peer the address for followers while this server is the leader
 * @param election the address for leader elections
 * @param dataDir the data folder, which also contains the file {@code myid}
 * @param config the {@code zoo.cfg}
 */
public record ServerPlan(
    int id,
    String name,
    Endpoint client,
    Endpoint peer,
    Endpoint election,
    String dataDir,
    ConfigFile config)
    implements NodePlan {
  @Override
  public String host() {
    return client.host();
  }

  @Override
  public String folder() {
    return dataDir;
  }
}
