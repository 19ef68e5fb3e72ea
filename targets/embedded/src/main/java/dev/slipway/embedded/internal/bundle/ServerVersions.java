package dev.slipway.embedded.internal.bundle;

/**
 * The versions of the servers in a server artifact.
 *
 * @param digest the digest of its jars, which is different for each artifact
 * @param zookeeper the version of ZooKeeper; {@code none} if the artifact has none
 */
public record ServerVersions(String digest, String kafka, String zookeeper) {}
