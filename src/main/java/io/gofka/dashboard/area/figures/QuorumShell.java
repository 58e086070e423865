package io.gofka.dashboard.area.figures;

import io.gofka.common.Clock;
import io.gofka.common.Principal;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
import io.gofka.dashboard.report.ReportedRaft;
import io.gofka.dashboard.report.ReportedRaft.Replica;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.raft.QuorumState.Role;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/** Reads the state of the quorum on controllers: the section {@code raft}. */
final class QuorumShell implements ReportSource<ReportedRaft> {
  private static final int TIMEOUT_MS = 2_000;

  private final Bus bus;
  private final QuorumFigures figures =
      new QuorumFigures(Clock.SYSTEM.timestampMs() - Clock.SYSTEM.nowMs());
  private Map<String, Replica> observers = Map.of();
  private long observersAskedAtMs = Long.MIN_VALUE / 2;

  QuorumShell(Bus bus) {
    this.bus = bus;
  }

  @Override
  public Section<ReportedRaft> section() {
    return ReportedRaft.SECTION;
  }

  @Override
  public Future<ReportedRaft> read(JsonObject interest) {
    return bus.request(RaftAddresses.RAFT_REPORT, new RaftReport.Asked()).map(this::describe);
  }

  private ReportedRaft describe(RaftReport report) {
    if (report.quorum().role() != Role.LEADER) {
      observers = Map.of();
    } else if (report.nowMs() - observersAskedAtMs >= Rate.WINDOW_MS) {
      observersAskedAtMs = report.nowMs();
      askForObservers();
    }
    return figures.of(report, observers);
  }

  /** The next report has them. It is no error if another node has just become the leader. */
  private void askForObservers() {
    bus.request(
            CommandAddresses.CONTROLLER_COMMAND,
            new CommandRequest<>(
                Commands.DESCRIBE_QUORUM,
                new DescribeQuorumRequest(),
                Principal.ANONYMOUS,
                TIMEOUT_MS))
        .map(CommandResult::reply)
        .onSuccess(
            reply ->
                observers =
                    ObserverFigures.of((DescribeQuorumResponse) reply, Clock.SYSTEM.timestampMs()));
  }

  @Override
  public void rest() {
    observers = Map.of();
    observersAskedAtMs = Long.MIN_VALUE / 2;
  }
}
