package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;

import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.streams.StreamsHeartbeat.EndpointPartitions;
import io.gofka.coordinator.group.streams.StreamsProfile.Endpoint;
import io.gofka.coordinator.group.streams.topology.Status;
import io.gofka.coordinator.group.streams.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member that behaves like a thread of Kafka Streams: it reports its tasks when they have
 * changed, and after a failure. Its id is its process id, a dash and a number.
 */
final class StreamThread {
  static final int REBALANCE_TIMEOUT_MS = 30_000;

  final String id;
  private final CoordinatorDriver driver;
  private final Topology topology;
  private Optional<Set<Task>> reported = Optional.empty();
  private Set<Task> told = Set.of();
  private int endpointEpoch;

  int epoch;
  Set<Task> owned = Set.of();
  Optional<Endpoint> endpoint = Optional.empty();
  List<EndpointPartitions> endpoints = List.of();
  boolean shutdown;
  Optional<String> instanceId = Optional.empty();
  TaskOffsets offsets = TaskOffsets.NONE;

  StreamThread(CoordinatorDriver driver, String id, Topology topology) {
    this.driver = driver;
    this.id = id;
    this.topology = topology;
  }

  String process() {
    return id.substring(0, id.indexOf('-'));
  }

  /**
   * A heartbeat whose answer won't arrive. The member opens its new tasks first: in the protocol, a
   * report without a task means that the member won't open it.
   */
  void sendInVain() {
    owned =
        Stream.concat(
                owned.stream().filter(task -> !told.contains(task.inOtherRole())), told.stream())
            .collect(Collectors.toSet());
    send();
    onFailure();
  }

  /** Sends a heartbeat, and returns the id of the request. */
  long send() {
    boolean joins = epoch == 0;
    Optional<Set<Task>> report =
        Optional.of(owned).filter(now -> joins || !reported.equals(Optional.of(now)));
    reported = Optional.of(owned);
    var heartbeat =
        new StreamsHeartbeat(
            GROUP,
            new MemberHeartbeat<>(id, epoch, instanceId, report),
            new Profile.Client(instanceId, Optional.empty(), "client", "/127.0.0.1"),
            joins ? OptionalInt.of(REBALANCE_TIMEOUT_MS) : OptionalInt.empty(),
            Optional.of(topology).filter(any -> joins),
            Optional.of(process()).filter(any -> joins),
            endpoint.filter(any -> joins),
            Optional.empty(),
            offsets,
            shutdown,
            endpointEpoch);
    return driver.request(
        (groups, step, request) -> groups.streams().heartbeat(step, request, heartbeat));
  }

  /** A heartbeat and its answer. The member doesn't open or close tasks yet. */
  StreamsHeartbeat.Result beat() {
    var result = driver.answer(send(), StreamsHeartbeat.Result.class);
    epoch = result.memberEpoch();
    told = result.tasks().orElse(told);
    endpointEpoch = result.endpointEpoch();
    endpoints = result.endpoints().orElse(endpoints);
    return result;
  }

  /** Opens and closes tasks as it was told. */
  void obey() {
    owned = told;
  }

  void beatAndObey() {
    beat();
    obey();
  }

  List<Status.Code> statuses() {
    return beat().statuses().stream().map(Status::code).toList();
  }

  void onFailure() {
    reported = Optional.empty();
  }

  /** Closes all tasks; the next heartbeat joins. */
  void reset() {
    epoch = 0;
    owned = Set.of();
    told = Set.of();
  }

  void leave() {
    reset();
    epoch = instanceId.isPresent() ? -2 : -1;
    beat();
  }
}
