package io.gofka.metadata.node;

import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.node.FileVoteRenewal.Stage;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.Disk;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.ReplicaState;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.slf4j.Logger;

/** Carries out a {@link VoteRenewal}, one step at a time. On the control loop. */
public final class VoteRenewalVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(VoteRenewalVerticle.class);
  private static final long STEP_INTERVAL_MS = 500;

  private final Disk disk;
  private final ReplicaKey self;
  private boolean hasBegun;
  private boolean hasEnded;
  private Future<?> step = Future.succeededFuture();
  private String lastFailure = "";

  /**
   * @param disk the new metadata directory
   */
  public VoteRenewalVerticle(Bus bus, Disk disk, ReplicaKey self, Stage stored) {
    super(bus);
    this.disk = disk;
    this.self = self;
    this.hasBegun = stored == Stage.BEGUN;
  }

  @Override
  public Future<?> start() {
    return followMetadata().onSuccess(first -> every(STEP_INTERVAL_MS, this::maybeStep));
  }

  private void maybeStep() {
    OptionalInt id = image().numericId(self.nodeId());
    if (!hasEnded && step.isComplete() && id.isPresent()) {
      step =
          ask(Commands.DESCRIBE_QUORUM, new DescribeQuorumRequest())
              .compose(quorum -> carryOut(id.getAsInt(), directoryOf(id.getAsInt(), quorum)))
              .onFailure(this::onFailure);
    }
  }

  private static Optional<UUID> directoryOf(int voterId, DescribeQuorumResponse quorum) {
    return quorum.topics().get(0).partitions().get(0).currentVoters().stream()
        .filter(voter -> voter.replicaId() == voterId)
        .map(ReplicaState::replicaDirectoryId)
        .findFirst();
  }

  private Future<Void> carryOut(int id, Optional<UUID> voter) {
    if (isStopped()) {
      return Future.succeededFuture();
    }
    return switch (VoteRenewal.nextStep(hasBegun, voter, self.directoryId())) {
      case BEGIN -> begin();
      case REMOVE_OLD_VOTER ->
          ask(
                  Commands.REMOVE_RAFT_VOTER,
                  new RemoveRaftVoterRequest()
                      .clusterId(image().clusterId())
                      .voterId(id)
                      .voterDirectoryId(voter.orElseThrow()))
              .mapEmpty();
      case ADD_NEW_VOTER ->
          ask(
                  Commands.ADD_RAFT_VOTER,
                  new AddRaftVoterRequest()
                      .clusterId(image().clusterId())
                      .voterId(id)
                      .voterDirectoryId(self.directoryId()))
              .mapEmpty();
      case END -> end(voter.isPresent());
    };
  }

  private Future<Void> begin() {
    return vertx
        .<Void>executeBlocking(
            () -> {
              FileVoteRenewal.write(disk, Stage.BEGUN);
              return null;
            })
        .onSuccess(stored -> hasBegun = true);
  }

  private Future<Void> end(boolean isVoter) {
    return vertx
        .<Void>executeBlocking(
            () -> {
              FileVoteRenewal.delete(disk);
              return null;
            })
        .onSuccess(
            deleted -> {
              hasEnded = true;
              LOG.info(
                  "{} has rejoined the quorum {}",
                  self.nodeId(),
                  isVoter ? "with a new vote" : "without a vote, as before");
            });
  }

  private <Q, R> Future<R> ask(Command<Q, R> command, Q request) {
    return ForwardingVerticle.ask(bus, command, request, Principal.ANONYMOUS);
  }

  private void onFailure(Throwable cause) {
    String failure = String.valueOf(cause.getMessage());
    if (!isStopped() && !failure.equals(lastFailure)) {
      lastFailure = failure;
      LOG.warn("{} has no new vote yet, and tries again: {}", self.nodeId(), failure);
    }
  }
}
