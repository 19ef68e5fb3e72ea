/**
 * The warm server: a JVM without a parent, which hosts the clusters of all test runs of a user.
 * Each connection to its socket has at most one cluster, which ends with the connection.
 *
 * <p>A connection accepts the commands of {@link dev.slipway.node} for the nodes of its cluster,
 * and these:
 *
 * <table>
 * <caption>Lines from a run</caption>
 * <tr><td>{@code enter <request> <key> <idle timeout> <name>}</td><td>keeps the server running; returns its folder, and the ports of the address. Equal clusters have equal keys. Only a reused cluster has a name here</td></tr>
 * <tr><td>{@code take <request>}</td><td>returns the folder, the ports and the summary of a new cluster that runs; nothing if the run has to start one</td></tr>
 * <tr><td>{@code hold <request> <folder> <ports>}</td><td>makes the ports the address of a reused cluster, before its first node starts</td></tr>
 * <tr><td>{@code admit <request> <bytes of heap>}</td><td>returns whether the server has the memory for the cluster</td></tr>
 * <tr><td>{@code open <request> <log> <lock> <owned file>...}</td><td>adds a cluster whose log and lock are in its folder. The files are deleted at the end of the connection</td></tr>
 * <tr><td>{@code remember <request> <ports> <summary>...}</td><td>keeps the files and requests of the start as the recipe for the key</td></tr>
 * <tr><td>{@code forget <request>}</td><td>gives up the address of a reused cluster</td></tr>
 * <tr><td>{@code leave <request>}</td><td>has the effect of the end of the connection, and responds when the address is free</td></tr>
 * <tr><td>{@code report <request>}</td><td>returns the process id and the memory in bytes; then name, start, users and folder of the server and of each reused cluster</td></tr>
 * <tr><td>{@code end <request>}</td><td>ends the server at once, without a response</td></tr>
 * </table>
 */
@NullMarked
package dev.slipway.node.internal.warm;

import org.jspecify.annotations.NullMarked;
