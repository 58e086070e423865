package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Finds the running nodes of releases before 0.5.0, which this release can't work with.
 *
 * <p>The metadata alone doesn't tell: a cluster that was stopped as a whole has the same
 * registrations as a running cluster. Neither does a greeting, because 0.4.0 greets like 0.5.0. But
 * a greeting names the process, and the registration of that process names its features.
 */
public final class OldNodesShell {
  private record Registration(String nodeId, UUID incarnationId, Optional<HostPort> address) {}

  private OldNodesShell() {}

  /**
   * The names of those nodes. A node that doesn't answer counts as stopped.
   *
   * @param image up to date with the active controller
   */
  public static Future<SortedSet<String>> running(Bus bus, ClusterImage image) {
    SortedSet<String> names = new TreeSet<>();
    List<Registration> old = Features.hasRequiredLevel(image) ? List.of() : tooOld(image);
    List<Future<Boolean>> answers = old.stream().map(node -> isRunning(bus, node)).toList();
    return Future.all(answers)
        .map(
            answered -> {
              for (int i = 0; i < old.size(); i++) {
                if (answers.get(i).result()) {
                  names.add(old.get(i).nodeId());
                }
              }
              return names;
            });
  }

  private static List<Registration> tooOld(ClusterImage image) {
    List<Registration> old = new ArrayList<>();
    image.brokers().values().stream()
        .filter(node -> Features.isTooOld(node.features()))
        .forEach(
            node -> old.add(new Registration(node.nodeId(), node.incarnationId(), node.address())));
    image.controllers().values().stream()
        .filter(node -> Features.isTooOld(node.features()))
        .forEach(
            node -> old.add(new Registration(node.nodeId(), node.incarnationId(), node.address())));
    return old;
  }

  /** The greeting itself refuses the releases before 0.4.0. */
  private static Future<Boolean> isRunning(Bus bus, Registration node) {
    if (node.address().isEmpty()) {
      return Future.succeededFuture(false);
    }
    return bus.request(RaftAddresses.HELLO, new Hello(node.address().get()))
        .map(status -> status.incarnationId().equals(node.incarnationId()))
        .otherwise(
            cause ->
                cause instanceof ApiException refused
                    && refused.errorCode() == ErrorCode.UNSUPPORTED_VERSION);
  }
}
