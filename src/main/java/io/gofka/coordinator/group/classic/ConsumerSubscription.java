package io.gofka.coordinator.group.classic;

import io.gofka.coordinator.group.message.Bytes;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the subscribed topics from the metadata of members with the protocol type {@code consumer},
 * so that offsets of other topics can be deleted. In each version, the metadata begins with an
 * int16 version and an array of topic names.
 */
final class ConsumerSubscription {
  /** The protocol type of Kafka's own consumers. */
  static final String PROTOCOL_TYPE = "consumer";

  private ConsumerSubscription() {}

  /** The topics; empty when the bytes don't have the format of Kafka's consumers. */
  static Optional<Set<String>> topics(Bytes metadata) {
    ByteBuf in = metadata.toByteBuf();
    if (in.readableBytes() < Short.BYTES + Integer.BYTES || in.readShort() < 0) {
      return Optional.empty();
    }
    int count = in.readInt();
    if (count < 0 || count > in.readableBytes() / Short.BYTES) {
      return Optional.empty();
    }
    Set<String> topics = new HashSet<>();
    for (int i = 0; i < count; i++) {
      if (in.readableBytes() < Short.BYTES) {
        return Optional.empty();
      }
      short length = in.readShort();
      if (length < 0 || length > in.readableBytes()) {
        return Optional.empty();
      }
      topics.add(in.readCharSequence(length, StandardCharsets.UTF_8).toString());
    }
    return Optional.of(topics);
  }
}
