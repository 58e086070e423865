package io.gofka.dashboard.area.figures;

import io.gofka.common.Clock;
import io.gofka.common.Principal;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.cluster.Section;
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

/** Reads the state of the quorum on controllers: the section {@code raft}. */
final class QuorumShell implements ReportSource<JsonObject> {
  static final Section<JsonObject> SECTION = new Section<>("raft") {};
  private static final int TIMEOUT_MS = 2_000;

  private final Bus bus;
  private final QuorumFigures figures =
      new QuorumFigures(Clock.SYSTEM.timestampMs() - Clock.SYSTEM.nowMs());
  private JsonObject observers = new JsonObject();
  private long observersAskedAtMs = Long.MIN_VALUE / 2;

  QuorumShell(Bus bus) {
    this.bus = bus;
  }

  @Override
  public Section<JsonObject> section() {
    return SECTION;
  }

  @Override
  public Future<JsonObject> read(JsonObject interest) {
    return bus.request(RaftAddresses.RAFT_REPORT, new RaftReport.Asked()).map(this::describe);
  }

  private JsonObject describe(RaftReport report) {
    if (report.quorum().role() != Role.LEADER) {
      observers = new JsonObject();
    } else if (report.nowMs() - observersAskedAtMs >= Rate.WINDOW_MS) {
      observersAskedAtMs = report.nowMs();
      askForObservers();
    }
    return figures.of(report).put("observers", observers);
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
    observers = new JsonObject();
    observersAskedAtMs = Long.MIN_VALUE / 2;
  }
}
