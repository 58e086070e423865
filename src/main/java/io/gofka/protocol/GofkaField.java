package io.gofka.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A meaning of the tagged field 10,000, which only Gofka has. The field holds text in UTF-8, and
 * its place in a message decides what it means. Other brokers ignore it (KIP-482).
 *
 * @param <T> what the text stands for
 */
public final class GofkaField<T> {
  /** The meanings for which only the presence of the field counts. */
  public enum Flag {
    /** In a DescribeGroups request for one group: asks for {@link #GROUP_HISTORY}. */
    ASKS_GROUP_HISTORY,
    /** In a DescribeProducers request: asks for {@link #IS_MIRRORED}. */
    ASKS_IF_MIRRORED,
    /** In a topic of its response: the topic is read-only, because it is mirrored. */
    IS_MIRRORED,
    /** In UnregisterBroker and RemoveRaftVoter: the controller must refuse an unsafe removal. */
    ONLY_IF_SAFE,
    /** In the response to such an UnregisterBroker: the broker leaves with a cordon. */
    IS_CORDONED,
    /**
     * In a DescribeShareGroupOffsets request for one group: asks any broker for {@link
     * #STOPPED_PARTITIONS} in place of the offsets.
     */
    ASKS_STOPPED_PARTITIONS,
    /**
     * In a ShareGroupHeartbeat: the group starts at the first record of a topic that it hasn't
     * read, unless it has a {@code share.auto.offset.reset} of its own.
     */
    STARTS_AT_EARLIEST;

    public List<RawTaggedField> fields() {
      return withText("");
    }

    public boolean isIn(List<RawTaggedField> fields) {
      return textIn(fields).isPresent();
    }
  }

  /** When a broker tells the URL of its schema registry. */
  public enum RegistryQuery {
    ALWAYS,
    /** Not while the registry has never had a schema. */
    IF_USED
  }

  /** What goes besides the user's passwords, delegation tokens and connections. */
  public enum UserRemoval {
    LEAVE_GROUPS,
    KEEP_GROUPS
  }

  /** The first version of DescribeGroups with tagged fields. */
  public static final short FIRST_DESCRIBE_GROUPS = 5;

  /** In a group of a DescribeGroups response: its last rebalances, as a JSON object. */
  public static final GofkaField<String> GROUP_HISTORY = ofText();

  /** In a DescribeCluster request: asks for {@link #REGISTRY_URL}. */
  public static final GofkaField<RegistryQuery> REGISTRY_QUERY =
      either(RegistryQuery.ALWAYS, RegistryQuery.IF_USED, "if-used");

  /** In its response: the URL of the broker's schema registry. */
  public static final GofkaField<String> REGISTRY_URL = ofText();

  /** In a partition of a mirror's OffsetCommit: the fingerprint of the offset that it replaces. */
  public static final GofkaField<String> REPLACED_OFFSET = ofText();

  /** In a deletion of AlterUserScramCredentials: asks to remove the whole user. */
  public static final GofkaField<UserRemoval> USER_REMOVAL =
      either(UserRemoval.LEAVE_GROUPS, UserRemoval.KEEP_GROUPS, "keep-groups");

  /** In that user's result: false if the user's connections and memberships remain. */
  public static final GofkaField<Boolean> IS_REMOVAL_COMPLETE = either(true, false, "incomplete");

  /** In a DescribeShareGroupOffsets response: the stopped partitions that the broker leads. */
  public static final GofkaField<List<StoppedPartition>> STOPPED_PARTITIONS =
      new GofkaField<>(StoppedPartition::text, StoppedPartition::parse);

  /** In a log directory of a DescribeNodes response, unless there is no trouble. */
  public static final GofkaField<SyncTrouble> SYNC_TROUBLE =
      new GofkaField<>(SyncTrouble::text, SyncTrouble::parse);

  /** Far above Kafka's tags, which are assigned consecutively. */
  private static final int TAG = 10_000;

  private final Function<T, String> encode;
  private final Function<String, T> decode;

  private GofkaField(Function<T, String> encode, Function<String, T> decode) {
    this.encode = encode;
    this.decode = decode;
  }

  private static GofkaField<String> ofText() {
    return new GofkaField<>(Function.identity(), Function.identity());
  }

  /** The usual value is sent as empty text, and read from any text but the word. */
  private static <T> GofkaField<T> either(T usual, T other, String word) {
    return new GofkaField<>(
        value -> value.equals(other) ? word : "", text -> text.equals(word) ? other : usual);
  }

  public List<RawTaggedField> of(T value) {
    return withText(encode.apply(value));
  }

  /** Empty when there is no such field. */
  public Optional<T> in(List<RawTaggedField> fields) {
    return textIn(fields).map(decode);
  }

  private static List<RawTaggedField> withText(String text) {
    return List.of(new RawTaggedField(TAG, Unpooled.wrappedBuffer(text.getBytes(UTF_8))));
  }

  private static Optional<String> textIn(List<RawTaggedField> fields) {
    return fields.stream()
        .filter(field -> field.tag() == TAG)
        .findFirst()
        .map(field -> field.data().toString(UTF_8));
  }
}
