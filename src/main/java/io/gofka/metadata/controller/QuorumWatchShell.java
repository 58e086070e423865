package io.gofka.metadata.controller;

import io.gofka.common.Loggers;
import io.gofka.metadata.controller.QuorumWatch.Answer;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;

/**
 * Shell of {@link QuorumWatch}: requests the status of the voters, on the controller's event loop.
 */
final class QuorumWatchShell {
  private static final Logger LOG = Loggers.of(QuorumWatchShell.class);

  private final Bus bus;
  private final ReplicatedLog log;
  private final QuorumWatch watch;
  private boolean asking;

  QuorumWatchShell(Bus bus, ReplicatedLog log) {
    this.bus = bus;
    this.log = log;
    this.watch = new QuorumWatch(log.nowMs());
  }

  void onLeader(boolean leads) {
    watch.onLeader(leads, log.nowMs());
  }

  /** Called when the log is open. */
  void onTick() {
    if (!asking && watch.isTimeToAsk(log.nowMs())) {
      asking = true;
      bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())
          .compose(self -> askAll(log.state().voters(), self))
          .onFailure(cause -> LOG.debug("The voters were not asked", cause))
          .onComplete(done -> asking = false);
    }
  }

  private Future<Void> askAll(VoterSet voters, NodeStatus self) {
    Map<String, Answer> answers = new HashMap<>();
    answers.put(self.nodeId(), Answer.of(self));
    List<Future<Answer>> asked = new ArrayList<>();
    voters
        .voters()
        .forEach(
            (name, voter) -> {
              if (!name.equals(self.nodeId())) {
                asked.add(
                    bus.request(RaftAddresses.HELLO, new Hello(voter.address()))
                        .map(Answer::of)
                        .otherwise(cause -> Answer.none(String.valueOf(cause.getMessage())))
                        .onSuccess(answer -> answers.put(name, answer)));
              }
            });
    return Future.join(asked)
        .map(
            all -> {
              watch
                  .onAnswers(voters, self.nodeId(), answers)
                  .ifPresent(
                      finding ->
                          LOG.warn(
                              "{}: {}. If the majority is lost for good, see docs/disaster-recovery.md",
                              self.nodeId(),
                              finding));
              return null;
            });
  }

  /** Why there is no leader, if known. */
  String finding() {
    return watch.finding();
  }
}
