package io.gofka.dashboard.remote;

import io.gofka.client.OpenTransaction;
import io.gofka.client.admin.Partial;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.cluster.Report;
import io.gofka.dashboard.report.ReportedTransactions;
import io.gofka.dashboard.report.ReportedTransactions.Coordinator;
import io.gofka.dashboard.report.ReportedTransactions.Open;
import io.gofka.dashboard.report.ReportedTransactions.Part;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The open transactions of the whole cluster. Finding them asks every partition. */
final class PolledTransactions {
  private static final long LEAST_PAUSE_MS = 5_000;
  private static final long MAX_PAUSE_MS = 30_000;
  private static final int MS_PER_PARTITION = 6;
  private static final int MOST_OPEN = 200;

  private static final ReportedTransactions NONE =
      new ReportedTransactions(
          Map.of(), Optional.of(new Coordinator(0, Map.of(), List.of(), Optional.empty())));

  private final Source source;
  private final Poll poll;
  private final Poll permission;
  private ReportedTransactions section = NONE;
  private Optional<Gap> missing = Optional.empty();
  private long untilHangingMs = Long.MAX_VALUE;

  PolledTransactions(Source source) {
    this.source = source;
    this.poll = new Poll(source.clock(), "The open transactions are unknown.");
    this.permission = new Poll(source.clock(), "Transactions may be missing.");
  }

  Poll state() {
    return poll;
  }

  /** A transaction is read again before it would count as hanging, since it may have ended. */
  Future<?> poll(long partitions) {
    long usualMs =
        permission.gap().isPresent()
            ? MAX_PAUSE_MS
            : Math.min(MAX_PAUSE_MS, partitions * MS_PER_PARTITION);
    long pauseMs = Math.max(LEAST_PAUSE_MS, Math.min(usualMs, untilHangingMs - LEAST_PAUSE_MS));
    return Future.join(
        permission.every(Poll.SLOW_MS, () -> source.ask(Tools::requireAllTransactionalIds)),
        poll.every(pauseMs, () -> source.ask(Tools::transactions).map(this::onAnswer)));
  }

  private Void onAnswer(Partial<List<OpenTransaction>> answer) {
    List<OpenTransaction> worstFirst = answer.value();
    Map<String, Part> parts = new HashMap<>();
    Map<String, Open> open = new HashMap<>();
    for (OpenTransaction shown : worstFirst.stream().limit(MOST_OPEN).toList()) {
      addParts(shown, parts);
      if (shown.timeout().isPresent()) {
        open.put(shown.name(), atCoordinator(shown));
      }
    }
    int count = open.size() + Math.max(0, worstFirst.size() - MOST_OPEN);
    section =
        new ReportedTransactions(
            parts, Optional.of(new Coordinator(count, open, List.of(), Optional.empty())));
    untilHangingMs =
        worstFirst.stream()
            .filter(it -> !it.isHanging())
            .mapToLong(it -> OpenTransaction.HANGING_AFTER.minus(it.age()).toMillis())
            .min()
            .orElse(Long.MAX_VALUE);
    missing = missingIn(answer);
    return null;
  }

  private static Optional<Gap> missingIn(Partial<List<OpenTransaction>> answer) {
    if (!answer.faults().isEmpty()) {
      return Gaps.partial(Failures.sentence(answer.faults().get(0).failure()));
    }
    return answer.value().stream().anyMatch(it -> it.state() == OpenTransaction.State.UNKNOWN)
        ? Gaps.partial("Not all transaction coordinators could be asked.")
        : Optional.empty();
  }

  private void addParts(OpenTransaction open, Map<String, Part> parts) {
    long beganMs = beganMs(open);
    for (OpenTransaction.Partition written : open.partitions()) {
      if (written.firstOffset().isPresent()) {
        Part part =
            new Part(
                written.partition().topic(),
                written.partition().partition(),
                open.producerId(),
                open.producerEpoch(),
                written.firstOffset().getAsLong(),
                written.heldBack(),
                beganMs,
                written.lastWrite().map(Instant::toEpochMilli).orElse(beganMs));
        parts.put(part.topicPartition() + " " + part.producerId(), part);
      }
    }
  }

  private Open atCoordinator(OpenTransaction open) {
    return new Open(
        switch (open.state()) {
          case COMMITTING -> "PrepareCommit";
          case ABORTING -> "PrepareAbort";
          default -> "Ongoing";
        },
        open.producerId(),
        open.producerEpoch(),
        (int) open.timeout().orElseThrow().toMillis(),
        beganMs(open),
        "",
        open.partitions().size(),
        open.partitions().stream().map(it -> it.partition().toString()).toList());
  }

  private long beganMs(OpenTransaction open) {
    return open.began().map(Instant::toEpochMilli).orElseGet(source.clock()::timestampMs);
  }

  /** The views add up the reports of all brokers, so one broker reports everything. */
  Report ofFirstBroker() {
    return report(section);
  }

  Report ofOtherBroker() {
    return report(NONE);
  }

  private Report report(ReportedTransactions content) {
    return poll.gap().isPresent()
        ? new Report()
        : new Report().with(ReportedTransactions.SECTION, content);
  }

  Optional<Gap> gap() {
    return poll.gap()
        .or(() -> permission.gap().flatMap(gap -> Gaps.partial(gap.why())))
        .or(() -> missing);
  }
}
