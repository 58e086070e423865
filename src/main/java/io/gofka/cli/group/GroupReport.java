package io.gofka.cli.group;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.TextTable;
import io.gofka.client.GroupDetails;
import io.gofka.client.GroupDetails.Member;
import io.gofka.client.GroupLag;
import io.gofka.client.GroupLag.PartitionLag;
import io.gofka.client.TopicPartition;
import io.gofka.client.admin.HoldingTransaction;
import io.gofka.client.admin.MeasuredLag;
import io.gofka.client.admin.MeasuredLag.HeldBack;
import io.gofka.common.Counts;
import io.gofka.common.Words;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Shows groups: a list of them, or one with its members and its lag.
 *
 * @param history as the coordinator sends it; empty if it doesn't, or wasn't asked
 * @param queue only for a share group that is shown in detail
 */
record GroupReport(
    GroupDetails group,
    MeasuredLag measured,
    Optional<JsonObject> history,
    Optional<QueueReport> queue) {
  private static final String NONE = "-";
  private static final String UNKNOWN = "?";
  private static final String HELD = "HELD";
  private static final String NOT_READY = "NotReady";

  GroupReport(GroupDetails group, MeasuredLag measured, Optional<JsonObject> history) {
    this(group, measured, history, Optional.empty());
  }

  static void printList(List<GroupDetails> groups, PrintWriter out) {
    TextTable table = new TextTable("GROUP", "STATE", "MEMBERS", "TYPE").numbers("MEMBERS");
    groups.forEach(group -> table.add(group.name(), state(group), members(group), type(group)));
    table.print(out);
    printSwitchedOff(groups, out);
    printNotReady(groups, out);
  }

  static void printListWithLag(List<GroupReport> groups, PrintWriter out) {
    boolean isAnyHeld = groups.stream().anyMatch(report -> report.heldBack() > 0);
    TextTable table =
        new TextTable(
                withHeld(isAnyHeld, HELD, "GROUP", "STATE", "MEMBERS", "BEHIND", "AGE", "TYPE"))
            .numbers("MEMBERS", "BEHIND", "AGE", HELD);
    for (GroupReport report : groups) {
      table.add(
          (Object[])
              withHeld(
                  isAnyHeld,
                  Counts.text(report.heldBack()),
                  report.group.name(),
                  state(report.group),
                  members(report.group),
                  report.knowsOffsets() ? number(report.records()) : NONE,
                  age(report.records(), report.time()),
                  type(report.group)));
    }
    table.print(out);
    printSwitchedOff(groups.stream().map(GroupReport::group).toList(), out);
    printNotReady(groups.stream().map(GroupReport::group).toList(), out);
    printWithoutAge(groups, out);
    printWaiting(groups, out);
  }

  /**
   * The column {@link #HELD} comes last, and only if it has a figure: the others keep their place.
   */
  private static String[] withHeld(boolean isShown, String held, String... cells) {
    return isShown
        ? Stream.concat(Stream.of(cells), Stream.of(held)).toArray(String[]::new)
        : cells;
  }

  private static void printWaiting(List<GroupReport> groups, PrintWriter out) {
    List<HeldBack> waiting =
        groups.stream()
            .flatMap(report -> report.measured.heldBack().values().stream())
            .filter(held -> !held.isPassed())
            .toList();
    if (!waiting.isEmpty()) {
      out.println(
          "Consumers with read_committed get the offsets under %s only after the end of %s; see 'gofka transactions'."
              .formatted(
                  HELD,
                  HoldingTransaction.inWords(
                      waiting.stream().flatMap(held -> held.transaction().stream()).toList())));
    }
  }

  /** The offsets behind open transactions. With {@link #records}, the lag of Kafka's tools. */
  private long heldBack() {
    return measured.heldBack().values().stream().mapToLong(HeldBack::offsets).sum();
  }

  private Optional<Long> heldBack(Row row) {
    HeldBack held = measured.heldBack().get(row.partition());
    return row.records().map(known -> held == null ? 0 : held.offsets());
  }

  private static void printNotReady(List<GroupDetails> groups, PrintWriter out) {
    if (groups.stream().anyMatch(group -> group.state().equals(NOT_READY))) {
      out.println(
          "A group is not ready while its topics are missing or don't fit; 'gofka groups GROUP' names missing topics.");
    }
  }

  private GroupLag lag() {
    return measured.lag();
  }

  /** Empty if the lag of a partition is unknown. */
  private Optional<Long> records() {
    return Optional.of(lag().records()).filter(any -> measured.unmeasured().isEmpty());
  }

  /** Empty if the age in a partition is unknown. */
  private Optional<Duration> time() {
    return records().map(any -> lag().time()).filter(any -> measured.withoutAge().isEmpty());
  }

  /**
   * One partition; what is unknown is empty.
   *
   * @param records that the group is behind
   */
  private record Row(
      TopicPartition partition,
      long committedOffset,
      Optional<Long> records,
      Optional<Duration> time) {}

  private Optional<Duration> time(PartitionLag partition) {
    return Optional.of(partition.time())
        .filter(any -> !measured.withoutAge().contains(partition.partition()));
  }

  private static void printWithoutAge(List<GroupReport> groups, PrintWriter out) {
    groups.stream()
        .flatMap(report -> report.measured.withoutAge().stream())
        .map(TopicPartition::topic)
        .distinct()
        .sorted()
        .forEach(
            topic ->
                out.println(
                    ("Warning: records of '%s' can't be read, so their age is unknown."
                            + " The leader's log says why; for a tiered topic, so does 'gofka tiered'.")
                        .formatted(topic)));
  }

  private static String members(GroupDetails group) {
    return group.switchedOff() ? NONE : Counts.text(group.members().size());
  }

  private boolean knowsOffsets() {
    return !group.switchedOff() || group.type() != GroupDetails.Type.SHARE;
  }

  private static void printSwitchedOff(List<GroupDetails> groups, PrintWriter out) {
    groups.stream()
        .filter(GroupDetails::switchedOff)
        .map(GroupReport::type)
        .distinct()
        .forEach(
            type -> out.println("Warning: " + type + " groups are switched off in this cluster."));
  }

  private static String number(Optional<Long> records) {
    return records.map(Counts::text).orElse(UNKNOWN);
  }

  private static String age(Optional<Long> records, Optional<Duration> time) {
    return records.equals(Optional.of(0L)) ? NONE : time.map(Ages::text).orElse(UNKNOWN);
  }

  void print(PrintWriter out) {
    out.println(
        "%s: %s, %s, %s"
            .formatted(
                group.name(),
                state(group),
                group.switchedOff()
                    ? "members unknown"
                    : Counts.of(group.members().size(), "member"),
                progress()));
    out.println(facts());
    printSwitchedOff(List.of(group), out);
    printWithoutAge(List.of(this), out);
    history.flatMap(HistoryReport::unowned).ifPresent(out::println);
    List<String> ofQueue = queue.map(QueueReport::lines).orElse(List.of());
    if (!ofQueue.isEmpty()) {
      out.println();
      ofQueue.forEach(out::println);
    }
    if (!measured.committedOffsets().isEmpty()) {
      out.println();
      printLag(out);
      printWaiting(List.of(this), out);
    }
    if (!group.members().isEmpty()) {
      out.println();
      new MemberReport(group).print(out);
    }
  }

  private String progress() {
    if (!knowsOffsets()) {
      return "offsets unknown";
    }
    if (records().isEmpty()) {
      return lag().records() == 0
          ? "lag unknown"
          : "at least " + Counts.of(lag().records(), "offset") + " behind";
    }
    String behindTransaction = " behind an open transaction";
    if (lag().records() > 0) {
      String age = time().map(Ages::text).orElse("age unknown");
      return Counts.of(lag().records(), "offset")
          + " behind, "
          + age
          + (heldBack() == 0
              ? ""
              : ", and " + Counts.text(heldBack()) + " more" + behindTransaction);
    }
    if (heldBack() > 0) {
      return Counts.of(heldBack(), "offset") + behindTransaction;
    }
    // The lag covers only partitions with an offset, which one without an owner may never have got.
    int unowned =
        history.map(known -> known.getJsonObject("unowned").getInteger("count", 0)).orElse(0);
    return unowned == 0
        ? "nothing left to read"
        : Counts.of(unowned, group.type() == GroupDetails.Type.STREAMS ? "task" : "partition")
            + " without an owner";
  }

  private String facts() {
    List<String> facts = new ArrayList<>(List.of(type(group) + " group", group.state()));
    group.epoch().ifPresent(epoch -> facts.add("epoch " + epoch));
    if (!group.assignmentEpoch().equals(group.epoch())) {
      group.assignmentEpoch().ifPresent(epoch -> facts.add("assignment of epoch " + epoch));
    }
    group.assignor().ifPresent(assignor -> facts.add("assignor " + assignor));
    return String.join(", ", facts);
  }

  private void printLag(PrintWriter out) {
    String offset = group.type() == GroupDetails.Type.SHARE ? "START" : "COMMITTED";
    boolean isAnyHeld = heldBack() > 0;
    TextTable table =
        new TextTable(
                withHeld(isAnyHeld, HELD, "TOPIC", "PARTITION", offset, "BEHIND", "AGE", "MEMBER"))
            .numbers("PARTITION", offset, "BEHIND", "AGE", HELD);
    Map<TopicPartition, List<String>> owners = owners();
    for (Row partition : rows()) {
      List<String> ids = owners.getOrDefault(partition.partition(), List.of(NONE));
      table.add(
          (Object[])
              withHeld(
                  isAnyHeld,
                  number(heldBack(partition)),
                  partition.partition().topic(),
                  String.valueOf(partition.partition().partition()),
                  Counts.text(partition.committedOffset()),
                  number(partition.records()),
                  age(partition.records(), partition.time()),
                  Words.plainList(ids, 1)));
    }
    table.print(out);
  }

  private List<Row> rows() {
    Map<TopicPartition, PartitionLag> known = new HashMap<>();
    lag().partitions().forEach(each -> known.put(each.partition(), each));
    List<Row> rows = new ArrayList<>();
    measured
        .committedOffsets()
        .forEach(
            (partition, offset) -> {
              Optional<PartitionLag> lag = Optional.ofNullable(known.get(partition));
              rows.add(
                  new Row(
                      partition, offset, lag.map(PartitionLag::records), lag.flatMap(this::time)));
            });
    return rows;
  }

  /** Member ids; a partition of a share group can have several. */
  private Map<TopicPartition, List<String>> owners() {
    Map<TopicPartition, List<String>> owners = new HashMap<>();
    for (Member member : group.members()) {
      for (TopicPartition partition : member.assignment().partitions()) {
        owners.computeIfAbsent(partition, first -> new ArrayList<>(1)).add(member.id());
      }
    }
    return owners;
  }

  private static String state(GroupDetails group) {
    return group.state().equals(NOT_READY)
        ? "not ready"
        : group.description().state().name().toLowerCase(Locale.ROOT);
  }

  static String type(GroupDetails group) {
    return group.type().name().toLowerCase(Locale.ROOT);
  }

  JsonObject jsonDetailed() {
    JsonArray partitions = new JsonArray();
    Map<TopicPartition, List<String>> owners = owners();
    for (Row partition : rows()) {
      List<String> ids = owners.getOrDefault(partition.partition(), List.of());
      partitions.add(
          new JsonObject()
              .put("topic", partition.partition().topic())
              .put("partition", partition.partition().partition())
              .put("committedOffset", partition.committedOffset())
              .put("lagRecords", partition.records().orElse(null))
              .put("lagMs", partition.time().map(Duration::toMillis).orElse(null))
              .put("heldBackRecords", heldBack(partition).orElse(null))
              .put("transactionalId", transactionalId(partition).orElse(null))
              .put("member", ids.isEmpty() ? null : ids.get(0)));
    }
    JsonObject json =
        json(group, true)
            .put("lagRecords", records().orElse(null))
            .put("lagMs", time().map(Duration::toMillis).orElse(null))
            .put("heldBackRecords", records().map(known -> heldBack()).orElse(null))
            .put("partitions", partitions);
    queue.ifPresent(known -> json.put("queue", known.json()));
    history.ifPresent(known -> json.put("unowned", known.getJsonObject("unowned")));
    return json;
  }

  private Optional<String> transactionalId(Row row) {
    return Optional.ofNullable(measured.heldBack().get(row.partition()))
        .flatMap(HeldBack::transaction)
        .flatMap(HoldingTransaction::transactionalId);
  }

  static JsonObject json(GroupDetails group, boolean detailed) {
    JsonObject json =
        new JsonObject()
            .put("group", group.name())
            .put("type", type(group))
            .put("state", state(group))
            .put("coordinatorState", group.state());
    if (group.switchedOff()) {
      json.put("switchedOff", true);
    }
    group.epoch().ifPresent(epoch -> json.put("epoch", epoch));
    group.assignmentEpoch().ifPresent(epoch -> json.put("assignmentEpoch", epoch));
    group.assignor().ifPresent(assignor -> json.put("assignor", assignor));
    return json.put("members", new MemberReport(group).json(detailed));
  }
}
