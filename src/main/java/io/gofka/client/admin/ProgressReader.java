package io.gofka.client.admin;

import io.gofka.client.GroupDetails;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Remedy;
import io.gofka.common.ApiException;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the offsets of groups of any type. */
public final class ProgressReader {
  /** One request asks for the offsets of so many groups. */
  private static final int BATCH = 100;

  record Listed(GroupDetails group, GroupProgress progress) {}

  private final GroupReader groups;
  private final CommittedOffsets committed;
  private final ShareOffsets shares;

  ProgressReader(GroupReader groups, CommittedOffsets committed, ShareOffsets shares) {
    this.groups = groups;
    this.committed = committed;
    this.shares = shares;
  }

  /** See {@link CommittedOffsets#withoutTopicIds}. */
  ProgressReader withoutTopicIds() {
    return new ProgressReader(groups, committed.withoutTopicIds(), shares);
  }

  /**
   * Without offsets when there is no such group. Only a group without committed offsets can be a
   * share group.
   *
   * @param stable whether to wait for transactions that are about to commit offsets
   */
  Future<GroupProgress> of(String group, boolean stable) {
    return committed
        .of(group, stable)
        .map(offsets -> new GroupProgress(false, offsets, Map.of()))
        .compose(
            progress ->
                !progress.offsets().isEmpty()
                    ? Future.succeededFuture(progress)
                    : groups
                        .find(group, GroupDetails.Type.SHARE)
                        .compose(
                            found ->
                                found.isPresent()
                                    ? shares.of(group)
                                    : Future.succeededFuture(progress)));
  }

  /** Of the groups with these names, apart from share groups, which commit no offsets. */
  public Future<List<GroupWithOffsets>> committedBy(
      Predicate<String> names,
      boolean stable,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    return all(group -> !isShare(group) && names.test(group.groupId()), stable, onRefused, skips);
  }

  /** The start offsets of the share groups with these names. */
  public Future<List<GroupWithOffsets>> startOffsetsOf(
      Predicate<String> names,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    return all(group -> isShare(group) && names.test(group.groupId()), false, onRefused, skips);
  }

  /** Sets start offsets of a share group without members, and creates the group if it's missing. */
  public Future<Void> setStartOffsets(String group, String topic, Map<Integer, Long> starts) {
    return shares.alter(group, topic, starts);
  }

  private static boolean isShare(ListedGroup group) {
    return group.groupType().equalsIgnoreCase(GroupDetails.Type.SHARE.name());
  }

  private Future<List<GroupWithOffsets>> all(
      Predicate<ListedGroup> wanted,
      boolean stable,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    return groups
        .<Listed>fromAllCoordinators(
            wanted,
            (brokerId, listed) -> readable(brokerId, listed, stable, onRefused),
            onRefused,
            skips)
        .map(
            all ->
                all.stream()
                    .map(
                        it ->
                            new GroupWithOffsets(
                                it.group, it.progress.offsets(), it.progress.metadata()))
                    .toList());
  }

  /** One group's lasting error fails its whole request, so the groups are halved to find it. */
  private Future<List<Listed>> readable(
      int brokerId,
      List<GroupDetails> listed,
      boolean stable,
      BiConsumer<String, ApiException> onRefused) {
    return of(brokerId, listed, stable)
        .recover(
            cause -> {
              if (!(cause instanceof ApiException refusal)
                  || Remedy.of(refusal.errorCode()).isTemporary()) {
                return Future.failedFuture(cause);
              }
              if (listed.size() == 1) {
                onRefused.accept(listed.get(0).name(), refusal);
                return Future.succeededFuture(List.of());
              }
              int half = listed.size() / 2;
              return readable(brokerId, listed.subList(0, half), stable, onRefused)
                  .compose(
                      first ->
                          readable(brokerId, listed.subList(half, listed.size()), stable, onRefused)
                              .map(rest -> Stream.concat(first.stream(), rest.stream()).toList()));
            });
  }

  /** Of groups that this broker coordinates. Asks once. */
  Future<List<Listed>> of(int brokerId, List<GroupDetails> listed) {
    return of(brokerId, listed, false);
  }

  private Future<List<Listed>> of(int brokerId, List<GroupDetails> listed, boolean stable) {
    List<String> committing = new ArrayList<>();
    List<String> sharing = new ArrayList<>();
    for (GroupDetails group : listed) {
      if (group.type() != GroupDetails.Type.SHARE) {
        committing.add(group.name());
      } else if (!group.switchedOff()) {
        sharing.add(group.name());
      }
    }
    Map<String, GroupProgress> found = new HashMap<>();
    GroupProgress none = new GroupProgress(true, Map.of(), Map.of());
    return inBatches(committing, batch -> committed.of(brokerId, batch, stable), found)
        .compose(done -> inBatches(sharing, batch -> shares.of(brokerId, batch), found))
        .map(
            done ->
                listed.stream()
                    .map(group -> new Listed(group, found.getOrDefault(group.name(), none)))
                    .toList());
  }

  /**
   * One batch after the other.
   *
   * @param ask may answer for a part of the batch only; the others are asked for again
   */
  private static Future<Void> inBatches(
      List<String> names,
      Function<List<String>, Future<Map<String, GroupProgress>>> ask,
      Map<String, GroupProgress> found) {
    Future<Void> done = Future.succeededFuture();
    for (int i = 0; i < names.size(); i += BATCH) {
      List<String> batch = names.subList(i, Math.min(names.size(), i + BATCH));
      done = done.compose(before -> askFor(batch, ask, found));
    }
    return done;
  }

  private static Future<Void> askFor(
      List<String> batch,
      Function<List<String>, Future<Map<String, GroupProgress>>> ask,
      Map<String, GroupProgress> found) {
    return ask.apply(batch)
        .compose(
            answers -> {
              found.putAll(answers);
              List<String> left =
                  batch.stream().filter(name -> !answers.containsKey(name)).toList();
              if (left.size() == batch.size()) {
                throw new ClientException(
                    Kind.UNREADABLE, "the node gives no offsets of group " + left.get(0));
              }
              return left.isEmpty() ? Future.succeededFuture() : askFor(left, ask, found);
            });
  }
}
