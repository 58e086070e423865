package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.Remedy;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.group.CoordinatorLink;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Asks the coordinators of groups. */
public final class GroupCalls {
  static final String OFFSETS_TOPIC = "__consumer_offsets";

  private final AdminCalls calls;

  public GroupCalls(AdminCalls calls) {
    this.calls = calls;
  }

  /**
   * Asks the coordinator of a group, until the answer has no error that another attempt could cure.
   *
   * @param read takes what is wanted out of the response; throws the error of the response as an
   *     {@link ApiException}
   */
  public <R extends ApiMessage, T> Future<T> ask(String group, Call<R> call, Function<R, T> read) {
    CoordinatorLink coordinator =
        CoordinatorLink.forAdmin(calls.cluster(), Objects.requireNonNull(group, "group"));
    return calls
        .repeat(
            call.key(),
            () ->
                coordinator
                    .send(call)
                    .map(read)
                    .onFailure(
                        cause -> {
                          if (cause instanceof ApiException refused
                              && Remedy.of(call.key(), refused.errorCode())
                                  == Remedy.FIND_COORDINATOR) {
                            coordinator.forget();
                          }
                        })
                    .recover(cause -> explained(group, cause)))
        .eventually(coordinator::close);
  }

  /** A coordinator is also missing for a moment while its topic is created, which is no fault. */
  private <T> Future<T> explained(String group, Throwable cause) {
    if (!calls.cluster().faults().isOn()
        || !(cause instanceof ApiException refused)
        || refused.errorCode() != ErrorCode.COORDINATOR_NOT_AVAILABLE) {
      return Future.failedFuture(cause);
    }
    return offsetsPartitions()
        .compose(
            all -> {
              if (all.isEmpty()) {
                return calls
                    .cluster()
                    .requireController()
                    .compose(passed -> Future.failedFuture(cause));
              }
              PartitionLayout own = all.get(partitionOf(group, all.size()));
              return Future.failedFuture(
                  own.hasLeader() ? cause : Fault.noCoordinator(group, own).failure());
            });
  }

  /** As Kafka's brokers choose it. */
  private static int partitionOf(String group, int partitions) {
    int hash = group.hashCode();
    return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;
  }

  /** The fault of the coordinators that are missing in the lists of the running brokers. */
  Future<Optional<Fault>> missingCoordinators() {
    return offsetsPartitions()
        .map(
            all ->
                Optional.of(all.stream().filter(each -> !each.hasLeader()).toList())
                    .filter(offline -> !offline.isEmpty())
                    .map(Fault::noLeader));
  }

  /**
   * Empty if the topic doesn't exist or the user may not see it. To ask for the topic by its name
   * could leave a refusal in the audit log.
   */
  Future<List<PartitionLayout>> offsetsPartitions() {
    return calls
        .cluster()
        .allTopics()
        .map(
            all ->
                all.containsKey(OFFSETS_TOPIC) ? all.get(OFFSETS_TOPIC).partitions() : List.of());
  }

  static GofkaException noGroup(String name) {
    return new GofkaException.Refused(
        "there is no group " + name, ErrorCode.GROUP_ID_NOT_FOUND.toString());
  }
}
