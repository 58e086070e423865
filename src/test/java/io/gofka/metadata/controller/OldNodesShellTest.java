package io.gofka.metadata.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.decision.FeatureDecisions;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.support.InCi;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@InCi
class OldNodesShellTest {
  private static final HostPort ADDRESS = new HostPort("127.0.0.1", 42_002);
  private static final UUID REGISTERED = new UUID(2, 1);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);
  private volatile Future<NodeStatus> greeting = answerOf(REGISTERED);

  @BeforeEach
  void serveGreetings() throws Exception {
    loop.run(() -> bus.serve(RaftAddresses.HELLO, hello -> greeting));
  }

  private static Future<NodeStatus> answerOf(UUID process) {
    return Future.succeededFuture(
        new NodeStatus(
            "c",
            "n2",
            new UUID(2, 2),
            process,
            Set.of(),
            ADDRESS,
            NodeStatus.Standing.JOINED,
            new TreeMap<>(),
            new TreeMap<>(),
            ""));
  }

  private static ClusterImage withNodesUpTo(int gofkaVersion) {
    var features = Images.featuresUpTo(gofkaVersion);
    var address = Optional.of(ADDRESS);
    return Images.apply(
        Images.cluster(1),
        ToRecord.broker(
            new BrokerImage(
                2,
                "n2",
                1,
                REGISTERED,
                List.of(),
                address,
                Optional.empty(),
                true,
                false,
                List.of(),
                features)),
        ToRecord.controller(
            new ControllerImage(3, "n3", REGISTERED, List.of(), address, features)));
  }

  private Set<String> running(ClusterImage image) throws Exception {
    return loop.run(() -> OldNodesShell.running(bus, image));
  }

  @Test
  void registeredProcessesThatAnswerAreFoundOnlyIfTheyAreTooOld() throws Exception {
    assertEquals(Set.of("n2", "n3"), running(withNodesUpTo(4)));
    assertEquals(Set.of(), running(withNodesUpTo(5)));
  }

  @Test
  void nodesThatAreStoppedOrRestartedAreNoObstacle() throws Exception {
    greeting = answerOf(new UUID(2, 9));
    assertEquals(Set.of(), running(withNodesUpTo(4)));

    greeting = Future.failedFuture(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "refused"));
    assertEquals(Set.of(), running(withNodesUpTo(4)));
  }

  @Test
  void nodesThatTheGreetingRefusesAreFoundUntilTheLevelIsRaised() throws Exception {
    greeting = Future.failedFuture(new ApiException(ErrorCode.UNSUPPORTED_VERSION, "too old"));
    ClusterImage old = withNodesUpTo(3);
    assertEquals(Set.of("n2", "n3"), running(old));

    var raise = FeatureDecisions.requiredLevel(old);
    assertEquals(
        Set.of(), running(ImageUpdate.apply(old, old.metadataOffset() + 1, raise).image()));
  }
}
