package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.AppendMirrored;
import io.gofka.log.message.EndMirroring;
import io.gofka.log.message.MoveMirroredStarts;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.platform.bus.Address;
import io.gofka.simulation.MirrorWorkload.Situation;
import io.vertx.core.Future;
import java.util.List;
import java.util.UUID;

/**
 * The bus of a simulated broker's mirrors. It tells the workload when a step is a good moment for a
 * fault, and shortens the requests' timeouts, so that they expire within a run.
 */
final class MirrorBus extends FarBus {
  private final MirrorWorkload workload;
  private final SimulatedBroker broker;

  MirrorBus(MirrorWorkload workload, SimulatedBroker broker) {
    super(broker.services().bus(), broker);
    this.workload = workload;
    this.broker = broker;
  }

  @Override
  @SuppressWarnings("unchecked") // The message keeps its type.
  public <Q, R> Future<R> request(Address<Q, R> address, Q message) {
    broker.trace("mirror asks %s", message);
    if (message instanceof EndMirroring) {
      workload.maybeStrikeWithin(Situation.FAULT_DURING_THE_END);
    } else if (message instanceof MoveMirroredStarts move
        && move.starts().stream().anyMatch(it -> it.logStartOffset() > it.logEndOffset())) {
      workload.maybeStrikeWithin(Situation.FAULT_DURING_A_FILLER);
    }
    return super.request(address, (Q) withShortTimeout(message))
        .onSuccess(
            answer -> {
              if (answer instanceof List<?> results) {
                for (int i = 0; i < results.size(); i++) {
                  onResult(message, i, results.get(i));
                }
              }
            });
  }

  private Object withShortTimeout(Object message) {
    int timeoutMs = (int) workload.sessionTimeoutMs();
    return switch (message) {
      case AppendMirrored append -> new AppendMirrored(append.partitions(), timeoutMs);
      case MoveMirroredStarts move -> new MoveMirroredStarts(move.starts(), timeoutMs);
      case EndMirroring end -> new EndMirroring(end.partitions(), timeoutMs);
      case CommandRequest<?, ?> command -> shortened(command);
      default -> message;
    };
  }

  private <Q, R> CommandRequest<Q, R> shortened(CommandRequest<Q, R> request) {
    return new CommandRequest<>(
        request.command(), request.asked(), request.principal(), workload.patienceMs());
  }

  private void onResult(Object message, int index, Object result) {
    broker.trace("mirror gets %s", result);
    if (message instanceof AppendMirrored append) {
      UUID topicId = append.partitions().get(index).partition().topicId();
      if (TopicWriters.of(broker.services().image(), topicId) == TopicWriters.PROMOTION) {
        workload.count(Situation.ENDING_DURING_A_WRITE);
      }
    } else if (result instanceof MoveMirroredStarts.Moved moved
        && moved.error() == ErrorCode.NONE) {
      workload.maybeLoseUnsyncedCopy();
    } else if (result instanceof EndMirroring.Ended ended && ended.error() == ErrorCode.NONE) {
      int leaderEpoch = ((EndMirroring) message).partitions().get(index).leaderEpoch();
      workload.invariants().onSynced(ended.partition(), leaderEpoch);
    }
  }
}
