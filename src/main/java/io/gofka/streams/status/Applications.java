package io.gofka.streams.status;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.common.ErrorCode;
import io.gofka.streams.topology.InternalTopics;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds applications in a cluster, by the requests that any Kafka answers. */
public record Applications(Gofka kafka) {
  /** A name that a program gives to state. A dot could lead to the topics of somebody else. */
  static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_-]+");

  private static final String SUFFIX = InternalTopics.streams("");

  /** All whose {@code APP.streams} this user may read, by name. */
  public Uni<List<Application>> all() {
    return all((name, failure) -> false);
  }

  /**
   * @param skips whether to go on without an application that can't be read
   */
  public Uni<List<Application>> all(BiPredicate<String, Throwable> skips) {
    return kafka
        .admin()
        .topics()
        .onItem()
        .<TopicDescription>disjoint()
        .filter(topic -> topic.name().endsWith(SUFFIX))
        .map(topic -> topic.name().substring(0, topic.name().length() - SUFFIX.length()))
        .onItem()
        .transformToUniAndConcatenate(
            name ->
                read(name)
                    .onFailure(
                        failure ->
                            failure instanceof GofkaException.AccessDenied
                                || skips.test(name, failure))
                    .recoverWithItem(Optional.empty()))
        .collect()
        .with(Collectors.flatMapping(Optional::stream, Collectors.toList()));
  }

  /** What {@code APP.streams} has; empty when there is no such topic, or it has something else. */
  public Uni<Optional<Application>> read(String name) {
    if (!InternalTopics.APPLICATION.matcher(name).matches()) {
      return Uni.createFrom().item(Optional.empty());
    }
    return ifThere(
            Uni.createFrom()
                .item(() -> new StatusReader(name))
                .call(reader -> readInto(reader, 0))
                .map(StatusReader::application))
        .map(found -> found.filter(Application::exists));
  }

  /** Adds the records from an offset on, and tells the offset behind them. */
  public Uni<Long> readInto(StatusReader reader, long offset) {
    return read(reader.topic(), offset, () -> !reader.isOtherTopic(), reader::add);
  }

  /** The same, up to the first transaction that is open. */
  public Uni<Long> readInto(DropReader reader, long offset) {
    return read(reader.topic(), offset, () -> true, reader::add);
  }

  /** What {@code APP.dropcounts} has. Empty while that topic is missing. */
  public Uni<StoredDrops> drops(Application app) {
    if (app.identity().isEmpty()) {
      return Uni.createFrom().item(StoredDrops.NONE);
    }
    return ifThere(
            Uni.createFrom()
                .item(() -> new DropReader(new DropRecords(app.name(), app.identity().get())))
                .call(reader -> readInto(reader, 0))
                .map(DropReader::drops))
        .map(found -> found.orElse(StoredDrops.NONE));
  }

  private Uni<Long> read(
      String name, long offset, BooleanSupplier goesOn, BiConsumer<byte[], byte[]> reader) {
    Topic<byte[], byte[]> topic = Topic.of(name, Codec.bytes(), Codec.bytes());
    Position from = offset == 0 ? Position.earliest() : Position.offset(offset);
    return kafka
        .admin()
        .offsets(topic.name(), Position.latest())
        .map(ends -> ends.get(0))
        .call(
            end ->
                end == offset
                    ? Uni.createFrom().voidItem()
                    : kafka
                        .read(topic, 0, from, Position.offset(end))
                        .select()
                        .first(record -> goesOn.getAsBoolean())
                        .invoke(record -> reader.accept(record.key(), record.value()))
                        .onItem()
                        .ignoreAsUni());
  }

  /** How many members an application's group has. */
  public Uni<Integer> members(String name) {
    return ifThere(kafka.admin().group(name))
        .map(group -> group.map(found -> found.members().size()).orElse(0));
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
