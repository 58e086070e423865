package io.gofka.dashboard.login.sso;

import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.cluster.KnownVisualizers;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The calls about sessions between nodes, on both sides. A cookie gives only a name; addresses come
 * from the metadata, or for a visualizer from the nodes that it is connected to.
 */
final class OwnersShell implements Owners {
  private static final String ASK = PassedCall.SESSION + "ask";
  private static final String END = PassedCall.SESSION + "end";
  private static final String REPLACE = PassedCall.SESSION + "replace";
  private static final long TIMEOUT_MS = 10_000;

  private final Bus bus;
  private final String selfNodeId;
  private final NodeLinks links;
  private final Supplier<ClusterImage> images;
  private final Map<String, HostPort> visualizers = new HashMap<>();
  private Future<?> search = Future.succeededFuture();

  OwnersShell(Bus bus, String selfNodeId, NodeLinks links, Supplier<ClusterImage> images) {
    this.bus = bus;
    this.selfNodeId = selfNodeId;
    this.links = links;
    this.images = images;
  }

  @Override
  public Future<Optional<SessionFacts>> ask(String owner, String key) {
    return callOwner(owner, ASK, key).map(SessionFacts::read);
  }

  @Override
  public Future<?> end(String owner, String key, Ending ending) {
    return callOwner(owner, ending == Ending.LOGOUT ? END : REPLACE, key);
  }

  /** A node that is unknown or doesn't run has no sessions, and so gives an empty answer. */
  private Future<Buffer> callOwner(String owner, String name, String key) {
    return addressOf(owner)
        .compose(
            found ->
                found
                    .map(address -> call(owner, address, name, Buffer.buffer(key)))
                    .orElseGet(() -> Future.succeededFuture(Buffer.buffer())))
        .recover(
            cause -> {
              visualizers.remove(owner); // It may return at another address.
              return cause instanceof ApiException error
                      && error.errorCode() == ErrorCode.BROKER_NOT_AVAILABLE
                  ? Future.succeededFuture(Buffer.buffer())
                  : Future.failedFuture(cause);
            });
  }

  private Future<Buffer> call(String node, HostPort address, String name, Buffer request) {
    return Contexts.timeout(links.call(node, address, name, request, TIMEOUT_MS), TIMEOUT_MS);
  }

  private Future<Optional<HostPort>> addressOf(String node) {
    HostPort known = members().getOrDefault(node, visualizers.get(node));
    if (known != null) {
      return Future.succeededFuture(Optional.of(known));
    }
    if (search.isComplete()) {
      search = searchVisualizers();
    }
    return search.transform(
        done -> Future.succeededFuture(Optional.ofNullable(visualizers.get(node))));
  }

  private Map<String, HostPort> members() {
    Map<String, HostPort> members = new HashMap<>();
    ClusterImage image = images.get();
    image
        .controllers()
        .values()
        .forEach(node -> node.address().ifPresent(at -> members.put(node.nodeId(), at)));
    image
        .brokers()
        .values()
        .forEach(node -> node.address().ifPresent(at -> members.put(node.nodeId(), at)));
    members.remove(selfNodeId);
    return members;
  }

  private Future<?> searchVisualizers() {
    List<Future<Buffer>> answers = new ArrayList<>(List.of(KnownVisualizers.ofThisNode(bus)));
    members()
        .forEach(
            (node, at) -> answers.add(call(node, at, PassedCall.VISUALIZERS, Buffer.buffer())));
    return Future.join(
        answers.stream()
            .map(answer -> answer.map(KnownVisualizers::read).onSuccess(visualizers::putAll))
            .toList());
  }

  /** Answers the call of another node. */
  Future<Buffer> answer(PassedCall call, OwnSessions own) {
    String key = call.request().toString();
    return switch (call.name()) {
      case ASK -> Future.succeededFuture(SessionFacts.write(own.facts(key)));
      case END, REPLACE -> {
        own.end(key, call.name().equals(END) ? Ending.LOGOUT : Ending.NEW_LOGIN);
        yield Future.succeededFuture(Buffer.buffer());
      }
      default ->
          Future.failedFuture(
              new ApiException(ErrorCode.UNSUPPORTED_VERSION, "doesn't know " + call.name()));
    };
  }

  Future<Void> close() {
    return links.close();
  }
}
