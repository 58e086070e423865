package io.gofka.bus;

import io.gofka.common.ErrorCode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.MovableClock;
import io.gofka.common.NodeFaults;
import io.gofka.fault.FaultCommand;
import io.gofka.fault.RunningFault;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.metadata.command.ActiveControllerFound;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.AwaitMetadata;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.MetadataFeed;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.network.MeasureTraffic;
import io.gofka.quota.MeasureQuotas;
import io.gofka.replica.FindLeaderEpochs;
import io.gofka.rpc.report.PassedCall;
import io.gofka.rpc.report.ReportAsked;
import io.gofka.rpc.report.ReportFrame;
import io.gofka.security.sasl.LoginResult;
import io.gofka.security.sasl.PasswordCheck;
import io.gofka.security.sasl.SaslStep;
import io.gofka.telemetry.ClientTraits;
import io.gofka.telemetry.ListPushed;
import io.gofka.telemetry.MetricsPush;
import io.gofka.telemetry.RequestedMetrics;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;

/**
 * The addresses of the node's event bus that belong to the metadata and to the node as a whole. The
 * others are in {@link LogAddresses}, {@link ReplicaAddresses}, {@link ShareAddresses}, {@link
 * RaftAddresses}, {@link GroupAddresses}, {@link ShareStateAddresses} and {@link
 * TransactionAddresses}.
 *
 * <p>Each javadoc says, in this order: what is requested or announced, which class answers or
 * announces it, and which errors there are.
 *
 * <p>A request that fails does so with an {@link io.gofka.common.ApiException}. Any request can
 * fail with the two errors of {@link Bus}: REQUEST_TIMED_OUT and COORDINATOR_NOT_AVAILABLE. "Errors
 * in the results" are error codes of single partitions, groups or members in a reply that succeeds.
 */
public final class Addresses {
  /**
   * The same from another broker. Answered by RpcVerticle within two seconds. Errors:
   * BROKER_NOT_AVAILABLE or REQUEST_TIMED_OUT when that broker doesn't answer, or runs a release
   * without this request.
   */
  public static final Address<FindLeaderEpochs.Elsewhere, List<Integer>>
      FIND_LEADER_EPOCHS_ELSEWHERE = new Address<>("rpc.find-leader-epochs");

  /**
   * What the clients on one data loop have sent and received. Answered by NodeTraffic for each data
   * loop. No errors.
   */
  public static final Address<MeasureTraffic, MeasureTraffic.Traffic> TRAFFIC_MEASURE =
      new Address<>("network.measure");

  /** How quotas are used. Answered by QuotaVerticle, on nodes with Kafka listeners. No errors. */
  public static final Address<MeasureQuotas, MeasureQuotas.Measures> QUOTA_MEASURE =
      new Address<>("quota.measure");

  /**
   * Which metrics a client is to push. Answered by TelemetryVerticle, on brokers. Errors:
   * THROTTLING_QUOTA_EXCEEDED, INVALID_REQUEST.
   */
  public static final Address<ClientTraits, RequestedMetrics> TELEMETRY_SUBSCRIPTION =
      new Address<>("telemetry.subscription");

  /**
   * A client's metrics. Errors: the same, and UNKNOWN_SUBSCRIPTION_ID,
   * UNSUPPORTED_COMPRESSION_TYPE, TELEMETRY_TOO_LARGE, INVALID_RECORD.
   */
  public static final Address<MetricsPush, Void> TELEMETRY_PUSH = new Address<>("telemetry.push");

  /** What clients have pushed. Answered by TelemetryVerticle, on brokers. No errors. */
  public static final Address<ListPushed, ListPushed.Pushed> TELEMETRY_LIST =
      new Address<>("telemetry.list");

  /** How many parts this node has that can be asked one by one. Answered by NodeTraffic. */
  public static final Address<AskParts, NodeParts> NODE_PARTS = new Address<>("node.parts");

  /**
   * Sends one of the {@link io.gofka.metadata.command.Commands} to the active controller, on
   * whichever node that is. Answered by ForwardingVerticle, when the active controller has answered
   * and this node's image contains the result. {@link
   * io.gofka.metadata.node.ForwardingVerticle#ask} makes the call shorter. Errors:
   * REQUEST_TIMED_OUT when there was no answer in time, so that the command may have been carried
   * out or not; THROTTLING_QUOTA_EXCEEDED when too many commands are under way; those of the
   * command.
   */
  public static final Address<CommandRequest<?, ?>, CommandResult<?>> ASK_CONTROLLER =
      new Address<>("metadata.ask-controller");

  /**
   * Carries out a command if this node is the active controller; for ForwardingVerticle and
   * RpcVerticle. Answered by ControllerVerticle, when the decision is committed. Errors:
   * NOT_CONTROLLER when another node is the active controller (the command was not carried out; the
   * message names that node if it is known); REQUEST_TIMED_OUT when the command may have been
   * carried out or not; those of the command.
   */
  public static final Address<CommandRequest<?, ?>, CommandResult<?>> CONTROLLER_COMMAND =
      new Address<>("metadata.controller-command");

  /**
   * Waits until this node may stop without harm to the others, for as long as the request says.
   * Answered by BeforeStopVerticle. Error: THROTTLING_QUOTA_EXCEEDED when too many requests wait.
   */
  public static final Address<AskToStop.Await, AskToStop.Answer> BEFORE_STOP =
      new Address<>("metadata.before-stop");

  /** Waits for the permit that an advice lacks, if any. Answered by BeforeStopVerticle. */
  public static final Address<AskToStop.Stopping, AskToStop.Answer> STOPPING =
      new Address<>("metadata.stopping");

  /**
   * Sends a command once to the node that is the active controller; for ForwardingVerticle.
   * Answered by RpcVerticle. Errors: NOT_CONTROLLER when the command was not carried out, because
   * the active controller is unknown, unreachable or another node; REQUEST_TIMED_OUT when it may
   * have been carried out or not; UNSUPPORTED_VERSION when that node runs a release without the
   * command.
   */
  public static final Address<CommandRequest<?, ?>, CommandResult<?>> FORWARD_COMMAND =
      new Address<>("rpc.forward-command");

  /**
   * Another node has become the active controller, or there is one again. Announced by RpcVerticle.
   */
  public static final Announcement<ActiveControllerFound> ACTIVE_CONTROLLER_FOUND =
      new Announcement<>("rpc.active-controller-found");

  /**
   * A broker's heartbeat. Answered by ControllerVerticle on the active controller, when a majority
   * has confirmed that it still is the active one. Errors: NOT_CONTROLLER on any other node;
   * STALE_BROKER_EPOCH when the broker has registered again since; BROKER_ID_NOT_REGISTERED.
   */
  public static final Address<BrokerHeartbeat, BrokerHeartbeat.Reply> BROKER_HEARTBEAT =
      new Address<>("metadata.broker-heartbeat");

  /**
   * Sends this broker's heartbeat to the active controller on another node. Answered by
   * RpcVerticle. Errors: those of {@link #BROKER_HEARTBEAT}; NOT_CONTROLLER also while the active
   * controller is unknown; NETWORK_EXCEPTION when it can't be reached.
   */
  public static final Address<BrokerHeartbeat, BrokerHeartbeat.Reply> FORWARD_HEARTBEAT =
      new Address<>("rpc.forward-heartbeat");

  /**
   * The stream that carried a broker's heartbeats has broken. Answered by ControllerVerticle. No
   * errors.
   */
  public static final Address<BrokerHeartbeat.StreamBroken, Void> BROKER_STREAM_BROKEN =
      new Address<>("metadata.broker-stream-broken");

  /**
   * Checks whether a process listens at another node's address. Answered by RpcVerticle. No errors.
   */
  public static final Address<ProbeNode, ProbeNode.Result> PROBE_NODE =
      new Address<>("rpc.probe-node");

  /**
   * Committed metadata that a controller on another node has sent. Answered by
   * MetadataFollowerVerticle with the next index that it needs, when the change is announced on
   * this node. No errors.
   */
  public static final Address<MetadataFeed, Long> METADATA_FEED = new Address<>("metadata.feed");

  /**
   * Waits until this node's image has reached an offset of the metadata log, and returns the image.
   * Answered by MetadataVerticle. Error: REQUEST_TIMED_OUT.
   */
  public static final Address<AwaitMetadata, ClusterImage> METADATA_AWAIT =
      new Address<>("metadata.await");

  /**
   * Checks whether this broker could apply a change of its dynamic settings, such as opening
   * another listener; changes nothing. Answered by BrokerListeners. Error: INVALID_REQUEST when it
   * couldn't.
   */
  public static final Address<Alteration, Void> CHECK_ALTERATION =
      new Address<>("node.check-alteration");

  /**
   * A new producer id. Answered by ProducerIdVerticle. Error: COORDINATOR_LOAD_IN_PROGRESS while it
   * waits for a new block of ids from the active controller.
   */
  public static final Address<NextProducerId, Long> NEXT_PRODUCER_ID =
      new Address<>("metadata.next-producer-id");

  /**
   * A new image is committed; sent by ControllerVerticle or MetadataFollowerVerticle. Answered by
   * MetadataVerticle, when it has announced {@link #METADATA_CHANGED}. No errors.
   */
  public static final Address<ImageChange, Void> METADATA_COMMITTED =
      new Address<>("metadata.committed");

  /** The current image. Answered by MetadataVerticle. No errors. */
  public static final Address<CurrentImage, ClusterImage> METADATA_IMAGE =
      new Address<>("metadata.image");

  /**
   * Until when no other broker can have taken over this one's partitions because of missed
   * heartbeats. Announced by BrokerLifecycleVerticle whenever that time changes.
   */
  public static final Announcement<BrokerLease> BROKER_LEASE =
      new Announcement<>("metadata.broker-lease");

  /**
   * A test has moved the node's clock on: what waits for a later date may be due. Announced by
   * GofkaNode.
   */
  public static final Announcement<MovableClock.Moved> CLOCK_MOVED =
      new Announcement<>("node.clock-moved");

  /**
   * This node has a new image. Announced by MetadataVerticle, before the request that caused the
   * change is answered.
   */
  public static final Announcement<ImageChange> METADATA_CHANGED =
      new Announcement<>("metadata.changed");

  /**
   * {@link TransactionAddresses#TRANSACTION_PARTITIONS} on another broker. Answered by RpcVerticle.
   * Errors: those of that address; BROKER_NOT_AVAILABLE or REQUEST_TIMED_OUT when that broker
   * doesn't answer.
   */
  public static final Address<PartitionsInTransaction.Elsewhere, List<ErrorCode>>
      TRANSACTION_PARTITIONS_ELSEWHERE = new Address<>("rpc.transaction-partitions");

  /**
   * {@link TransactionAddresses#TRANSACTION_WRITE_MARKERS} on another broker. Answered by
   * RpcVerticle. Errors: BROKER_NOT_AVAILABLE or REQUEST_TIMED_OUT when that broker doesn't answer.
   */
  public static final Address<
          WriteTransactionMarkers.Elsewhere, List<WriteTransactionMarkers.Written>>
      TRANSACTION_WRITE_MARKERS_ELSEWHERE = new Address<>("rpc.write-markers");

  /**
   * Begins, ends or lists faults made on purpose in this node; replies with those that run
   * afterwards. Answered by FaultVerticle, which exists only with {@code chaos.enabled}. Error:
   * INVALID_REQUEST.
   */
  public static final Address<FaultCommand, List<RunningFault>> FAULTS = new Address<>("fault.all");

  /** Something else is broken on purpose in this node, or nothing any more. By FaultVerticle. */
  public static final Announcement<NodeFaults> FAULTS_CHANGED = new Announcement<>("fault.changed");

  /**
   * The next report for the dashboard of another node. Answered by DashboardVerticle as soon as
   * there is something new, and after a second in any case. No errors.
   */
  public static final Address<ReportAsked, ReportFrame> DASHBOARD_REPORT =
      new Address<>("dashboard.report");

  /**
   * A call of the dashboard from another node. Answered by DashboardVerticle. Errors: those of the
   * call; INVALID_REQUEST when it was refused.
   */
  public static final Address<PassedCall, Buffer> DASHBOARD_CALL = new Address<>("dashboard.call");

  /**
   * Answers a Kafka request of a dashboard in the name of its user: the bytes of a {@link
   * io.gofka.network.RelayedRequest}, and those of the response. Answered by the RequestRelay of a
   * broker.
   */
  public static final Address<Buffer, Buffer> RELAYED_REQUEST = new Address<>("network.relayed");

  /**
   * Checks a user's password; the result is Accepted or Refused. Answered by LoginVerticle.
   * THROTTLING_QUOTA_EXCEEDED while too many checks wait.
   */
  public static final Address<PasswordCheck, LoginResult> CHECK_PASSWORD =
      new Address<>("login.password");

  /**
   * Evaluates one SASL message of a client. Answered by LoginVerticle. THROTTLING_QUOTA_EXCEEDED
   * while too many checks wait, NETWORK_EXCEPTION when an issuer's keys can't be fetched.
   */
  public static final Address<SaslStep, LoginResult> SASL_STEP = new Address<>("login.sasl");

  /**
   * The visualizers that are connected to this node or are configured here, by name, with the
   * address at which other nodes reach them. Answered by RpcVerticle. No errors.
   */
  public static final Address<Visualizers, Map<String, HostPort>> VISUALIZERS =
      new Address<>("rpc.visualizers");

  /**
   * All other nodes that discovery sees. Announced by DiscoveryVerticle, if there is one, at its
   * start even if there are none, whenever that changes, and again every few seconds for those who
   * listen later.
   */
  public static final Announcement<FoundNodes> NODES_FOUND =
      new Announcement<>("discovery.nodes-found");

  private Addresses() {}

  /** Request for {@link #VISUALIZERS}. */
  public record Visualizers() {}

  /** Request for {@link #NEXT_PRODUCER_ID}. */
  public record NextProducerId() {}

  /** Request for {@link #NODE_PARTS}. */
  public record AskParts() {}

  /**
   * The parts of a node.
   *
   * @param shards number of log shards, 0 without the role of a broker
   * @param dataLoops number of event loops with connections of clients
   */
  public record NodeParts(int shards, int dataLoops) {}

  /** Request for {@link #METADATA_IMAGE}. */
  public record CurrentImage() {}
}
