package io.gofka.tools.admin;

import io.gofka.common.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The nodes of a cluster and the state of its controllers.
 *
 * @param nodes by their ids
 */
public record ClusterDescription(String clusterId, Quorum quorum, List<Node> nodes) {
  /**
   * @param leaderId numeric id of the active controller; empty when there is none
   * @param term Raft term of the active controller
   * @param highWatermark first offset of the metadata log that is not committed
   */
  public record Quorum(OptionalInt leaderId, int term, long highWatermark) {
    /** While no controller answers. */
    public static final Quorum UNKNOWN = new Quorum(OptionalInt.empty(), -1, -1);

    /** False also with ZooKeeper, where only the controller's id is known. */
    public boolean isKnown() {
      return term >= 0;
    }
  }

  /**
   * A node with one or both roles.
   *
   * @param name configured name; empty for nodes of a Kafka cluster, which have none
   */
  public record Node(
      int id, Optional<String> name, Optional<Broker> broker, Optional<Controller> controller) {}

  /** The broker role of a node. */
  public record Broker(HostPort address, Optional<String> rack, boolean fenced) {}

  /** The state of a controller in the quorum. */
  public enum ControllerRole {
    LEADER,
    VOTER,
    /** Follows the metadata log without a vote. */
    OBSERVER
  }

  /**
   * The controller role of a node.
   *
   * @param directoryId id of its metadata directory
   * @param endpoints its advertised addresses, by listener name
   * @param logEndOffset empty when the leader doesn't know it
   * @param lag number of offsets that its log is behind the leader's; empty when unknown
   * @param lastFetchAgoMs time since its last fetch by the leader's clock; empty when there was
   *     none
   * @param lastCaughtUpAgoMs time since it last had the whole log, likewise
   * @param lostVote id of the metadata directory that has this controller's vote, if the controller
   *     runs with another one: the directory was emptied, and its vote can't be used any more
   */
  public record Controller(
      ControllerRole role,
      UUID directoryId,
      List<Endpoint> endpoints,
      OptionalLong logEndOffset,
      OptionalLong lag,
      OptionalLong lastFetchAgoMs,
      OptionalLong lastCaughtUpAgoMs,
      Optional<UUID> lostVote) {
    public Controller {
      endpoints = List.copyOf(endpoints);
    }
  }

  /** The address of one listener of a controller. */
  public record Endpoint(String listener, HostPort address) {
    @Override
    public String toString() {
      return listener + "://" + address;
    }
  }

  public ClusterDescription {
    nodes = List.copyOf(nodes);
  }

  /** The node with this id. */
  public Optional<Node> node(int id) {
    return nodes.stream().filter(node -> node.id() == id).findFirst();
  }
}
