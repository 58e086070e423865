package io.gofka.node.description;

import io.gofka.cluster.rpc.report.PassedCall;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.cluster.NodeLinks;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.Wire;
import io.gofka.protocol.message.DescribeNodesRequest;
import io.gofka.protocol.message.DescribeNodesResponse;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.DescribeNodesResponse.KnownVisualizer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Answers one DescribeNodes: asks the nodes for their descriptions, and compares their clocks. */
final class NodeSurvey {
  private static final short VERSION = 0;
  private static final int MAX_TIMEOUT_MS = 600_000;
  private static final int NO_ID = -1;

  /** A less exact comparison of clocks is repeated once: the first call opens the connection. */
  private static final long GOOD_TOLERANCE_MS = 100;

  /**
   * @param address empty if the node accepts no connections from other nodes
   */
  private record Member(String name, int id, Optional<HostPort> address) {}

  private final String selfName;
  private final OwnDescription own;
  private final NodeLinks links;
  private final Optional<String> detailsOf;
  private final long timeoutMs;

  NodeSurvey(String selfName, OwnDescription own, NodeLinks links, DescribeNodesRequest request) {
    this.selfName = selfName;
    this.own = own;
    this.links = links;
    this.detailsOf = Optional.ofNullable(request.detailsOf());
    this.timeoutMs = Math.max(1, Math.min(request.timeoutMs(), MAX_TIMEOUT_MS));
  }

  Future<DescribeNodesResponse> run(ClusterImage image) {
    Map<String, Member> members = new TreeMap<>();
    image
        .controllers()
        .values()
        .forEach(it -> members.put(it.nodeId(), new Member(it.nodeId(), it.id(), it.address())));
    image
        .brokers()
        .values()
        .forEach(it -> members.put(it.nodeId(), new Member(it.nodeId(), it.id(), it.address())));
    Optional<Member> wanted = detailsOf.map(members::get);
    Future<List<DescribedNode>> nodes =
        wanted.isPresent()
            ? askAll(List.of(wanted.get()), true)
            : askAll(members.values(), false).compose(found -> askVisualizers(found, members));
    return nodes.map(all -> new DescribeNodesResponse().nodes(all));
  }

  /** Only the nodes that a visualizer is connected to know its address. */
  private Future<List<DescribedNode>> askVisualizers(
      List<DescribedNode> found, Map<String, Member> members) {
    Map<String, Member> visualizers = new TreeMap<>();
    for (DescribedNode node : found) {
      for (KnownVisualizer each : node.visualizers()) {
        var address = Optional.of(new HostPort(each.host(), each.port()));
        visualizers.put(each.name(), new Member(each.name(), NO_ID, address));
      }
    }
    visualizers.keySet().removeAll(members.keySet());
    if (detailsOf.isEmpty()) {
      return askAll(visualizers.values(), false)
          .map(more -> Stream.concat(found.stream(), more.stream()).toList());
    }
    Member wanted = visualizers.get(detailsOf.get());
    if (wanted == null) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "the cluster has no node of this name");
    }
    return askAll(List.of(wanted), true);
  }

  private Future<List<DescribedNode>> askAll(Collection<Member> members, boolean withDetails) {
    return Future.all(members.stream().map(member -> describe(member, withDetails)).toList())
        .map(all -> all.<DescribedNode>list());
  }

  private Future<DescribedNode> describe(Member member, boolean withDetails) {
    return askAndTime(member, withDetails)
        .compose(
            node ->
                withDetails || node.clockToleranceMs() <= GOOD_TOLERANCE_MS
                    ? Future.succeededFuture(node)
                    : askAndTime(member, false).otherwise(node))
        .otherwise(NodeSurvey::missing)
        .map(node -> node.name(member.name).nodeId(member.id));
  }

  /** The question has arrived at some time of the round trip; the middle is the best estimate. */
  private Future<DescribedNode> askAndTime(Member member, boolean withDetails) {
    long sentAtMs = Clock.SYSTEM.timestampMs();
    long beganMs = Clock.SYSTEM.nowMs();
    return Contexts.timeout(ask(member, withDetails), timeoutMs)
        .map(
            node -> {
              long oneWayMs = Math.max(0, Clock.SYSTEM.nowMs() - beganMs - node.durationMs()) / 2;
              return node.clockOffsetMs(node.timestampMs() - sentAtMs - oneWayMs)
                  .clockToleranceMs(oneWayMs + 1);
            });
  }

  private Future<DescribedNode> ask(Member member, boolean withDetails) {
    if (member.name.equals(selfName)) {
      return own.describe(withDetails);
    }
    if (member.address.isEmpty()) {
      return Future.failedFuture(
          new ApiException(
              ErrorCode.BROKER_NOT_AVAILABLE, "it accepts no connections from other nodes"));
    }
    String call = withDetails ? PassedCall.DESCRIBE_IN_DETAIL : PassedCall.DESCRIBE;
    return links
        .call(member.name, member.address.get(), call, Buffer.buffer("{}"), timeoutMs)
        .map(NodeSurvey::decode);
  }

  private static DescribedNode missing(Throwable cause) {
    ApiException error =
        cause instanceof ApiException refused
            ? refused
            : new ApiException(ErrorCode.REQUEST_TIMED_OUT, "it doesn't answer");
    boolean isNotReady = error.errorCode() == ErrorCode.COORDINATOR_NOT_AVAILABLE;
    return new DescribedNode()
        .errorCode(error.errorCode().code())
        .errorMessage(isNotReady ? "it is starting or stopping" : error.getMessage());
  }

  static Buffer encode(DescribedNode node) {
    var response = new DescribeNodesResponse().nodes(List.of(node));
    ByteBuf bytes = Wire.toByteBuf(ByteBufAllocator.DEFAULT, response, VERSION);
    try {
      return Buffer.buffer(ByteBufUtil.getBytes(bytes));
    } finally {
      bytes.release();
    }
  }

  private static DescribedNode decode(Buffer answer) {
    return DescribeNodesResponse.read(Unpooled.wrappedBuffer(answer.getBytes()), VERSION)
        .nodes()
        .get(0);
  }
}
