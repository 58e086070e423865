package io.gofka.metadata.raft.shell;

import io.gofka.metadata.raft.CommittedEntries;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.KnownEntry;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftSend;
import io.gofka.metadata.raft.formation.PromiseCall;
import io.gofka.metadata.raft.formation.PromiseReply;
import io.gofka.metadata.raft.formation.PromiseRequest;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import java.util.Optional;

/** The addresses of the controllers' consensus. */
public final class RaftAddresses {
  /**
   * This node's identity and what it knows of its cluster, to be sent when it connects to another
   * node. Answered by FormationVerticle. No errors.
   */
  public static final Address<NodeStatus.Asked, NodeStatus> NODE_STATUS =
      new Address<>("raft.node-status");

  /**
   * The state of the quorum as this controller sees it, for the dashboard. Answered by RaftShell,
   * on controllers only. No errors.
   */
  public static final Address<RaftReport.Asked, RaftReport> RAFT_REPORT =
      new Address<>("raft.report");

  /**
   * Sends a Raft message to another node; it may get lost. Answered by RpcVerticle, immediately. No
   * errors.
   */
  public static final Address<RaftSend, Void> RAFT_SEND = new Address<>("raft.send");

  /** A Raft message from another node. Answered by RaftShell. No errors. */
  public static final Address<RaftEnvelope, Void> RAFT_RECEIVED = new Address<>("raft.received");

  /**
   * Has the leader of the metadata quorum hand over to another voter, by an election. Answered by
   * RaftShell, before the election. Error: NOT_CONTROLLER when this node isn't the leader, or the
   * only voter.
   */
  public static final Address<StepDown, Void> STEP_DOWN = new Address<>("raft.step-down");

  /** Request for {@link #STEP_DOWN}. */
  public record StepDown() {}

  /** Entries of the metadata log are committed. Announced by RaftShell, before they are applied. */
  public static final Announcement<CommittedEntries> COMMITTED_ENTRIES =
      new Announcement<>("raft.committed-entries");

  /** The same on a node without a replica of the log. Announced by MetadataFollowerVerticle. */
  public static final Announcement<CommittedEntries> FOLLOWED_ENTRIES =
      new Announcement<>("raft.followed-entries");

  /**
   * The last entry with records that this node has applied, also in an earlier process. Answered by
   * RollbackGuardVerticle, on brokers only. No errors.
   */
  public static final Address<KnownEntry.Asked, Optional<KnownEntry>> KNOWN_ENTRY =
      new Address<>("raft.known-entry");

  /** The quorum has lost that entry. Announced by RpcVerticle. */
  public static final Announcement<KnownEntry> KNOWN_ENTRY_LOST =
      new Announcement<>("raft.known-entry-lost");

  /**
   * The quorum has another leader, or none, as far as this controller knows. Announced by
   * RaftShell.
   */
  public static final Announcement<ReplicatedLog.Leadership> LEADERSHIP_CHANGED =
      new Announcement<>("raft.leadership-changed");

  /**
   * This node's metadata log has failed for good; the node stops. Announced by FormationVerticle
   * and RollbackGuardVerticle, possibly more than once.
   */
  public static final Announcement<ReplicatedLog.LogBroken> METADATA_LOG_BROKEN =
      new Announcement<>("raft.log-broken");

  /**
   * Connects to an address and returns the status of the node there. Answered by RpcVerticle.
   * Errors: BROKER_NOT_AVAILABLE when no node listens there; REQUEST_TIMED_OUT when it doesn't
   * answer; INCONSISTENT_CLUSTER_ID when it belongs to another cluster (the message names both
   * nodes and both ids); UNSUPPORTED_VERSION when its release can't work with this one.
   */
  public static final Address<Hello, NodeStatus> HELLO = new Address<>("raft.hello");

  /**
   * Sends a request to another new controller while the quorum is formed. Answered by RpcVerticle.
   * Errors: those of {@link #HELLO} and {@link #PROMISE}.
   */
  public static final Address<PromiseCall, PromiseReply> ASK_PROMISE =
      new Address<>("raft.ask-promise");

  /**
   * Such a request of another controller. Answered by FormationVerticle, when the promise is on the
   * disk, on controllers that discovery finds. Error: INVALID_REQUEST when this one takes no part.
   */
  public static final Address<PromiseRequest, PromiseReply> PROMISE = new Address<>("raft.promise");

  /**
   * Addresses of the nodes that this one sends Raft messages to. Announced by RaftShell whenever
   * they change.
   */
  public static final Announcement<PeerAddresses> PEER_ADDRESSES =
      new Announcement<>("raft.peer-addresses");

  /** Another node has connected to this one and was not refused. Announced by RpcVerticle. */
  public static final Announcement<NodeStatus> NODE_CONNECTED =
      new Announcement<>("raft.node-connected");

  /**
   * The connection to a node has broken, and the next attempt to connect was refused. Announced by
   * RpcVerticle, immediately.
   */
  public static final Announcement<PeerUnreachable> PEER_UNREACHABLE =
      new Announcement<>("raft.peer-unreachable");

  /**
   * The node at one of this cluster's addresses belongs to a later recovery. Announced by
   * RpcVerticle.
   */
  public static final Announcement<NodeStatus> QUORUM_REPLACED =
      new Announcement<>("raft.quorum-replaced");

  private RaftAddresses() {}
}
