package io.gofka.cluster.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.gofka.cluster.rpc.metadata.Leaders;
import io.gofka.cluster.rpc.proto.HelloReply;
import io.gofka.cluster.rpc.proto.ProofReply;
import io.gofka.cluster.rpc.proto.ProofRequest;
import io.gofka.common.ApiException;
import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who gets a connection to a node with {@code server.cluster.secret}. */
@InCi
class ClusterSecretTest {
  private static final String OLD = "the-old-secret-of-the-cluster";
  private static final String NEW = "the-new-secret-of-the-cluster";
  private static final ClusterSecret ONLY_OLD = new ClusterSecret(List.of(OLD), true);
  private static final ClusterSecret ONLY_NEW = new ClusterSecret(List.of(NEW), true);
  private static final ClusterSecret BOTH = new ClusterSecret(List.of(NEW, OLD), true);
  private static final ClusterSecret OPTIONAL = new ClusterSecret(List.of(OLD), false);

  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final List<TalkingNode> nodes = new ArrayList<>();

  @BeforeEach
  void watchLog() {
    log.start();
    ((Logger) Loggers.of(SecretRefusals.class)).addAppender(log);
  }

  @AfterEach
  void stop() {
    ((Logger) Loggers.of(SecretRefusals.class)).detachAppender(log);
    nodes.forEach(TalkingNode::close);
    assertFalse(logged().toString().contains("secret-of-the-cluster"));
  }

  private List<String> logged() {
    synchronized (log) {
      return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
  }

  private static RpcSettings settings(ClusterSecret secret) {
    return new RpcSettings(
        new HostPort("127.0.0.1", 0),
        List.of(),
        false,
        50,
        3,
        Optional.empty(),
        secret,
        Optional.empty(),
        Hang.NEVER_MS);
  }

  private TalkingNode node(String name, ClusterSecret secret) {
    nodes.add(new TalkingNode(name, "cluster-one", settings(secret)));
    return nodes.get(nodes.size() - 1);
  }

  /** Connects with the name of {@code from}; returns the name of the node that has answered. */
  private static String connect(TalkingNode from, ClusterSecret secret, HostPort to) {
    Greetings greetings = new Greetings(from.bus, new Leaders(true));
    return from.call(
            () ->
                new NodeDialer(from.vertx, settings(secret), greetings, new SplittableRandom(1))
                    .dial(to, "")
                    .onSuccess(NodeConnection::close))
        .remote()
        .nodeId();
  }

  private static String refusal(TalkingNode from, ClusterSecret secret, HostPort to) {
    return assertThrows(ApiException.class, () -> connect(from, secret, to)).getMessage();
  }

  @Test
  void neighbouringStepsOfIntroducingAndChangingTheSecretWorkTogether() {
    List<ClusterSecret> steps = List.of(ClusterSecret.NONE, OPTIONAL, ONLY_OLD, BOTH, ONLY_NEW);
    for (ClusterSecret step : steps) {
      node("n" + nodes.size(), step);
    }
    for (int from = 0; from < steps.size(); from++) {
      for (int to = Math.max(0, from - 1); to <= Math.min(steps.size() - 1, from + 1); to++) {
        assertEquals("n" + to, connect(nodes.get(from), steps.get(from), nodes.get(to).address()));
      }
    }
  }

  @Test
  void anotherSecretIsRefusedOnBothSidesAlsoWhenNoneIsRequired() {
    TalkingNode server = node("a", OPTIONAL);
    String same =
        "server.cluster.secret than this node: give all nodes of the cluster the same one";
    String sentence = "the node at " + server.address() + " has another " + same;

    assertEquals(sentence, refusal(node("b", ONLY_NEW), ONLY_NEW, server.address()));

    assertEquals(
        List.of(
            "Refused: node b has another " + same + " (connection from 127.0.0.1)",
            "No connection: " + sentence),
        logged());
  }

  @Test
  void nodeWithoutSecretIsRefusedInBothDirectionsAndLoggedOnce() {
    TalkingNode with = node("a", ONLY_NEW);
    TalkingNode without = node("b", ClusterSecret.NONE);
    String sentence =
        "node b has not proved server.cluster.secret, which is required: give all nodes of the"
            + " cluster the same one";
    List<Object> heard = new ArrayList<>();
    with.listen(RaftAddresses.NODE_CONNECTED, heard::add);
    without.listen(RaftAddresses.NODE_CONNECTED, heard::add);

    assertEquals(sentence, refusal(without, ClusterSecret.NONE, with.address()));
    assertEquals(sentence, refusal(without, ClusterSecret.NONE, with.address()));
    assertEquals(List.of("Refused: " + sentence + " (connection from 127.0.0.1)"), logged());
    assertTrue(refusal(with, ONLY_NEW, without.address()).contains("has no server.cluster.secret"));
    assertEquals(List.of(), heard);
  }

  @Test
  void strangerLearnsNothingAboutTheCluster() {
    SecretCheck check = new SecretCheck(ONLY_NEW);
    ProofReply challenge = check.onRequest(first(SecretProofs.newNonce()), "a");
    HelloReply refusal = new SecretRefusals().clientHasNone("b", "127.0.0.1");

    assertEquals(ProofReply.newBuilder().setNonce(challenge.getNonce()).build(), challenge);
    assertEquals(
        ProofReply.getDefaultInstance(),
        check.onRequest(second(List.of(SecretProofs.newNonce())), "a"));
    assertEquals("", refusal.getStatus().getClusterId());
    assertEquals("unknown", refusal.getStatus().getNodeId());
    assertFalse(check.admits("b", "a"));
  }

  @Test
  void proofCountsOnlyForItsConnectionItsDirectionAndItsNames() {
    ByteString nonce = SecretProofs.newNonce();
    SecretCheck check = new SecretCheck(ONLY_NEW);
    SecretProofs proofs =
        new SecretProofs(nonce, check.onRequest(first(nonce), "a").getNonce(), "b", "a");
    List<ByteString> ofClient = proofs.ofClient(ONLY_NEW);
    assertFalse(check.admits("b", "a"));
    ByteString ofServer = check.onRequest(second(ofClient), "a").getProof();

    assertTrue(check.admits("b", "a"));
    assertTrue(proofs.isOfServer(ONLY_NEW, ofServer, "a"));

    assertFalse(check.admits("c", "a"));
    assertFalse(check.admits("b", ""));
    assertFalse(proofs.isOfServer(ONLY_NEW, ofServer, "c"));
    assertFalse(proofs.isOfServer(ONLY_NEW, ofClient.get(0), "a"));
    assertEquals(Optional.empty(), proofs.answer(ONLY_NEW, List.of(ofServer), "a"));

    SecretCheck replayed = new SecretCheck(ONLY_NEW);
    replayed.onRequest(first(nonce), "a");
    replayed.onRequest(second(ofClient), "a");
    assertEquals(Optional.of("b"), replayed.failedNodeId());
    assertThrows(IllegalArgumentException.class, () -> replayed.onRequest(second(ofClient), "a"));
  }

  private static ProofRequest first(ByteString nonce) {
    return ProofRequest.newBuilder().setNonce(nonce).setNodeId("b").setToNodeId("a").build();
  }

  private static ProofRequest second(List<ByteString> proofs) {
    return ProofRequest.newBuilder().addAllProofs(proofs).build();
  }
}
