package io.gofka.streams.status;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDescription;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.common.ErrorCode;
import io.gofka.streams.topology.InternalTopics;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** Finds applications in a cluster, by the requests that any Kafka answers. */
public record Applications(Gofka kafka) {
  /** What {@code APP.streams} has; empty when there is no such topic, or it has something else. */
  public Uni<Optional<Application>> read(String name) {
    Topic<byte[], byte[]> topic =
        Topic.of(InternalTopics.streams(name), Codec.bytes(), Codec.bytes());
    Uni<Application> read =
        kafka
            .read(topic, 0, Position.earliest(), Position.latest())
            .collect()
            .in(
                () -> new StatusReader(name),
                (reader, record) -> reader.add(record.key(), record.value()))
            .map(StatusReader::application);
    return ifThere(kafka.admin().topic(topic.name()).chain(() -> read))
        .map(found -> found.filter(app -> app.identity().isPresent()));
  }

  /** Its group; empty when there is none. */
  Uni<Optional<GroupDescription>> group(String name) {
    return ifThere(kafka.admin().group(name));
  }

  /** Empty when the topic or the group that is asked about doesn't exist. */
  static <T> Uni<Optional<T>> ifThere(Uni<T> question) {
    return question
        .map(Optional::of)
        .onFailure(Applications::isMissing)
        .recoverWithItem(Optional.empty());
  }

  private static boolean isMissing(Throwable failure) {
    return failure instanceof GofkaException.Refused refused
        && refused
            .code()
            .filter(
                code ->
                    code.equals(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString())
                        || code.equals(ErrorCode.GROUP_ID_NOT_FOUND.toString()))
            .isPresent();
  }
}
