package io.gofka.broker.network;

/**
 * How the Kafka listener treats its connections.
 *
 * @param listener its name
 * @param host address to bind
 * @param port 0 for any free one
 * @param maxRequestBytes largest frame ({@code socket.request.max.bytes})
 * @param queuedRequestBytes bound on request bytes in memory, for the node ({@code
 *     queued.max.request.bytes})
 * @param maxIdleMs a connection without any request for so long is closed ({@code
 *     connections.max.idle.ms}); negative: never
 * @param sendBufferBytes of the socket, -1 for the system's ({@code socket.send.buffer.bytes})
 * @param receiveBufferBytes of the socket, -1 for the system's ({@code
 *     socket.receive.buffer.bytes})
 * @param backlog connections waiting to be accepted ({@code socket.listen.backlog.size})
 * @param recordTransfer how fetched records get to its sockets
 */
public record ListenerSettings(
    String listener,
    String host,
    int port,
    int maxRequestBytes,
    long queuedRequestBytes,
    long maxIdleMs,
    int sendBufferBytes,
    int receiveBufferBytes,
    int backlog,
    RecordTransfer recordTransfer) {}
