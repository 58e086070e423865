package io.gofka.mirror.plan;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeConfigsResponse;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.DescribeGroupsResponse.DescribedGroup;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source has two brokers, and each coordinates one group. */
class ScriptedSourceTest {
  /** A backup reads twice even if it doesn't wait. */
  private static final int MORE_THAN_TWO_READINGS = 3;

  private final Vertx vertx = TestVertx.forTest();
  private final TwoClusters both = new TwoClusters("scripted");
  private final Queue<Supplier<ListGroupsResponse>> listsOfSecond = new ConcurrentLinkedQueue<>();
  private volatile ErrorCode ofSecond = ErrorCode.NONE;
  private volatile ErrorCode ofSecondsOffsets = ErrorCode.NONE;
  private ScriptedCluster nodes;
  private Gofka source;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 2, this::answer);
    nodes.create(TopicImage.CONSUMER_OFFSETS, 2);
    source = Gofka.connect(nodes.node(1).address().toString());
  }

  @AfterEach
  void stop() {
    source.close();
  }

  private ApiMessage answer(int nodeId, Asked asked) {
    String group = "g" + nodeId;
    return switch (asked.key()) {
      case LIST_GROUPS -> {
        Supplier<ListGroupsResponse> scripted = nodeId == 2 ? listsOfSecond.poll() : null;
        yield scripted != null
            ? scripted.get()
            : new ListGroupsResponse()
                .errorCode((nodeId == 2 ? ofSecond : ErrorCode.NONE).code())
                .groups(List.of(new ListedGroup().groupId(group)));
      }
      case DESCRIBE_GROUPS ->
          new DescribeGroupsResponse()
              .groups(List.of(new DescribedGroup().groupId(group).groupState("Empty")));
      case OFFSET_FETCH ->
          new OffsetFetchResponse()
              .groups(
                  List.of(
                      new OffsetFetchResponseGroup()
                          .groupId(group)
                          .errorCode((nodeId == 2 ? ofSecondsOffsets : ErrorCode.NONE).code())));
      case DESCRIBE_CONFIGS -> settingsOfANewTopic();
      default -> null;
    };
  }

  private DescribeConfigsResponse settingsOfANewTopic() {
    nodes.create("orders", 1);
    var retention = new DescribeConfigsResourceResult().name("retention.ms").value("1");
    var orders = new DescribeConfigsResult().resourceName("orders").configs(List.of(retention));
    return new DescribeConfigsResponse().results(List.of(orders));
  }

  private Listing<SourceView> read() {
    return new SourceReader(Tools.of(source), both.mirror()).read(both.image).await().atMost(LIMIT);
  }

  @Test
  void topicThatIsCreatedAgainWhileItIsReadDoesNotGiveItsRetentionToTheCopy() {
    nodes.create("orders", 1);
    both.atSource("orders", nodes.topicId("orders"), 1, Listing.of(TwoClusters.settings()));
    both.carryOut(both.plan());

    both.carryOut(both.plan(read()));

    assertEquals("-1", both.overrides("orders").get("retention.ms"));
  }

  @Test
  void sourceWithoutDescribeConfigsIsCopiedAndNothingExpiresHere() {
    nodes.offerOnly(EnumSet.complementOf(EnumSet.of(ApiKey.DESCRIBE_CONFIGS)));
    nodes.create("orders", 1);
    MirrorPlan plan = both.plan(read());
    both.carryOut(plan);
    assertEquals("-1", both.overrides("orders").get("retention.ms"));
    assertEquals(
        List.of(MirrorPlan.Kind.SETTINGS_OMITTED),
        plan.problems().stream().map(MirrorPlan.Problem::kind).toList());
  }

  @Test
  void onlyTheSourcesOwnTopicsAreLeftOut() {
    List.of("__connect-offsets", "__remote_log_metadata", "__strimzi_canary", "_confluent-metrics")
        .forEach(name -> nodes.create(name, 1));
    Set<String> selected = read().value().orElseThrow().topics().keySet();
    assertEquals(
        List.of("__connect-offsets"), selected.stream().filter(it -> it.startsWith("_")).toList());
  }

  @Test
  void groupWhoseOffsetsAreRefusedIsNamedAndItsCoordinatorHasNotFailed() {
    ofSecondsOffsets = ErrorCode.GROUP_AUTHORIZATION_FAILED;
    var groups = read().value().orElseThrow().groups();
    assertEquals("", groups.failure());
    assertEquals("GROUP_AUTHORIZATION_FAILED", groups.value().orElseThrow().get("g2").failure());
  }

  @Test
  void coordinatorThatIsDownHoldsUpOnlyItsOwnGroups() {
    ofSecond = ErrorCode.COORDINATOR_NOT_AVAILABLE;
    assertOnlyTheFirstGroupIsRead("broker 2: ");
  }

  @Test
  void groupsThatNoBrokerCoordinatesAreNotTakenForAbsent() throws Exception {
    nodes.stop(2);
    nodes.lead(new TopicPartition(TopicImage.CONSUMER_OFFSETS, 1), -1);
    assertOnlyTheFirstGroupIsRead("__consumer_offsets-1 has no leader");
  }

  @Test
  void groupsWhoseCoordinatorMovesWhileTheyAreListedAreNotTakenForAbsent() {
    listsOfSecond.add(this::listBetweenTwoElections);
    assertOnlyTheFirstGroupIsRead("broker 2: the coordinator of __consumer_offsets-1 is moving");
  }

  @Test
  void backupWaitsForACoordinatorThatMoves() {
    listsOfSecond.addAll(
        Collections.nCopies(MORE_THAN_TWO_READINGS, this::listBetweenTwoElections));
    assertBackupReadsBothGroups();
  }

  @Test
  void backupWaitsForACoordinatorThatLoads() {
    short loading = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code();
    listsOfSecond.addAll(
        Collections.nCopies(
            MORE_THAN_TWO_READINGS, () -> new ListGroupsResponse().errorCode(loading)));
    assertBackupReadsBothGroups();
  }

  @Test
  void backupReadsAgainAfterABrokerHasFailed() {
    listsOfSecond.add(
        () -> new ListGroupsResponse().errorCode(ErrorCode.COORDINATOR_NOT_AVAILABLE.code()));
    assertBackupReadsBothGroups();
  }

  @Test
  void localGroupWhoseCoordinatorMovesIsNotTakenForAbsent() {
    listsOfSecond.add(this::listBetweenTwoElections);
    assertBothGroupsAreLocal();
  }

  /** Gofka 0.3.0 answers the mirror of its own cluster in this way. */
  @Test
  void localGroupsAreReadFromABrokerThatWithholdsLeaders() {
    nodes.withholdLeaders(2);
    assertBothGroupsAreLocal();
  }

  private void assertBothGroupsAreLocal() {
    Tools own = Tools.of(source);
    var groups = new SourceReader(own, both.mirror()).localGroups(own).await().atMost(LIMIT);

    assertEquals("", groups.failure());
    assertEquals(Set.of("g1", "g2"), groups.value().orElseThrow().keySet());
  }

  /** The broker leads before and after its answer, but not when it lists its groups. */
  private ListGroupsResponse listBetweenTwoElections() {
    var partition = new TopicPartition(TopicImage.CONSUMER_OFFSETS, 1);
    nodes.lead(partition, 1);
    nodes.lead(partition, 2);
    return new ListGroupsResponse();
  }

  private void assertBackupReadsBothGroups() {
    var reader = new SourceReader(Tools.of(source), both.mirror());
    var groups = reader.read(List.of()).await().atMost(LIMIT).value().orElseThrow().groups();

    assertEquals("", groups.failure());
    assertEquals(Set.of("g1", "g2"), groups.value().orElseThrow().keySet());
  }

  private void assertOnlyTheFirstGroupIsRead(String cause) {
    Listing<SourceView> view = read();

    assertEquals(Set.of("g1"), view.value().orElseThrow().groups().value().orElseThrow().keySet());
    List<MirrorPlan.Problem> problems = both.plan(view).problems();
    assertEquals(
        List.of(MirrorPlan.Kind.GROUPS_UNREADABLE),
        problems.stream().map(MirrorPlan.Problem::kind).toList());
    String message = problems.get(0).message();
    assertTrue(message.startsWith("Some of the source's groups can't be read: " + cause), message);
  }
}
