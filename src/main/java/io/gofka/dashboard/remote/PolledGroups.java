package io.gofka.dashboard.remote;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.CoordinatorReader;
import io.gofka.client.connection.Call;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.ApiVersionsRequest;
import io.gofka.protocol.message.ApiVersionsResponse;
import io.gofka.protocol.message.ListGroupsRequest;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The groups that one broker coordinates. Each second, the groups that waited longest are read. */
final class PolledGroups {
  /** Of all brokers together. */
  private static final int GROUPS_PER_SECOND = 500;

  /** The same before Kafka 3.0, where the offsets of each group need a request. */
  private static final int SINGLE_GROUPS_PER_SECOND = 50;

  private static final int FIRST_FETCH_OF_SEVERAL_GROUPS = 8;
  private static final int LAST_API_VERSIONS_WITHOUT_FIELDS = 2;
  private static final int LIST_MS_PER_GROUP = 3;
  private static final String SOME_MISSING = "Some groups are missing.";
  private static final Optional<Gap> UNREAD = Gaps.partial("Some groups are still being read.");
  private static final Optional<Gap> HIDDEN_TOPIC =
      Gaps.partial("Groups are missing that read topics which this user may not describe.");

  private static final long OLD_MS = 30_000;
  private static final Optional<Gap> OLD =
      Gaps.partial(
          "The figures of some groups are more than "
              + OLD_MS / 1_000
              + " s old. Open a group to read it now.");

  private static final class Entry {
    private ListedGroup listed;
    private ReportedGroup report = ReportedGroup.UNKNOWN;
    private Optional<Gap> gap = UNREAD;
    private long dueMs = Long.MIN_VALUE;
  }

  private final Source source;
  private final int brokerId;
  private final Cluster cluster;
  private final Poll listing;
  private final Poll reading;
  private Map<String, Entry> entries = new HashMap<>();
  private Map<String, ReportedGroup> section = Map.of();
  private Optional<Gap> missing = Optional.empty();

  /** 0 until the broker has told its versions. */
  private int perSecond;

  PolledGroups(Source source, int brokerId, Cluster cluster) {
    this.source = source;
    this.brokerId = brokerId;
    this.cluster = cluster;
    String consequence = "The groups on broker " + brokerId + " are unknown.";
    this.listing = new Poll(source.clock(), consequence);
    this.reading = new Poll(source.clock(), consequence);
  }

  void hurry() {
    listing.hurry();
    reading.hurry();
  }

  /**
   * @param open the groups whose pages are open; they are read first, and with their members
   */
  Future<Void> poll(Set<String> open, int brokers) {
    long pauseMs = Math.max(Poll.QUICK_MS, (long) entries.size() * LIST_MS_PER_GROUP);
    return listing
        .every(pauseMs, this::list)
        .compose(
            done ->
                listing.gap().isPresent()
                    ? Future.succeededFuture()
                    : reading.every(1_000, () -> read(due(open, brokers), open)));
  }

  private Future<Void> list() {
    return learnPace()
        .compose(known -> source.send(brokerId, new ListGroupsRequest()))
        .map(this::onList);
  }

  private Future<?> learnPace() {
    if (perSecond > 0) {
      return Future.succeededFuture();
    }
    var call = Call.of(new ApiVersionsRequest()).upTo(LAST_API_VERSIONS_WITHOUT_FIELDS);
    return source
        .ask(tools -> tools.askBroker(brokerId, call))
        .map(offer -> perSecond = pace(offer));
  }

  private static int pace(ApiVersionsResponse offer) {
    return offer.apiKeys().stream()
            .anyMatch(
                api ->
                    api.apiKey() == ApiKey.OFFSET_FETCH.id()
                        && api.maxVersion() >= FIRST_FETCH_OF_SEVERAL_GROUPS)
        ? GROUPS_PER_SECOND
        : SINGLE_GROUPS_PER_SECOND;
  }

  private Void onList(ListGroupsResponse answer) {
    AdminCalls.check(answer.errorCode(), "the groups can't be listed", null);
    Map<String, Entry> next = new HashMap<>();
    for (ListedGroup listed : answer.groups()) {
      Entry entry = entries.getOrDefault(listed.groupId(), new Entry());
      entry.listed = listed;
      next.put(listed.groupId(), entry);
    }
    entries = next;
    renew();
    return null;
  }

  private List<ListedGroup> due(Set<String> open, int brokers) {
    long nowMs = source.clock().nowMs();
    Predicate<Entry> isOpen = entry -> open.contains(entry.listed.groupId());
    return entries.values().stream()
        .filter(entry -> entry.dueMs <= nowMs || (isOpen.test(entry) && entry.gap.isEmpty()))
        .sorted(
            Comparator.comparing((Entry entry) -> !isOpen.test(entry))
                .thenComparingLong(entry -> entry.dueMs)
                .thenComparing(entry -> entry.listed.groupState().equals("Empty")))
        .limit(Math.max(1, perSecond / brokers) + (long) open.size())
        .map(entry -> entry.listed)
        .toList();
  }

  /** Each type has its own requests, and fails by itself. */
  private Future<Void> read(List<ListedGroup> due, Set<String> open) {
    Future<Void> done = Future.succeededFuture();
    for (List<ListedGroup> ofType :
        due.stream().collect(Collectors.groupingBy(CoordinatorReader::typeOf)).values()) {
      done =
          done.compose(
                  before ->
                      source.read(parts -> new CoordinatorReader(parts).read(brokerId, ofType)))
              .map(portion -> onPortion(ofType, portion, open))
              .otherwise(cause -> onFailure(ofType, cause));
    }
    return done.andThen(read -> renew());
  }

  private Void onPortion(
      List<ListedGroup> asked, CoordinatorReader.Portion portion, Set<String> open) {
    Set<String> deleted =
        asked.stream().map(ListedGroup::groupId).collect(Collectors.toCollection(HashSet::new));
    GroupReports reports = new GroupReports(cluster);
    for (CoordinatorReader.Group group : portion.groups()) {
      String id = group.details().name();
      Entry entry = entries.get(id);
      if (deleted.remove(id) && entry != null) {
        String protocol = entry.listed.protocolType();
        entry.report = reports.of(group, protocol, entry.report, open.contains(id));
        onRead(
            id,
            reports.readsHiddenTopic(group.details(), protocol) ? HIDDEN_TOPIC : Optional.empty());
      }
    }
    portion.refused().forEach((id, cause) -> onRead(id, Optional.of(Gaps.of(SOME_MISSING, cause))));
    deleted.removeAll(portion.refused().keySet());
    deleted.forEach(entries::remove);
    return null;
  }

  private Void onFailure(List<ListedGroup> asked, Throwable cause) {
    Optional<Gap> gap = Optional.of(Gaps.of(SOME_MISSING, cause));
    asked.forEach(group -> onRead(group.groupId(), gap));
    listing.hurry(); // A group may have moved to another coordinator.
    return null;
  }

  private void onRead(String groupId, Optional<Gap> gap) {
    Entry entry = entries.get(groupId);
    if (entry != null) {
      boolean forbidden = gap.filter(it -> it.kind() == Gap.Kind.FORBIDDEN).isPresent();
      entry.gap = gap;
      entry.dueMs = source.clock().nowMs() + (forbidden ? Poll.SLOW_MS : Poll.QUICK_MS);
    }
  }

  private void renew() {
    section = new HashMap<>();
    entries.forEach(
        (id, entry) -> {
          if (entry.gap.isEmpty()) {
            section.put(id, entry.report);
          }
        });
    long nowMs = source.clock().nowMs();
    missing =
        Gaps.ofAll(
            entries.values().stream()
                .map(
                    entry ->
                        entry.gap.isEmpty() && nowMs - entry.dueMs > OLD_MS ? OLD : entry.gap));
  }

  Report addTo(Report report) {
    return listing.gap().or(reading::gap).isPresent()
        ? report
        : report.with(ReportedGroup.SECTION, section);
  }

  Optional<Gap> gap() {
    return listing.gap().or(reading::gap).or(() -> missing);
  }
}
