/**
 * The program of a child JVM, which hosts any number of <i>nodes</i> (ZooKeeper servers and Kafka
 * brokers). It reads commands from its standard input and writes responses and events to its
 * standard output, one line each. The end of the standard input means that the parent has ended;
 * the child then ends too.
 *
 * <p>Lines can also be passed as arguments of the program, and are handled first. The fields of a
 * line are separated by tabs and escaped ({@link dev.slipway.node.internal.line.Line}).
 *
 * <table>
 * <caption>Lines from the parent</caption>
 * <tr><td>{@code own <path>}</td><td>deletes this file or folder when the parent has ended</td></tr>
 * <tr><td>{@code own-empty <folder>}</td><td>deletes this folder when the parent has ended, if it is empty</td></tr>
 * <tr><td>{@code start <request> zookeeper|kafka|kraft <id> <config file> <log file>}</td><td></td></tr>
 * <tr><td>{@code stop <request> <id>}</td><td>stops the node gracefully, within a time limit</td></tr>
 * <tr><td>{@code settle <request> <id>}</td><td>brings the node's data into the state that a stop leaves; the parent kills the process next</td></tr>
 * <tr><td>{@code await-brokers <request> <bootstrap> <count> <timeout in ms>}</td><td></td></tr>
 * <tr><td>{@code create-topics <request> <bootstrap> <file> <timeout in ms>}</td><td></td></tr>
 * <tr><td>{@code ensure-topics <request> <bootstrap> <timeout in ms> <file> <topic with replicas>...}</td><td>also changes existing topics</td></tr>
 * <tr><td>{@code delete-topic-settings <request> <bootstrap> <timeout in ms> <topic> <setting>...}</td><td></td></tr>
 * <tr><td>{@code await-metadata <request> <brokers> <timeout in ms> <topic>...}</td><td></td></tr>
 * <tr><td>{@code tell-brokers <request> <bootstrap> <timeout in ms> <setting> <value>}</td><td></td></tr>
 * <tr><td>{@code upgrade-features <request> <bootstrap> <timeout in ms>}</td><td>upgrades the features to the levels of a new cluster</td></tr>
 * <tr><td>{@code list-replicas <request> <bootstrap> <timeout in ms>}</td><td>returns the partitions, with the brokers of their replicas</td></tr>
 * <tr><td>{@code place-replicas <request> <bootstrap> <timeout in ms> <topic> <partition> <brokers>...}</td><td></td></tr>
 * <tr><td>{@code prefetch-ids <request>}</td><td>makes the brokers fetch their first producer ids</td></tr>
 * <tr><td>{@code reset <request>}</td><td>ends all nodes of its channel; fails if no other cluster should follow</td></tr>
 * <tr><td>{@code in <channel> <line>}</td><td>a request for one of several clusters; its responses and events have the same prefix</td></tr>
 * <tr><td>{@code halt}</td><td>ends the child at once</td></tr>
 * </table>
 *
 * <table>
 * <caption>Lines to the parent</caption>
 * <tr><td>{@code hello <pid>}</td><td>the child accepts commands</td></tr>
 * <tr><td>{@code done <request>}</td><td>the request has succeeded; its result follows</td></tr>
 * <tr><td>{@code error <request> <reason>}</td><td>the request has failed</td></tr>
 * <tr><td>{@code failed <id> <reason> <out of memory>}</td><td>a started node has ended
 *     unexpectedly; the last field is {@code true} or {@code false}</td></tr>
 * </table>
 *
 * <p>The {@linkplain dev.slipway.node.internal.warm warm server} accepts these requests from its
 * socket.
 */
@NullMarked
package dev.slipway.node;

import org.jspecify.annotations.NullMarked;
