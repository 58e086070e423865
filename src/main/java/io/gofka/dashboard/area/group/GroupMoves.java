package io.gofka.dashboard.area.group;

import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.TopicPartition;
import io.gofka.client.admin.PartitionReset;
import io.gofka.client.admin.PlannedReset;
import io.gofka.client.admin.ResetTarget;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.group.GroupCommands.Changed;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Meaning;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.LeaderReports.LogState;
import io.gofka.dashboard.report.RecordTime;
import io.gofka.platform.security.Operation;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Moves the positions of groups; says before what that would change. */
final class GroupMoves {
  /** Of one move; each takes some requests to the brokers. */
  private static final int MAX_PLANS = 500;

  private static final int MAX_DRAWN = 6;

  static final String OFFSETS = "The numbers of offsets that the group would read again, and skip.";
  static final String RATES = "Records per second that the group reads, and that are produced.";

  private record Plan(
      @Meaning(OFFSETS) long again,
      @Meaning(OFFSETS) long skipped,
      @Meaning("The number of partitions in the plan.") int partitions,
      @Meaning(
              "The first partitions, each with `topic`, `partition` and `again`, which is negative for skipped records.")
          List<Row> rows,
      @Meaning("The number of members. A reset needs 0.") int members,
      @Meaning(RATES) long reads,
      @Meaning(RATES) long arrive) {}

  /** {@code was} and {@code then} are the ages in seconds of the next record, before and after. */
  private record Row(String topic, int partition, long again, double was, double then) {}

  private final DashboardContext context;

  GroupMoves(DashboardContext context) {
    this.context = context;
  }

  List<Call> calls() {
    List<Field> fields =
        List.of(
            GroupCommands.GROUP,
            Field.optional(
                "topic", Field.Type.TEXT, "Only in this topic; else in all that it has read."),
            Field.optional("partition", Field.Type.WHOLE, "Only in this partition of the topic."),
            Field.required(
                "to",
                Field.Type.TEXT,
                "start, end, time (the first record of that time), offset, or shift (so many"
                    + " offsets further)."),
            Field.optional(
                "value",
                Field.Type.WHOLE,
                "For time: milliseconds since 1970; for shift: less than 0 goes back."));
    return List.of(
        new Call(
            "group.plan",
            "GET",
            "/groups/{group}/move",
            Access.FIGURES,
            Permission.onGroup(Operation.DESCRIBE),
            "Tells what a group would read again or skip after a reset of its offsets. Changes nothing.",
            fields,
            Plan.class,
            this::plan),
        new Call(
            "group.move",
            "POST",
            "/groups/{group}/move",
            Access.COMMAND,
            Permission.onGroup(Operation.READ),
            "Resets the offsets of a group that has no members.",
            fields,
            Changed.class,
            this::move));
  }

  // ---- what is to be done

  /** Where a group goes on. */
  private enum Place {
    START,
    END,
    /** The first record of a time. */
    TIME,
    /** The same offset in each partition. */
    OFFSET,
    /** So many records further, or back. */
    SHIFT;

    static final Map<String, Place> BY_NAME =
        Map.of("start", START, "end", END, "time", TIME, "offset", OFFSET, "shift", SHIFT);

    boolean needsValue() {
      return this == TIME || this == OFFSET || this == SHIFT;
    }
  }

  /** Where the group is now; asked for only if the steps depend on it. */
  private Future<SortedMap<TopicPartition, Long>> positions(Arguments wanted) {
    boolean needed =
        Place.BY_NAME.get(wanted.text("to")) == Place.SHIFT
            || wanted.optionalText("topic").filter(name -> !name.isEmpty()).isEmpty();
    return !needed
        ? Future.succeededFuture(Collections.emptySortedMap())
        : context
            .client()
            .apply(wanted.caller())
            .compose(
                gofka ->
                    ClientAnswers.limited(
                        gofka, Tools.of(gofka).groups().committedOffsets(wanted.text("group"))));
  }

  private static List<ResetTarget> steps(
      Arguments wanted, String undone, Map<TopicPartition, Long> positions) {
    Place place = Place.BY_NAME.get(wanted.text("to"));
    OptionalLong value = wanted.optionalWhole("value");
    if (place == null) {
      throw new Refused(
          undone
              + " Unknown position “"
              + wanted.text("to")
              + "”. Use start, end, time, offset or shift.");
    }
    if (place.needsValue() && value.isEmpty()) {
      throw new Refused(undone + " Give the time, offset or shift.");
    }
    if (place != Place.SHIFT && place.needsValue() && value.getAsLong() < 0) {
      throw new Refused(undone + " " + value.getAsLong() + " is below 0.");
    }
    Optional<String> topic = wanted.optionalText("topic").filter(name -> !name.isEmpty());
    OptionalInt partition =
        wanted.optionalWhole("partition").stream().mapToInt(Math::toIntExact).findFirst();
    if (partition.isPresent() && topic.isEmpty()) {
      throw new Refused(undone + " A partition was chosen, but no topic.");
    }
    Predicate<TopicPartition> chosen =
        one ->
            topic.map(one.topic()::equals).orElse(true)
                && (partition.isEmpty() || partition.getAsInt() == one.partition());
    List<ResetTarget> steps =
        place == Place.SHIFT
            ? ResetTarget.shifted(positions, chosen, value.getAsLong())
            : topic.map(List::of).orElseGet(() -> topics(positions)).stream()
                .map(name -> new ResetTarget(name, partition, position(place, value)))
                .toList();
    if (steps.isEmpty()) {
      throw new Refused(undone + " It has no offsets there yet. Choose a topic.");
    }
    if (steps.size() > MAX_PLANS) {
      throw new Refused(
          undone
              + " It reads "
              + steps.size()
              + " partitions, and at most "
              + MAX_PLANS
              + " can be reset at once. Choose a topic.");
    }
    return steps;
  }

  private static List<String> topics(Map<TopicPartition, Long> positions) {
    return positions.keySet().stream().map(TopicPartition::topic).distinct().toList();
  }

  private static Position position(Place place, OptionalLong value) {
    return switch (place) {
      case START -> Position.earliest();
      case END -> Position.latest();
      case TIME -> Position.at(Instant.ofEpochMilli(value.getAsLong()));
      case OFFSET, SHIFT -> Position.offset(value.getAsLong());
    };
  }

  private Future<List<PlannedReset>> plans(Caller caller, String group, List<ResetTarget> steps) {
    return context
        .client()
        .apply(caller)
        .compose(
            gofka ->
                each(
                    steps,
                    step ->
                        ClientAnswers.limited(
                            gofka, Tools.of(gofka).groups().planReset(group, step)),
                    new ArrayList<>()));
  }

  /** One after the other, so that a large group doesn't fill the connections. */
  private static <T, R> Future<List<R>> each(
      List<T> all, Function<T, Future<R>> action, List<R> done) {
    return done.size() == all.size()
        ? Future.succeededFuture(done)
        : action
            .apply(all.get(done.size()))
            .compose(
                result -> {
                  done.add(result);
                  return each(all, action, done);
                });
  }

  // ---- the calls

  private Future<Plan> plan(Arguments wanted) {
    String group = wanted.text("group");
    String undone = "The offsets of " + group + " can’t be reset.";
    Optional<GroupLag> known = context.lags().of(group);
    return positions(wanted)
        .compose(positions -> plans(wanted.caller(), group, steps(wanted, undone, positions)))
        .compose(plans -> show(largestFirst(PlannedReset.partitionsOf(plans)), known))
        .recover(cause -> Future.failedFuture(Failures.explained(undone, cause)));
  }

  static List<PartitionReset> largestFirst(List<PartitionReset> moves) {
    return moves.stream()
        .sorted(
            Comparator.comparingLong((PartitionReset move) -> move.readAgain() + move.skipped())
                .reversed()
                .thenComparing(PartitionReset::partition))
        .toList();
  }

  private Future<Plan> show(List<PartitionReset> moves, Optional<GroupLag> known) {
    List<PartitionReset> drawn =
        moves.stream()
            .limit(MAX_DRAWN)
            .sorted(Comparator.comparing(PartitionReset::partition))
            .toList();
    return timesOf(drawn)
        .map(
            times ->
                new Plan(
                    moves.stream().mapToLong(PartitionReset::readAgain).sum(),
                    moves.stream().mapToLong(PartitionReset::skipped).sum(),
                    moves.size(),
                    drawn.stream().map(move -> row(move, times)).toList(),
                    known.map(GroupLag::members).orElse(0),
                    Math.round(known.map(GroupLag::readsPerSecond).orElse(0.0)),
                    Math.round(arriving(moves))));
  }

  private Row row(PartitionReset move, Map<RecordTime.Place, RecordTime> times) {
    return new Row(
        move.partition().topic(),
        move.partition().partition(),
        move.readAgain() - move.skipped(),
        age(times.get(from(move))),
        age(times.get(to(move))));
  }

  private double age(RecordTime time) {
    return Optional.ofNullable(time)
        .flatMap(RecordTime::at)
        .map(atMs -> GroupFigures.seconds(Math.max(0, context.cluster().nowMs() - atMs)))
        .orElse(0.0);
  }

  /** Records a second that are written to these partitions. */
  private double arriving(List<PartitionReset> moves) {
    LeaderReports leaders = new LeaderReports(context.cluster());
    return moves.stream()
        .flatMap(move -> leaders.log(move.partition()).stream())
        .mapToDouble(LogState::recordsPerSecond)
        .sum();
  }

  private static RecordTime.Place from(PartitionReset move) {
    return new RecordTime.Place(move.partition(), move.nextOffset());
  }

  private static RecordTime.Place to(PartitionReset move) {
    return new RecordTime.Place(move.partition(), move.to());
  }

  /** When the records were written between which the group moves. */
  private Future<Map<RecordTime.Place, RecordTime>> timesOf(List<PartitionReset> moves) {
    LeaderReports leaders = new LeaderReports(context.cluster());
    SortedMap<String, List<RecordTime.Place>> questions = new TreeMap<>();
    for (PartitionReset move : moves) {
      leaders
          .log(move.partition())
          .map(log -> questions.computeIfAbsent(log.leader(), first -> new ArrayList<>()))
          .ifPresent(places -> places.addAll(List.of(from(move), to(move))));
    }
    Map<RecordTime.Place, RecordTime> times = new HashMap<>();
    List<Future<?>> asked = new ArrayList<>();
    questions.forEach(
        (leader, places) ->
            asked.add(RecordTime.ask(context.cluster(), leader, places).onSuccess(times::putAll)));
    return Future.join(asked).transform(done -> Future.succeededFuture(times)); // Only a picture.
  }

  private Future<Changed> move(Arguments wanted) {
    String group = wanted.text("group");
    String undone = "The offsets of " + group + " were not reset.";
    return positions(wanted)
        .compose(positions -> plans(wanted.caller(), group, steps(wanted, undone, positions)))
        .compose(
            plans -> {
              List<Boolean> done = new ArrayList<>();
              return each(plans, plan -> Gofka.toFuture(plan.apply()).map(moved -> true), done)
                  .recover(
                      cause ->
                          Future.failedFuture(partly(undone, done.size(), plans.size(), cause)));
            })
        .map(done -> new Changed(group))
        .recover(cause -> Future.failedFuture(Failures.explained(undone, cause)));
  }

  private static Throwable partly(String undone, int done, int all, Throwable cause) {
    if (done == 0 || Failures.isBug(cause)) {
      return Failures.ofChange(undone, cause);
    }
    boolean isUnknown = Failures.isOutcomeUnknown(cause);
    return new Refused(
        isUnknown ? Refused.Kind.NO_ANSWER : Refused.Kind.CONFLICT,
        "Only %s of %s parts were reset%s. %s Check the group's offsets before you repeat it."
            .formatted(
                done, all, isUnknown ? ", and perhaps one more" : "", Failures.sentence(cause)));
  }
}
