package io.gofka.cluster.rpc.replica;

import static io.gofka.cluster.rpc.ReplicaMessages.acked;
import static io.gofka.cluster.rpc.ReplicaMessages.batches;
import static io.gofka.cluster.rpc.ReplicaMessages.pushed;
import static io.gofka.cluster.rpc.TalkingNode.await;
import static io.gofka.cluster.rpc.TalkingNode.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.cluster.rpc.NodeTls;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.TalkingNode;
import io.gofka.common.ClusterSecret;
import io.gofka.common.HostPort;
import io.gofka.common.NodeFaults;
import io.gofka.common.NodeFaults.LinkFault;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TlsSettings;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.platform.PlatformAddresses;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stream between a leader and a follower, on a link that is slowed or cut on purpose. */
@InCi
class ReplicaLinkFaultsTest {
  private static final int LEADER = 1;
  private static final int FOLLOWER = 2;
  private static final int PUSHES = 12;
  private static final NodeFaults SLOW =
      new NodeFaults(false, false, Map.of(NodeFaults.ALL_NODES, new LinkFault(false, false, 5, 5)));

  @TempDir Path folder;

  private final ByteBuf records = batches(2, 100_000, 0);
  private ReplicatingNode leader;
  private ReplicatingNode follower;

  private void start(RpcSettings settings) {
    leader = new ReplicatingNode(LEADER, 10, settings);
    follower = new ReplicatingNode(FOLLOWER, 20, settings);
  }

  @AfterEach
  void stop() {
    follower.close();
    leader.close();
    records.release();
  }

  private RpcSettings withTls() throws IOException {
    Instant until = Instant.parse("2200-01-01T00:00:00Z");
    var ca = new CertificateAuthority("CN=ca", Instant.EPOCH, until);
    Identity own = ca.issue("CN=node", List.of("127.0.0.1"), Instant.EPOCH, until);
    Path keys = Files.writeString(folder.resolve("node.pem"), own.keyPem() + own.chainPem());
    Path trusted = Files.writeString(folder.resolve("ca.pem"), ca.identity().chainPem());
    var tls =
        new NodeTls(
            TlsSettings.of(
                Map.of(
                    "ssl.keystore.location", keys.toString(),
                    "ssl.truststore.location", trusted.toString())),
            true,
            "");
    tls.load();
    return new RpcSettings(
        new HostPort("127.0.0.1", 0),
        List.of(),
        false,
        50,
        3,
        Optional.empty(),
        ClusterSecret.NONE,
        Optional.of(tls),
        Hang.NEVER_MS);
  }

  /** Returns when the fault is on the connection. */
  private void setFaults(ReplicatingNode node, NodeFaults faults) {
    node.node.announce(PlatformAddresses.FAULTS_CHANGED, faults);
    node.awaitTurns();
  }

  private Future<?> pushAll() {
    return Future.all(
        IntStream.range(0, PUSHES)
            .mapToObj(i -> leader.push(FOLLOWER, pushed(0, i, i + 1, records.retainedDuplicate())))
            .toList());
  }

  private void assertAllArriveOnTheSameStream() {
    for (int i = 0; i < PUSHES; i++) {
      Pushed arrived = (Pushed) next(follower.fromLeaders);
      assertEquals(i, arrived.fromOffset());
      assertEquals(records, arrived.records());
    }
    assertEquals(List.of(acked(0, 1, 7)), next(leader.fromFollowers).messages());
    assertEquals(List.of(), List.copyOf(leader.streams));
    assertEquals(List.of(), List.copyOf(follower.streams));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void streamBeginsOnASlowLinkAndContinuesWhenTheFaultEnds(boolean hasTls) throws IOException {
    start(hasTls ? withTls() : TalkingNode.SETTINGS);
    setFaults(leader, SLOW);
    setFaults(follower, SLOW);
    follower.follow(leader);
    Future<?> sent = pushAll();
    await(follower.tell(LEADER, acked(0, 1, 7)));
    setFaults(leader, NodeFaults.NONE);
    assertAllArriveOnTheSameStream();
    await(sent);
  }

  @Test
  void cutLinkHoldsEverythingBackUntilItIsHealed() {
    start(TalkingNode.SETTINGS);
    follower.follow(leader);
    setFaults(leader, NodeFaults.CUT_OFF);
    Future<?> sent = pushAll();
    await(follower.tell(LEADER, acked(0, 1, 7)));
    follower.awaitTurns();
    leader.awaitTurns();
    assertFalse(sent.isComplete());
    assertEquals(0, follower.fromLeaders.size() + leader.fromFollowers.size());

    setFaults(leader, NodeFaults.NONE);
    assertAllArriveOnTheSameStream();
    await(sent);
  }

  @Test
  void recordsOnACutLinkAreReleasedWhenTheStreamEnds() {
    start(TalkingNode.SETTINGS);
    follower.follow(leader);
    setFaults(leader, NodeFaults.CUT_OFF);
    Future<?> sent = pushAll();
    leader.awaitTurns();
    leader.sees(
        ReplicatingNode.image(
            40, LEADER, List.of(leader.registration(), follower.registration(40))));
    leader.awaitStream(FOLLOWER, false, false);
    follower.awaitStream(LEADER, true, false);
    await(sent.otherwiseEmpty());
    leader.awaitTurns();
    assertFalse(sent.succeeded());
    assertEquals(1, records.refCnt());
  }
}
