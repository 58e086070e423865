package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.InvalidProtocolBufferException;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.HelloRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.decision.FeatureDecisions;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.Recovery;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.vertx.core.Future;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Whether nodes of different releases may talk to each other. */
class GreetingsTest {
  /** The recorded greeting of node old1, which speaks version 1, and its answer to a greeting. */
  private static final String OLD_GREETING =
      "080110011aa30112046f6c64311a10bfb09b6a7c1a4bffb600ef607561ebdf2210d5ff6cd013be46"
          + "6a89bd6a581c419ff12a0a434f4e54524f4c4c45522a0642524f4b4552320f0a093132372e302e30"
          + "2e3110a9c3013a034e45574a170a046e657733120f0a093132372e302e302e3110b5c3014a170a04"
          + "6f6c6431120f0a093132372e302e302e3110a9c3014a170a046f6c6432120f0a093132372e302e30"
          + "2e3110aac30152021801";

  private static final String OLD_ANSWER =
      "080110011aa30112046f6c64311a10bfb09b6a7c1a4bffb600ef607561ebdf2210d5ff6cd013be46"
          + "6a89bd6a581c419ff12a0a434f4e54524f4c4c45522a0642524f4b4552320f0a093132372e302e30"
          + "2e3110a9c3013a034e45574a170a046e657733120f0a093132372e302e302e3110b5c3014a170a04"
          + "6f6c6431120f0a093132372e302e302e3110a9c3014a170a046f6c6432120f0a093132372e302e30"
          + "2e3110aac301520218012254084612506e6f6465206e65773320737065616b732076657273696f6e"
          + "73203220746f2032206f66207468652070726f746f636f6c206265747765656e206e6f6465732c20"
          + "6e6f6465206f6c6431203120746f2031";

  private static final String SENTENCE =
      "Nodes old1 and new3 are of releases that can't work together (old1 speaks version 1 of the"
          + " protocol between nodes, new3 version 9): upgrade through 0.5.0, or stop the whole"
          + " cluster and start every node with the same release";

  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private TalkingNode node;
  private Greetings greetings;

  @BeforeEach
  void start() {
    node = new TalkingNode("new3", "one");
    greetings = new Greetings(node.bus, new Leaders(true));
    log.start();
    ((Logger) Loggers.of(Greetings.class)).addAppender(log);
  }

  @AfterEach
  void stop() {
    ((Logger) Loggers.of(Greetings.class)).detachAppender(log);
    node.close();
  }

  private HelloReply reply(HelloRequest greeting) {
    return node.call(() -> greetings.reply(greeting, "127.0.0.1:50000"));
  }

  private void onReply(HelloReply reply) {
    node.call(() -> greetings.onReply(new HostPort("127.0.0.1", 42069), "old1", reply));
  }

  private List<String> logged() {
    return List.copyOf(log.list).stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  private static HelloRequest oldGreeting() throws InvalidProtocolBufferException {
    return HelloRequest.parseFrom(HexFormat.of().parseHex(OLD_GREETING));
  }

  private static HelloReply oldAnswer() throws InvalidProtocolBufferException {
    return HelloReply.parseFrom(HexFormat.of().parseHex(OLD_ANSWER));
  }

  @Test
  void nodeThatIsTooOldIsToldTheRemedy() throws Exception {
    HelloReply reply = reply(oldGreeting());
    assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), reply.getRefusal().getErrorCode());
    assertEquals(SENTENCE, reply.getRefusal().getMessage());
    assertEquals(List.of(SENTENCE), logged());
  }

  @Test
  void nodeOfALaterRecoveryIsRefusedAndReplacesTheQuorumOnlyWhenThisNodeHasCalledIt() {
    List<NodeStatus> witnesses = new CopyOnWriteArrayList<>();
    node.call(() -> node.bus.listen(RaftAddresses.QUORUM_REPLACED, witnesses::add));
    HelloRequest own = node.call(() -> greetings.request(""));
    var recovery = new Recovery(1, new UUID(1, 2), 3, 4, 5, 6);
    var status = own.getStatus().toBuilder().setNodeId("old1").setRecovery(recovery.text());

    HelloReply refusal = reply(own.toBuilder().setStatus(status).build());
    node.call(() -> node.bus.delivered(RaftAddresses.QUORUM_REPLACED));
    assertEquals(
        "node old1 belongs to the quorum of recovery 1-00000000, node new3 to the original quorum",
        refusal.getRefusal().getMessage());
    assertEquals(List.of(), witnesses);

    HelloReply welcome = refusal.toBuilder().clearRefusal().setStatus(status).build();
    HostPort peer = node.status().peers().get("other");
    ApiException refused =
        assertThrows(
            ApiException.class, () -> node.call(() -> greetings.onReply(peer, "", welcome)));
    node.call(() -> node.bus.delivered(RaftAddresses.QUORUM_REPLACED));
    assertEquals(ErrorCode.INCONSISTENT_CLUSTER_ID, refused.errorCode());
    assertEquals(List.of("old1"), witnesses.stream().map(NodeStatus::nodeId).toList());
  }

  /** Discovery also finds a copy of the cluster on which a recovery was rehearsed. */
  @Test
  void nodeOfALaterRecoveryReplacesTheQuorumOnlyAtAnAddressOfThisCluster() {
    List<NodeStatus> witnesses = new CopyOnWriteArrayList<>();
    node.call(() -> node.bus.listen(RaftAddresses.QUORUM_REPLACED, witnesses::add));
    HelloRequest own = node.call(() -> greetings.request(""));
    var recovery = new Recovery(1, new UUID(1, 2), 3, 4, 5, 6);
    var status = own.getStatus().toBuilder().setNodeId("old1").setRecovery(recovery.text());
    HelloReply answer = reply(own).toBuilder().setStatus(status).build();

    assertThrows(ApiException.class, () -> onReply(answer));
    node.call(() -> node.bus.delivered(RaftAddresses.QUORUM_REPLACED));
    assertEquals(List.of(), witnesses);

    var address = Optional.of(new HostPort("127.0.0.1", 42069));
    var registered =
        ToRecord.controller(
            new ControllerImage(1, "old1", new UUID(1, 1), List.of(), address, new TreeMap<>()));
    ClusterImage image = ImageUpdate.apply(ClusterImage.EMPTY, 1, List.of(registered)).image();
    node.serve(ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image));
    assertThrows(ApiException.class, () -> onReply(answer));
    node.call(() -> node.bus.delivered(RaftAddresses.QUORUM_REPLACED));
    assertEquals(List.of("old1"), witnesses.stream().map(NodeStatus::nodeId).toList());
  }

  @Test
  void itsOwnRefusalIsToldInTheSameWords() throws Exception {
    ApiException refused = assertThrows(ApiException.class, () -> onReply(oldAnswer()));
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.errorCode());
    assertEquals(SENTENCE, refused.getMessage());
    assertEquals(List.of(SENTENCE), logged());
  }

  /** Both nodes try again all the time, over several connections. */
  @Test
  void otherReleaseIsLoggedOnceUntilSomethingChanges() throws Exception {
    for (int i = 0; i < 3; i++) {
      reply(oldGreeting());
      assertThrows(ApiException.class, () -> onReply(oldAnswer()));
    }
    assertEquals(List.of(SENTENCE), logged());

    assertFalse(reply(greeting(2, 9)).hasRefusal());
    reply(oldGreeting());
    assertEquals(List.of(SENTENCE, SENTENCE), logged());

    int next = Limits.VERSION + 1;
    reply(greeting(next, next));
    assertEquals(3, logged().size());
  }

  @Test
  void versionBelow9IsRefusedInBothDirections() throws Exception {
    String sentence = SENTENCE.replace("version 1", "versions 2 to 8");
    assertEquals(sentence, reply(greeting(2, 8)).getRefusal().getMessage());

    ApiException refused = assertThrows(ApiException.class, () -> onReply(welcome(2, 8)));
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.errorCode());
    assertEquals(sentence, refused.getMessage());
    assertEquals(List.of(sentence), logged());
  }

  @Test
  void runningControllerOf040IsRefusedOnceTheLevelIsRaised() throws Exception {
    UUID process = Forms.status(oldGreeting().getStatus()).incarnationId();
    var controller =
        new ControllerImage(
            1, "old1", process, List.of(), Optional.empty(), Images.featuresUpTo(4));
    ClusterImage low = Images.apply(ClusterImage.EMPTY, ToRecord.controller(controller));
    var image = new AtomicReference<>(low);
    node.serve(ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image.get()));
    assertFalse(reply(greeting(2, 9)).hasRefusal());

    var raise = FeatureDecisions.requiredLevel(low);
    image.set(ImageUpdate.apply(low, low.metadataOffset() + 1, raise).image());
    assertEquals(
        "Node old1 runs a release before 0.5.0: start it with the release of node new3",
        reply(greeting(2, 9)).getRefusal().getMessage());
    assertThrows(ApiException.class, () -> onReply(welcome(2, 9)));

    var upgraded = node.call(() -> greetings.request("")).getStatus().toBuilder().setNodeId("old1");
    assertFalse(reply(greeting(9, 9).toBuilder().setStatus(upgraded).build()).hasRefusal());
  }

  @Test
  void releaseThatIsTooNewIsReachedThroughAnother() throws Exception {
    int next = Limits.VERSION + 1;
    String refusal = reply(greeting(next, next)).getRefusal().getMessage();
    assertTrue(refusal.contains("upgrade through a release in between"), refusal);
  }

  @Test
  void nextReleaseSpeaksTheVersionThatBothKnow() throws Exception {
    assertWelcome(Limits.VERSION, Limits.VERSION + 1, Limits.VERSION);
  }

  @Test
  void release050IsWelcome() throws Exception {
    assertWelcome(2, 9, 9);
  }

  private void assertWelcome(int least, int latest, int common) throws Exception {
    HelloRequest other = greeting(least, latest);
    HelloReply reply = reply(other);
    assertFalse(reply.hasRefusal());
    assertEquals(Commands.all().size(), reply.getCommandsCount());
    assertEquals(common, Greetings.commonVersion(other.getVersion()));
    onReply(welcome(least, latest));
  }

  private static HelloRequest greeting(int least, int latest) throws Exception {
    return oldGreeting().toBuilder().setLeastVersion(least).setVersion(latest).build();
  }

  private static HelloReply welcome(int least, int latest) throws Exception {
    return oldAnswer().toBuilder().setLeastVersion(least).setVersion(latest).clearRefusal().build();
  }
}
