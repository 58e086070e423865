package io.gofka.metadata.command;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;

/** The addresses on the way between a node and the active controller. */
public final class CommandAddresses {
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

  /** A sentence without the full stop; empty for no harm. Answered by BeforeStopVerticle. */
  public static final Address<AskToStop.Harm, String> STOP_HARM =
      new Address<>("metadata.stop-harm");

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

  private CommandAddresses() {}

  /** Request for {@link #NEXT_PRODUCER_ID}. */
  public record NextProducerId() {}
}
