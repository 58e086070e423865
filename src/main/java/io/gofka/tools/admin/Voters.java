package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.RawTaggedField;
import io.gofka.protocol.message.AddRaftVoterRequest;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Changes the voters of the metadata quorum (KIP-853). Each request is sent only once. */
public final class Voters {
  /**
   * How much longer the client waits than the node, so that it receives the node's own time-out
   * error.
   */
  private static final int ANSWER_MARGIN_MS = 5_000;

  private final Cluster cluster;
  private final ClusterReader nodes;

  Voters(Cluster cluster, ClusterReader nodes) {
    this.cluster = cluster;
    this.nodes = nodes;
  }

  /** The commands for a controller whose metadata directory was emptied. */
  public static String remedyForLostVote(int id) {
    return String.format(
        Locale.ROOT,
        "To give it a new vote: gofka cluster remove-controller %1$d, then gofka cluster add-controller %1$d.",
        id);
  }

  /**
   * Makes a controller that follows the metadata log a voter.
   *
   * @param id numeric id of the controller
   * @param directoryId id of its metadata directory; empty for the one that the leader knows
   */
  public Uni<Void> add(int id, Optional<UUID> directoryId) {
    return cluster.loop().uniWithCause(() -> sendAddition(id, directoryId));
  }

  /**
   * Removes a controller from the voters.
   *
   * @param id numeric id of the controller
   * @param directoryId id of its metadata directory; empty for the one that has the vote
   */
  public Uni<Void> remove(int id, Optional<UUID> directoryId) {
    return cluster.loop().uniWithCause(() -> sendRemoval(id, directoryId, List.of()));
  }

  /**
   * The same, but Gofka refuses with INVALID_REQUEST unless a majority of the remaining voters
   * answers. Other controllers don't check that.
   */
  public Uni<Void> removeIfMajorityRuns(int id) {
    return cluster
        .loop()
        .uniWithCause(() -> sendRemoval(id, Optional.empty(), Flag.ONLY_IF_SAFE.fields()));
  }

  private Future<Void> sendAddition(int id, Optional<UUID> directoryId) {
    return nodes
        .read()
        .compose(
            found -> {
              AddRaftVoterRequest request =
                  new AddRaftVoterRequest()
                      .clusterId(found.clusterId())
                      .timeoutMs(cluster.settings().requestTimeoutMs())
                      .voterId(id)
                      .voterDirectoryId(
                          directoryId.orElseGet(
                              () ->
                                  directoryOf(
                                      found, id, "follows the metadata log; start it first")));
              return cluster.askOnce(Call.of(request, ANSWER_MARGIN_MS));
            })
        .map(
            response -> {
              AdminCalls.check(response.errorCode(), response.errorMessage());
              return null;
            });
  }

  private Future<Void> sendRemoval(
      int id, Optional<UUID> directoryId, List<RawTaggedField> fields) {
    return nodes
        .read()
        .compose(
            found -> {
              RemoveRaftVoterRequest request =
                  new RemoveRaftVoterRequest()
                      .unknownTaggedFields(fields)
                      .clusterId(found.clusterId())
                      .voterId(id)
                      .voterDirectoryId(
                          directoryId.orElseGet(
                              () -> voterOf(found, id, "is known to the cluster")));
              return cluster.askOnce(Call.of(request));
            })
        .map(
            response -> {
              AdminCalls.check(response.errorCode(), response.errorMessage());
              return null;
            });
  }

  private static UUID directoryOf(ClusterDescription cluster, int id, String lacking) {
    return controllerOf(cluster, id, lacking).directoryId();
  }

  /**
   * The directory whose vote is removed: that of a lost vote if there is one, because the
   * controller then runs with a directory without a vote.
   */
  private static UUID voterOf(ClusterDescription cluster, int id, String lacking) {
    Controller controller = controllerOf(cluster, id, lacking);
    return controller.lostVote().orElse(controller.directoryId());
  }

  private static Controller controllerOf(ClusterDescription cluster, int id, String lacking) {
    return cluster
        .node(id)
        .flatMap(Node::controller)
        .orElseThrow(
            () ->
                new ApiException(
                    ErrorCode.VOTER_NOT_FOUND,
                    String.format(Locale.ROOT, "no controller %d %s", id, lacking)));
  }
}
