package io.gofka.metadata.raft.shell;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.DiscoveredFormation;
import io.gofka.metadata.raft.formation.FormationEffect;
import io.gofka.metadata.raft.formation.PromiseCall;
import io.gofka.metadata.raft.formation.PromiseReply;
import io.gofka.metadata.raft.formation.PromiseRequest;
import io.gofka.metadata.raft.storage.PromiseFile;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusHandlers;
import io.gofka.platform.disk.Disk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Consumer;

/**
 * Requests between new controllers that have no list of each other, and the file with their
 * promises: what {@link DiscoveredFormation} needs in addition to {@link FormationShell}. Replies
 * as long as the node runs, since others may still form the quorum.
 */
final class PromiseShell {
  private final Vertx vertx;
  private final Bus bus;
  private final Clock clock;
  private final BusHandlers handlers;
  private final Disk disk;
  private final String selfNodeId;
  private final DiscoveredFormation formation;
  private AcceptorState stored;
  private Future<Void> written = Future.succeededFuture();

  /**
   * @param stored the state on the disk
   */
  PromiseShell(
      Vertx vertx,
      Bus bus,
      Clock clock,
      Disk disk,
      String selfNodeId,
      DiscoveredFormation formation,
      AcceptorState stored) {
    this.vertx = vertx;
    this.bus = bus;
    this.clock = clock;
    this.handlers = new BusHandlers(bus);
    this.disk = disk;
    this.selfNodeId = selfNodeId;
    this.formation = formation;
    this.stored = stored;
  }

  Future<Void> start() {
    return handlers.serve(RaftAddresses.PROMISE, this::onRequest);
  }

  /** Completes when nothing is being written any more. */
  Future<Void> stop() {
    return handlers.withdraw().eventually(() -> written).mapEmpty();
  }

  /** Replies only once the promise is on the disk: a crash must not undo it. */
  private Future<PromiseReply> onRequest(PromiseRequest request) {
    PromiseReply reply;
    try {
      reply = formation.onRequest(request, clock.nowMs());
    } catch (ApiException refused) {
      return Future.failedFuture(refused);
    }
    return keep(reply.state()).map(reply);
  }

  /** Later states include earlier ones, so a failed write needs no repetition. */
  private Future<Void> keep(AcceptorState state) {
    if (state.equals(stored)) {
      return Future.succeededFuture();
    }
    written =
        written
            .otherwiseEmpty()
            .compose(
                before ->
                    vertx.<Void>executeBlocking(
                        () -> {
                          PromiseFile.write(disk, state);
                          return null;
                        }))
            .onSuccess(done -> stored = state);
    return written;
  }

  /**
   * @param performer carries out the effects of the replies
   */
  void ask(FormationEffect.AskPromise ask, Consumer<List<FormationEffect>> performer) {
    ask.controllers().forEach((nodeId, address) -> ask(nodeId, address, ask.request(), performer));
  }

  private void ask(
      String nodeId,
      HostPort address,
      PromiseRequest request,
      Consumer<List<FormationEffect>> performer) {
    Future<PromiseReply> reply =
        nodeId.equals(selfNodeId)
            ? onRequest(request)
            : bus.request(RaftAddresses.ASK_PROMISE, new PromiseCall(address, nodeId, request));
    reply.onComplete(
        given -> performer.accept(formation.onReply(request, given, clock.nowMs())),
        cause ->
            performer.accept(
                formation.onNoReply(
                    request, nodeId, String.valueOf(cause.getMessage()), clock.nowMs())));
  }
}
