package io.gofka.log.replica;

/**
 * The stream to another broker was opened or closed. When a stream is replaced, both are reported.
 *
 * @param brokerId the broker at the other end
 * @param leading whether the other broker leads the partitions of the stream; otherwise it follows
 *     them
 * @param up whether messages can be sent
 */
public record StreamChanged(int brokerId, boolean leading, boolean up) {}
