package io.gofka.client.admin;

import io.gofka.client.GroupDetails;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.Remedy;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupDescribeRequest;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.ListGroupsRequest;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.gofka.protocol.message.ShareGroupDescribeRequest;
import io.gofka.protocol.message.StreamsGroupDescribeRequest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Describes groups. Each type of group has a request of its own for that. */
public final class GroupReader {
  /** So many are described by one request. */
  private static final int BATCH = 500;

  /** A coordinator doesn't tell the type of one group, so they are tried in this order. */
  private static final List<GroupDetails.Type> LIKELY_FIRST =
      List.of(
          GroupDetails.Type.CONSUMER,
          GroupDetails.Type.CLASSIC,
          GroupDetails.Type.SHARE,
          GroupDetails.Type.STREAMS);

  /** A request for groups of one type, and how its response is read. */
  private record Question<R extends ApiMessage>(Call<R> call, Function<R, Stream<Answer>> read) {}

  /**
   * @param details throws the error of this group
   */
  private record Answer(String group, Supplier<Optional<GroupDetails>> details) {}

  private final AdminCalls calls;
  private final GroupCalls groups;

  GroupReader(AdminCalls calls, GroupCalls groups) {
    this.calls = calls;
    this.groups = groups;
  }

  private static Question<?> question(GroupDetails.Type type, List<String> names) {
    return switch (type) {
      case CLASSIC ->
          new Question<>(
              Call.of(new DescribeGroupsRequest().groups(names)),
              response ->
                  response.groups().stream()
                      .map(it -> new Answer(it.groupId(), () -> GroupDescriptions.of(it))));
      case CONSUMER ->
          new Question<>(
              Call.of(new ConsumerGroupDescribeRequest().groupIds(names)),
              response ->
                  response.groups().stream()
                      .map(it -> new Answer(it.groupId(), () -> GroupDescriptions.of(it))));
      case SHARE ->
          new Question<>(
              Call.of(new ShareGroupDescribeRequest().groupIds(names)),
              response ->
                  response.groups().stream()
                      .map(it -> new Answer(it.groupId(), () -> GroupDescriptions.of(it))));
      case STREAMS ->
          new Question<>(
              Call.of(new StreamsGroupDescribeRequest().groupIds(names)),
              response ->
                  response.groups().stream()
                      .map(it -> new Answer(it.groupId(), () -> GroupDescriptions.of(it))));
    };
  }

  // ---- One group

  /** Fails with a {@link io.gofka.client.GofkaException.Refused} when there is no such group. */
  public Future<GroupDetails> group(String name) {
    Set<GroupDetails.Type> unsupported = EnumSet.noneOf(GroupDetails.Type.class);
    return findOfAnyType(name, unsupported)
        .compose(
            found ->
                found.isPresent() || unsupported.isEmpty()
                    ? Future.succeededFuture(found)
                    : findInList(name, unsupported))
        .map(found -> found.orElseThrow(() -> GroupCalls.noGroup(name)));
  }

  /** Empty when there is no such group, or its type is switched off. */
  Future<Optional<GroupDetails>> find(String name) {
    return findOfAnyType(name, EnumSet.noneOf(GroupDetails.Type.class));
  }

  /** Fails with a {@link io.gofka.client.GofkaException.Refused} when the group has members. */
  public Future<Void> requireNoMembers(String name) {
    return find(name)
        .compose(
            found ->
                found.isPresent() && !found.get().members().isEmpty()
                    ? Future.failedFuture(CommittedOffsets.hasMembers(name))
                    : Future.succeededFuture());
  }

  /**
   * @param unsupported gets the types that the coordinator doesn't describe
   */
  private Future<Optional<GroupDetails>> findOfAnyType(
      String name, Set<GroupDetails.Type> unsupported) {
    Future<Optional<GroupDetails>> found = Future.succeededFuture(Optional.empty());
    for (GroupDetails.Type type : LIKELY_FIRST) {
      found =
          found.compose(
              group ->
                  group.isPresent()
                      ? Future.succeededFuture(group)
                      : find(name, type, () -> unsupported.add(type)));
    }
    return found;
  }

  /** Empty when there is no group of this type, also because the broker doesn't have the type. */
  Future<Optional<GroupDetails>> find(String name, GroupDetails.Type type) {
    return find(name, type, () -> {});
  }

  private Future<Optional<GroupDetails>> find(
      String name, GroupDetails.Type type, Runnable ifUnsupported) {
    return ask(name, question(type, List.of(name)))
        .recover(
            cause -> {
              if (type == GroupDetails.Type.CLASSIC || !isUnsupported(cause)) {
                return Future.failedFuture(cause);
              }
              ifUnsupported.run();
              return Future.succeededFuture(Optional.empty());
            });
  }

  /** Old brokers refuse the list to most users; they have only classic groups. */
  private Future<Optional<GroupDetails>> findInList(String name, Set<GroupDetails.Type> types) {
    return groups.ask(
        name,
        listCall(),
        response -> {
          if (response.errorCode() != ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()) {
            AdminCalls.check(response.errorCode(), "the groups can't be listed", null);
          }
          return response.groups().stream()
              .filter(group -> group.groupId().equals(name) && isOfConsumers(group))
              .flatMap(
                  group ->
                      types.stream()
                          .filter(type -> isOf(type, group))
                          .map(type -> GroupDescriptions.of(type, group)))
              .findFirst();
        });
  }

  private static Call<ListGroupsResponse> listCall() {
    return Call.of(new ListGroupsRequest());
  }

  private <R extends ApiMessage> Future<Optional<GroupDetails>> ask(
      String name, Question<R> question) {
    return groups.ask(
        name,
        question.call,
        response -> AdminCalls.single(question.read.apply(response).toList()).details.get());
  }

  private static boolean isUnsupported(Throwable cause) {
    return cause instanceof ApiException refused
        ? refused.errorCode() == ErrorCode.UNSUPPORTED_VERSION
        : cause instanceof ClientException failure && failure.kind() == Kind.UNSUPPORTED;
  }

  // ---- All groups

  /** In the order of their names. */
  Future<List<GroupDetails>> groups() {
    return this.<GroupDetails>fromCoordinators(
            any -> true, (brokerId, found) -> Future.succeededFuture(found))
        .map(found -> found.stream().sorted(Comparator.comparing(GroupDetails::name)).toList());
  }

  /** The same without the groups whose coordinators are missing. */
  public Future<List<GroupDetails>> reachableGroups(Consumer<Fault> skipped) {
    return this.<GroupDetails>fromReachableCoordinators(
            (brokerId, found) -> Future.succeededFuture(found), skipped)
        .map(found -> found.stream().sorted(Comparator.comparing(GroupDetails::name)).toList());
  }

  /** As {@link #fromCoordinators}, and goes on after a {@link Fault}. */
  <T> Future<List<T>> fromReachableCoordinators(
      BiFunction<Integer, List<GroupDetails>, Future<List<T>>> more, Consumer<Fault> skipped) {
    Consumer<Fault> missing = fault -> skipped.accept(fault.causing("groups may be missing"));
    return groups
        .missingCoordinators()
        .onSuccess(fault -> fault.ifPresent(missing))
        .compose(
            known ->
                fromCoordinators(
                    any -> true,
                    more,
                    (brokerId, failure) -> {
                      Fault.of(failure).ifPresent(missing);
                      return Fault.of(failure).isPresent();
                    }));
  }

  /**
   * May lack a group that moves to another coordinator meanwhile.
   *
   * @param wanted tells which of the listed groups are described
   * @param more gets the id of each broker and its groups, and may ask it more about them
   */
  <T> Future<List<T>> fromCoordinators(
      Predicate<ListedGroup> wanted,
      BiFunction<Integer, List<GroupDetails>, Future<List<T>>> more) {
    return fromCoordinators(wanted, more, (brokerId, failure) -> false);
  }

  private <T> Future<List<T>> fromCoordinators(
      Predicate<ListedGroup> wanted,
      BiFunction<Integer, List<GroupDetails>, Future<List<T>>> more,
      BiPredicate<Integer, Throwable> skips) {
    BiConsumer<String, ApiException> onRefused =
        (group, refusal) -> {
          throw refusal;
        };
    return calls.repeat(
        ApiKey.LIST_GROUPS,
        () ->
            fromBrokers(
                id -> coordinatedBy(id, wanted.and(GroupReader::isOfConsumers), onRefused, more),
                skips));
  }

  /**
   * As {@link #fromCoordinators}, and checks that no partition of {@code __consumer_offsets} is
   * left out. The check needs Describe on that topic. Groups of any protocol are included, because
   * they may have offsets.
   *
   * @param onRefused gets the groups that another attempt wouldn't describe either
   * @param skips whether to go on without the groups of a broker that has failed, or of a partition
   *     that {@link CoordinatorCoverage} misses
   */
  <T> Future<List<T>> fromAllCoordinators(
      Predicate<ListedGroup> wanted,
      BiFunction<Integer, List<GroupDetails>, Future<List<T>>> more,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    Function<CoordinatorCoverage, Future<List<T>>> attempt =
        coverage ->
            fromBrokers(
                    id -> coverage.list(id, () -> coordinatedBy(id, wanted, onRefused, more)),
                    skips)
                .map(
                    found -> {
                      coverage.requireAll(skips);
                      return found;
                    });
    return calls.repeat(
        ApiKey.LIST_GROUPS,
        () ->
            groups
                .offsetsPartitions()
                .map(partitions -> new CoordinatorCoverage(calls, partitions))
                .compose(attempt));
  }

  private <T> Future<List<T>> fromBrokers(
      Function<Integer, Future<List<T>>> ask, BiPredicate<Integer, Throwable> skips) {
    Function<Integer, Future<List<T>>> ofBroker =
        id ->
            ask.apply(id)
                .recover(
                    cause ->
                        skips.test(id, cause)
                            ? Future.succeededFuture(List.of())
                            : Future.failedFuture(cause));
    return calls
        .brokers()
        .compose(brokers -> all(brokers.stream().map(it -> ofBroker.apply(it.nodeId())).toList()));
  }

  private static <T> Future<List<T>> all(List<Future<List<T>>> parts) {
    return Future.all(parts)
        .map(
            done -> {
              List<T> all = new ArrayList<>();
              parts.forEach(part -> all.addAll(part.result()));
              return all;
            });
  }

  private <T> Future<List<T>> coordinatedBy(
      int brokerId,
      Predicate<ListedGroup> wanted,
      BiConsumer<String, ApiException> onRefused,
      BiFunction<Integer, List<GroupDetails>, Future<List<T>>> more) {
    return calls
        .send(brokerId, listCall())
        .compose(
            response -> {
              AdminCalls.check(response.errorCode(), "the groups can't be listed", null);
              List<Future<List<GroupDetails>>> parts = new ArrayList<>();
              for (GroupDetails.Type type : GroupDetails.Type.values()) {
                List<ListedGroup> listed =
                    response.groups().stream()
                        .filter(group -> isOf(type, group))
                        .filter(wanted)
                        .toList();
                for (int i = 0; i < listed.size(); i += BATCH) {
                  List<ListedGroup> batch = listed.subList(i, Math.min(listed.size(), i + BATCH));
                  parts.add(describe(brokerId, type, batch, onRefused));
                }
              }
              return all(parts);
            })
        .compose(found -> more.apply(brokerId, found));
  }

  private static boolean isOf(GroupDetails.Type type, ListedGroup group) {
    return group.groupType().equalsIgnoreCase(type.name())
        || (type == GroupDetails.Type.CLASSIC && group.groupType().isEmpty());
  }

  /**
   * False for a classic group with another protocol, such as the workers of Kafka Connect. A group
   * without members may have no protocol type.
   */
  private static boolean isOfConsumers(ListedGroup group) {
    return !isOf(GroupDetails.Type.CLASSIC, group)
        || group.protocolType().isEmpty()
        || group.protocolType().equals("consumer");
  }

  /** Of a type that is switched off, only what the list says is known. */
  Future<List<GroupDetails>> describe(
      int brokerId,
      GroupDetails.Type type,
      List<ListedGroup> listed,
      BiConsumer<String, ApiException> onRefused) {
    return send(brokerId, question(type, listed.stream().map(ListedGroup::groupId).toList()))
        .map(answers -> answers.flatMap(it -> details(it, onRefused).stream()).toList())
        .recover(
            cause ->
                type != GroupDetails.Type.CLASSIC && isUnsupported(cause)
                    ? Future.succeededFuture(
                        listed.stream().map(group -> GroupDescriptions.of(type, group)).toList())
                    : Future.failedFuture(cause));
  }

  private <R extends ApiMessage> Future<Stream<Answer>> send(int brokerId, Question<R> question) {
    return calls.send(brokerId, question.call).map(question.read);
  }

  private static Optional<GroupDetails> details(
      Answer answer, BiConsumer<String, ApiException> onRefused) {
    try {
      return answer.details.get();
    } catch (ApiException refusal) {
      if (isUnsupported(refusal) || Remedy.of(refusal.errorCode()).isTemporary()) {
        throw refusal;
      }
      onRefused.accept(answer.group, refusal);
      return Optional.empty();
    }
  }
}
