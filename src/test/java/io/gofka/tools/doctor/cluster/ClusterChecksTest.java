package io.gofka.tools.doctor.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.client.OpenTransaction;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.DiskHealth;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProtectionRule;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.SyncTrouble;
import io.gofka.protocol.message.DescribeDamageResponse;
import io.gofka.protocol.message.DescribeDamageResponse.ListedRange;
import io.gofka.protocol.message.DescribeDamageResponse.ListedReplica;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedCertificate;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedDirectory;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedPort;
import io.gofka.protocol.message.ListSetAsideResponse.ListedFolder;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.ClusterDescription.Quorum;
import io.gofka.tools.aside.BrokerFolder;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Diagnosis;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import io.gofka.tools.doctor.PortKind;
import io.gofka.tools.doctor.cluster.ClusterFacts.LogDirectory;
import io.gofka.tools.doctor.cluster.ClusterFacts.TopicRules;
import io.gofka.tools.scrub.BrokerDamage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test damages the facts of a safe cluster of three nodes in one way. */
class ClusterChecksTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

  private final List<DescribedNode> nodes = new ArrayList<>();
  private final List<MetadataResponseBroker> brokers = new ArrayList<>();
  private final List<Node> voters = new ArrayList<>();
  private final List<LogDirectory> directories = new ArrayList<>();
  private final List<BrokerFolder> setAside = new ArrayList<>();
  private final List<OpenTransaction> transactions = new ArrayList<>();
  private final DescribeDamageResponse damage = new DescribeDamageResponse();
  private Quorum quorum = new Quorum(OptionalInt.of(1), 1, 1);
  private PartitionLayout partition = layout(1, List.of(1, 2, 3), List.of(1, 2, 3));
  private Map<TopicPartition, List<Integer>> adding = Map.of();
  private TopicRules rules = new TopicRules("orders", 2, false);

  @BeforeEach
  void safeCluster() {
    for (int id = 1; id <= 3; id++) {
      nodes.add(new DescribedNode().nodeId(id).release("0.3.0").hasAuthorizer(true));
      brokers.add(new MetadataResponseBroker().nodeId(id).rack("rack" + id));
      voters.add(voter(id, 0));
    }
  }

  private static Node voter(int id, long silentMs) {
    OptionalLong ago = OptionalLong.of(silentMs);
    var role =
        new Controller(
            ControllerRole.VOTER, new UUID(0, id), List.of(), ago, ago, ago, ago, Optional.empty());
    return new Node(id, Optional.empty(), Optional.empty(), Optional.of(role));
  }

  private static PartitionLayout layout(int leader, List<Integer> replicas, List<Integer> isr) {
    return new PartitionLayout(ORDERS, leader, 0, replicas, isr);
  }

  private List<Finding> findings() {
    return ClusterChecks.of(
        new ClusterFacts(
            NOW,
            Known.all(List.of(new ClusterDescription("c", quorum, voters))),
            Known.all(brokers),
            Known.all(
                List.of(new TopicLayout("orders", new UUID(1, 1), false, List.of(partition)))),
            adding,
            Known.all(List.of()),
            List.of(),
            Known.all(List.of(rules)),
            Known.all(List.of()),
            Known.all(directories),
            Known.all(setAside),
            Known.all(List.of(BrokerDamage.of(1, damage))),
            Known.all(List.of(new ClusterFacts.SharedSettings(false, ProtectionRule.NONE))),
            Known.all(transactions),
            Known.all(nodes),
            Known.all(List.of())));
  }

  private void assertProblems(String... expected) {
    assertEquals(
        List.of(expected),
        findings().stream()
            .filter(it -> it.status() != Status.OK)
            .map(it -> it.status() + " " + it.cause().map(Cause::name).orElse(it.check().name()))
            .toList());
  }

  @Test
  void safeClusterPassesEveryCheck() {
    assertProblems();
    assertEquals(
        Stream.of(Check.values()).filter(Check::isOfEveryCluster).toList(),
        findings().stream().map(Finding::check).toList());
  }

  @Test
  void withoutFactsNoCheckPasses() {
    var facts =
        new ClusterFacts(
            NOW,
            Known.none("a"),
            Known.none("b"),
            Known.none("c"),
            Map.of(),
            Known.all(List.of()),
            List.of(),
            Known.none("d"),
            Known.none("defaults"),
            Known.none("e"),
            Known.none("f"),
            Known.none("g"),
            Known.none("h"),
            Known.none("i"),
            Known.none("j"),
            Known.none("k"));
    assertEquals(
        Collections.nCopies(findings().size(), Status.NOT_CHECKED),
        ClusterChecks.of(facts).stream().map(Finding::status).toList());
  }

  @Test
  void damageWarnsDuringItsRepairAndFailsAfterAFailedRepair() {
    var range = new ListedRange().topic("orders").startOffset(10).endOffset(20);
    damage.damagedReplicas(1).damage(List.of(range));
    assertProblems("WARNING RECORDS_IN_REPAIR");
    range.problem("No other replica runs.");
    assertProblems("FAILURE RECORDS_DAMAGED");
  }

  @Test
  void replicaThatWaitsAtDamageIsAFailure() {
    damage.unscrubbed(List.of(new ListedReplica().topic("orders").problem("").damagedOffset(0)));
    assertProblems("FAILURE RECORDS_DAMAGED");
  }

  @Test
  void replicaThatIsNotScrubbedDoesNotCountAsUndamaged() {
    damage.unscrubbed(List.of(new ListedReplica().topic("orders").problem("It is offline.")));
    assertProblems("NOT_CHECKED DAMAGE");
  }

  @Test
  void quorumNeedsALeaderAndThreeVotersThatAnswer() {
    voters.set(2, voter(3, 10_001));
    assertProblems("WARNING CONTROLLER_MISSING");
    voters.remove(2);
    assertProblems("WARNING FEW_CONTROLLERS");
    quorum = Quorum.UNKNOWN;
    assertProblems("FAILURE NO_CONTROLLER");
  }

  @Test
  void controllerThatRunsWithAnotherDirectoryHasLostItsVote() {
    OptionalLong now = OptionalLong.of(0);
    var lostVote = Optional.of(new UUID(0, 3));
    var emptied =
        new Controller(
            ControllerRole.OBSERVER, new UUID(1, 3), List.of(), now, now, now, now, lostVote);
    voters.set(2, new Node(3, Optional.empty(), Optional.empty(), Optional.of(emptied)));
    assertProblems("WARNING VOTE_LOST");
  }

  @Test
  void nodeThatDoesNotAnswerIsNamedBeforeTheControllersNoticeIt() {
    nodes.get(2).errorCode(ErrorCode.UNSUPPORTED_VERSION.code());
    assertEquals(List.of("OK"), ofNodes());
    nodes.get(2).errorCode(ErrorCode.REQUEST_TIMED_OUT.code());
    assertEquals(List.of("NO_ANSWER"), ofNodes());
    voters.set(2, voter(3, 10_001));
    assertEquals(List.of("CONTROLLER_MISSING"), ofNodes());
  }

  @Test
  void stalledDiskIsNamedAndExplainsTheMissingVote() {
    var directory = new DescribedDirectory().path("/data").totalBytes(100).usableBytes(90);
    nodes.get(2).directories(List.of(directory.diskHealth(DiskHealth.SLOW.code())));
    assertProblems();
    directory.diskHealth(DiskHealth.RECOVERING.code());
    assertProblems("WARNING DISK_STALLED");
    directory.diskHealth(DiskHealth.HUNG.code());
    voters.set(2, voter(3, 10_001));
    assertProblems("WARNING CONTROLLER_MISSING", "FAILURE DISK_STALLED");
    assertEquals(
        "See the check of the disks: a controller can't vote while its disk hangs.",
        findings().get(0).remedy().orElseThrow());
  }

  @Test
  void slowSyncsAreNamedUnlessAStallExplainsThem() {
    var directory = new DescribedDirectory().path("/data").totalBytes(100).usableBytes(90);
    directory.unknownTaggedFields(GofkaField.SYNC_TROUBLE.of(new SyncTrouble(240, false)));
    nodes.get(2).directories(List.of(directory));
    assertProblems("WARNING DISK_TOO_SLOW");
    directory.diskHealth(DiskHealth.RECOVERING.code());
    assertProblems("WARNING DISK_STALLED");
  }

  private List<String> ofNodes() {
    return findings().stream()
        .filter(it -> it.check() == Check.NODES)
        .map(it -> it.cause().map(Cause::name).orElse(it.status().name()))
        .toList();
  }

  @Test
  void partitionGetsWorseWithEachLostReplica() {
    partition = layout(1, List.of(1, 2, 3), List.of(1, 2));
    assertProblems("WARNING UNDER_REPLICATED");
    partition = layout(1, List.of(1, 2, 3), List.of(1));
    assertProblems("WARNING UNDER_REPLICATED", "FAILURE BELOW_MIN_ISR");
    partition = layout(-1, List.of(1, 2, 3), List.of());
    assertProblems("FAILURE NO_LEADER");
  }

  @Test
  void brokerMayStopOnlyWhileEveryIsrIsAboveItsMinimum() {
    assertEquals(
        "Records with acks=all are on two disks or more, and one broker may stop.",
        textOf(Check.MIN_INSYNC_REPLICAS));
    partition = layout(1, List.of(1, 2, 3), List.of(1, 2));
    assertEquals(
        "Records with acks=all are on two disks or more. Stop no further broker, because no in-sync replica is spare in partition orders-0.",
        textOf(Check.MIN_INSYNC_REPLICAS));
    partition = layout(-1, List.of(1, 2, 3), List.of());
    assertFalse(textOf(Check.MIN_INSYNC_REPLICAS).contains("may stop"));
  }

  private String textOf(Check check) {
    return findings().stream().filter(it -> it.check() == check).findFirst().orElseThrow().text();
  }

  @Test
  void replicaThatAReassignmentAddsMayBeOutOfSync() {
    partition = layout(1, List.of(1, 2, 3), List.of(1, 2));
    adding = Map.of(ORDERS, List.of(3));
    assertProblems();
  }

  @Test
  void singleReplicaIsNeverBelowItsMinimum() {
    partition = layout(1, List.of(1), List.of(1));
    assertProblems("WARNING SINGLE_REPLICA", "WARNING MIN_ISR_TOO_LOW");
    assertEquals(
        List.of("Run 'gofka topics set-replicas orders --replicas 3'."),
        findings().stream().flatMap(it -> it.remedy().stream()).distinct().toList());
  }

  @Test
  void topicSettingsThatLoseRecordsOrStopWritesAreNamed() {
    rules = new TopicRules("orders", 1, true);
    assertProblems("WARNING MIN_ISR_TOO_LOW", "WARNING UNCLEAN_ELECTION");
    rules = new TopicRules("orders", 3, false);
    assertProblems("WARNING MIN_ISR_TOO_HIGH");
  }

  @Test
  void replicasShareARackOnlyIfThereIsNoOtherRack() {
    brokers.get(2).rack("rack1");
    assertProblems();
    brokers.add(new MetadataResponseBroker().nodeId(4).rack("rack3"));
    assertProblems("WARNING REPLICAS_SHARE_RACK");
    brokers.get(3).rack(null);
    assertProblems("WARNING RACK_MISSING");
    brokers.forEach(broker -> broker.rack("one"));
    assertProblems("WARNING REPLICAS_SHARE_RACK");
    brokers.forEach(broker -> broker.rack(null));
    assertProblems("NOT_CHECKED RACKS");
  }

  @Test
  void diskThatBothAnswersNameIsReportedOnce() {
    var own = new DescribedDirectory().path("/data").totalBytes(100).usableBytes(15);
    nodes.get(0).directories().add(own);
    directories.add(new LogDirectory(1, "/data", false, 100, 20));
    assertProblems();
    own.usableBytes(14);
    assertProblems("WARNING DISK_NEARLY_FULL");
    own.usableBytes(4);
    assertProblems("FAILURE DISK_NEARLY_FULL");
    own.totalBytes(-1);
    directories.set(0, new LogDirectory(1, "/data", true, -1, -1));
    assertProblems("FAILURE DIRECTORY_OFFLINE", "NOT_CHECKED DISKS");
  }

  @Test
  void keptFoldersThatFillADiskComeFirstAndNobodyIsToldToReplaceIt() {
    var own = new DescribedDirectory().path("/data").totalBytes(100).usableBytes(0);
    nodes.get(0).directories().add(own);
    directories.add(new LogDirectory(1, "/data", true, -1, -1));
    partition = layout(2, List.of(1, 2, 3), List.of(2, 3));
    var folder = new ListedFolder().topic("orders").directory("/data").expiresAtMs(-1);
    setAside.add(new BrokerFolder(1, folder.sizeBytes(55)));

    List<Finding> findings = new Diagnosis(findings()).findings();
    assertEquals(
        "Kept folders take 55% of the disk of /data on node 1, which has only 0% free.",
        findings.get(0).text());
    assertEquals(Status.FAILURE, findings.get(0).status());
    assertFalse(findings.toString().contains("replace"), findings::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "1,/data,-1,5,14,true",
    "1,/data,-1,4,14,false",
    "1,/data,-1,55,15,false",
    "1,/data,1000,55,14,false",
    "1,/other,-1,55,14,false",
    "2,/data,-1,55,14,false"
  })
  void onlyLargeKeptFoldersOnAScarceDiskAreSaidToFillIt(
      int brokerId, String path, long expiresAtMs, long bytes, long freeBytes, boolean isSaid) {
    directories.add(new LogDirectory(1, "/data", false, 100, freeBytes));
    var folder = new ListedFolder().directory(path).expiresAtMs(expiresAtMs).sizeBytes(bytes);
    setAside.add(new BrokerFolder(brokerId, folder.topic("orders")));

    assertEquals(
        isSaid,
        findings().stream()
            .anyMatch(it -> it.cause().equals(Optional.of(Cause.KEPT_FOLDERS_FILL_DISK))));
  }

  @ParameterizedTest
  @CsvSource({
    "15,",
    "13,WARNING CERTIFICATE_EXPIRES",
    "1,FAILURE CERTIFICATE_EXPIRES",
    "-1,FAILURE CERTIFICATE_EXPIRED"
  })
  void certificateIsJudgedByItsDaysLeft(int days, String problem) {
    long endMs = NOW.plus(Duration.ofDays(days)).toEpochMilli();
    nodes.get(1).certificates().add(new DescribedCertificate().usedBy("SSL").validUntilMs(endMs));
    assertProblems(Stream.ofNullable(problem).toArray(String[]::new));
  }

  @Test
  void slowAnswerProvesNeitherThatClocksDifferNorThatTheyAgree() {
    nodes.get(1).clockOffsetMs(-4_000).clockToleranceMs(500);
    assertProblems();
    nodes.get(1).clockToleranceMs(2_000);
    assertProblems("NOT_CHECKED CLOCKS");
    nodes.get(1).clockOffsetMs(-8_000);
    assertProblems("WARNING CLOCKS_DIFFER");
  }

  @Test
  void oldTransactionWarnsAndOrphanedTransactionFails() {
    transactions.add(transaction(OpenTransaction.State.ONGOING, 59));
    assertProblems();
    transactions.add(transaction(OpenTransaction.State.ONGOING, 61));
    transactions.add(transaction(OpenTransaction.State.ORPHANED, 1));
    assertProblems("FAILURE TRANSACTION_ORPHANED", "WARNING TRANSACTION_HANGS");
  }

  private static OpenTransaction transaction(OpenTransaction.State state, int ageSeconds) {
    return new OpenTransaction(
        Optional.of("t"),
        1,
        0,
        state,
        Optional.of(NOW),
        Duration.ofSeconds(ageSeconds),
        Optional.empty(),
        List.of());
  }

  @Test
  void releasesMustBeEqual() {
    nodes.get(2).release("0.3.1");
    assertProblems("WARNING MIXED_VERSIONS");
  }

  @ParameterizedTest
  @CsvSource({
    "LISTENER, 127.0.0.1, , ",
    "LISTENER, 0.0.0.0, tls login authorizer, ",
    "LISTENER, 0.0.0.0, , FAILURE LISTENER_WITHOUT_LOGIN;WARNING LISTENER_WITHOUT_TLS;WARNING NO_AUTHORIZER",
    "LISTENER, 0.0.0.0, tls authorizer, WARNING LISTENER_WITHOUT_LOGIN",
    "LISTENER, 0.0.0.0, tls authorizer everyone, FAILURE LISTENER_WITHOUT_LOGIN;WARNING ALLOWED_WITHOUT_ACL",
    "LISTENER, 0.0.0.0, tls authorizer anonymous, FAILURE LISTENER_WITHOUT_LOGIN",
    "LISTENER, 0.0.0.0, tls login authorizer anonymous, ",
    "LISTENER, kafka.invalid, login authorizer, WARNING LISTENER_WITHOUT_TLS",
    "NODES, 0.0.0.0, , FAILURE NODE_PORT_WITHOUT_SECRET",
    "NODES, 0.0.0.0, login, WARNING NODE_PORT_WITHOUT_TLS",
    "NODES, 0.0.0.0, tls login, ",
    "NODES, 0.0.0.0, tls login certificate, WARNING NODE_PORT_ANY_CERTIFICATE",
    "NODES, 0.0.0.0, optional login, WARNING NODE_PORT_TLS_OPTIONAL",
    "NODES, 0.0.0.0, optional, FAILURE NODE_PORT_WITHOUT_SECRET;WARNING NODE_PORT_TLS_OPTIONAL",
    "NODES, 127.0.0.1, optional, WARNING NODE_PORT_TLS_OPTIONAL",
    "DISCOVERY, node.invalid, , WARNING DISCOVERY_PORT_OPEN",
    "HTTP, 0.0.0.0, , WARNING HTTP_WITHOUT_LOGIN",
    "HTTP, 0.0.0.0, commands, FAILURE HTTP_WITHOUT_LOGIN",
    "HTTP, 0.0.0.0, login commands, WARNING HTTP_WITHOUT_TLS",
    "HTTP, ::1, commands chaos, WARNING CHAOS_ENABLED"
  })
  void nodesWithTheSameOpenPortShareAFinding(
      PortKind kind, String host, String traits, String problems) {
    String has = String.valueOf(traits);
    for (DescribedNode node : nodes) {
      var port = new DescribedPort().kind(kind.code()).name("A").host(host).port(1);
      port.hasOptionalTls(has.contains("optional"))
          .admitsAnyCertificate(has.contains("certificate"));
      node.ports().add(port.encrypted(has.contains("tls")).needsLogin(has.contains("login")));
      node.hasAuthorizer(has.contains("authorizer"))
          .allowsWithoutAcl(has.contains("everyone"))
          .anonymousIsSuperUser(has.contains("anonymous"))
          .allowsCommands(has.contains("commands"))
          .allowsChaos(has.contains("chaos"));
    }
    assertProblems(problems == null ? new String[0] : problems.split(";", -1));
  }
}
