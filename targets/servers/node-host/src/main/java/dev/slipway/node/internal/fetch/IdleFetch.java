package dev.slipway.node.internal.fetch;

import java.nio.channels.SelectableChannel;
import org.apache.kafka.server.util.timer.TimerTask;

/**
 * A consumer's fetch request that waits for the first record.
 *
 * @param connection the socket of the request, which the broker doesn't read until it has responded
 * @param hasBytesBuffered whether TLS has already read bytes of the next request from the socket
 * @param expiration the task that sends the response at the end of the wait; Kafka cancels it if it
 *     responds earlier
 */
record IdleFetch(
    SelectableChannel connection,
    int correlationId,
    boolean hasBytesBuffered,
    TimerTask expiration) {}
