package io.gofka.system.mirror;

import static io.gofka.support.Hang.LONG_LIMIT;
import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Group offsets and ACLs arrive in a cluster whose only listener needs a login. */
@InLongRuns
class GroupsAndAclsIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String AUTHORIZER =
      "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  private static final String MODULE =
      "org.apache.kafka.common.security.plain.PlainLoginModule required ";
  private static final Map<String, String> LOGIN =
      Map.of(
          "security.protocol", "SASL_PLAINTEXT",
          "sasl.mechanism", "PLAIN",
          "sasl.jaas.config", MODULE + "username=\"admin\" password=\"pw\";");

  private static final BrokerSettings SOURCE =
      MirrorFixture.SOURCE
          .with("authorizer.class.name", AUTHORIZER)
          .with("super.users", "User:ANONYMOUS");

  private static final AclBinding ALLOW = acl("User:shop", AclPermissionType.ALLOW);
  private static final AclBinding DENY = acl("User:*", AclPermissionType.DENY);

  @TempDir Path folder;

  private static BrokerSettings secured(BrokerSettings settings) {
    return settings
        .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT")
        .with("sasl.enabled.mechanisms", "PLAIN")
        .with("listener.name.plaintext.plain.sasl.jaas.config", MODULE + "user_admin=\\\"pw\\\";")
        .with("authorizer.class.name", AUTHORIZER)
        .with("super.users", "User:admin");
  }

  private static AclBinding acl(String principal, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.TOPIC, "ord", PatternType.PREFIXED),
        new AccessControlEntry(principal, "*", AclOperation.READ, permission));
  }

  @Test
  void offsetsAndAclsBecomeThoseOfTheSource() throws Exception {
    var target = new Side(List.of(new GofkaProcess(secured(MirrorFixture.TARGET))), LOGIN);
    try (var both = new MirrorFixture(new Side(new GofkaProcess(SOURCE)), target)) {
      get(target.admin().createAcls(List.of(acl("User:local", AclPermissionType.ALLOW))).all());
      begin(both);

      String log = target.nodes().get(0).log();
      for (String action : List.of("CreateAcls", "DeleteAcls")) {
        assertTrue(
            log.matches("(?s).*principal=\"Mirror:old\" host=\\S+ action=\"" + action + ".*"), log);
      }
    }
  }

  @Test
  void anotherBrokerTakesOverFromAKilledManagerAndCopiesThousandsOfGroups() throws Exception {
    BrokerSettings node =
        secured(BrokerSettings.ofCluster("mirror-groups", "256m"))
            .with("offsets.topic.num.partitions", "6")
            .allowingInLog("Mirror old");
    var target = new Side(Cluster.combined(3, node).nodes(), LOGIN);
    try (var both = new MirrorFixture(new Side(new ApacheKafkaProcess(SOURCE)), target)) {
      begin(both);
      get(target.admin().alterShareGroupOffsets("queue", Map.of(ORDERS, 0L)).all());
      get(commit(both.source, "queue", 1, ""));

      // Like the source's, the partition has one replica. Offsets are copied only while it has a
      // leader.
      var away = Optional.of(new NewPartitionReassignment(List.of(2, 3)));
      get(target.admin().alterPartitionReassignments(Map.of(ORDERS, away)).all());
      Await.until(
          "the replicas have moved",
          () -> get(target.admin().listPartitionReassignments().reassignments()).isEmpty());

      target.nodes().get(0).kill();
      get(both.source.admin().deleteAcls(List.of(DENY.toFilter())).all());
      awaitAcls(target, ALLOW);
      for (String protocol : List.of("classic", "consumer")) {
        try (var member =
            both.source.consumer(
                Map.of(
                    "group.id",
                    protocol,
                    "group.protocol",
                    protocol,
                    "enable.auto.commit",
                    "false"))) {
          member.subscribe(List.of(ORDERS.topic()));
          Await.until(
              "an assignment",
              () -> {
                member.poll(Duration.ofMillis(100));
                return !member.assignment().isEmpty();
              });
          member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(8, Optional.of(0), "")));
          awaitOffset(target, protocol, 8, "");
          member.commitSync(Map.of(ORDERS, new OffsetAndMetadata(2)));
          awaitOffset(target, protocol, 2, "");
        }
      }
      List<KafkaFuture<Void>> commits = new ArrayList<>();
      for (int i = 0; i < 5_000; i++) {
        commits.add(commit(both.source, "group-" + i, 5, ""));
        if (i >= 200) {
          get(commits.get(i - 200));
        }
      }
      var status = new AtomicReference<String>();
      Await.until(
          status::get,
          LONG_LIMIT,
          () -> {
            status.set(both.run(loggedIn("old", "--json")).all());
            return status.get().matches("(?s).*\"groups\" ?: ?5004.*");
          });
      assertTrue(status.get().contains("Group queue is a share group here"), status::get);
      awaitOffset(target, "group-4999", 5, "");
    }
  }

  private void begin(MirrorFixture both) throws Exception {
    both.source.createTopic(ORDERS.topic(), 1, Map.of());
    try (var producer = both.source.producer(Map.of())) {
      for (int i = 0; i < 10; i++) {
        producer.send(new ProducerRecord<>(ORDERS.topic(), "order"));
      }
    }
    get(commit(both.source, "billing", 7, "märk"));
    get(commit(both.source, "beyond", 99, ""));
    get(both.source.admin().createAcls(List.of(ALLOW, DENY)).all());

    both.create("old", loggedIn("--acls"));

    awaitAcls(both.target, ALLOW, DENY);
    awaitOffset(both.target, "billing", 7, "märk");
    awaitOffset(both.target, "beyond", 10, "");
  }

  private String[] loggedIn(String... words) throws Exception {
    var lines = LOGIN.entrySet().stream().map(Object::toString).toList();
    Path file = Files.write(folder.resolve("admin.properties"), lines);
    return Stream.concat(Stream.of(words), Stream.of("--command-config", file.toString()))
        .toArray(String[]::new);
  }

  private static KafkaFuture<Void> commit(Side side, String group, long offset, String metadata) {
    return side.admin()
        .alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset, metadata)))
        .all();
  }

  /** Without a leader epoch. */
  private static void awaitOffset(Side side, String group, long offset, String metadata) {
    var wanted = Map.of(ORDERS, new OffsetAndMetadata(offset, metadata));
    Await.until(
        group + " has " + wanted,
        () ->
            wanted.equals(
                get(side.admin().listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())));
  }

  private static void awaitAcls(Side side, AclBinding... wanted) {
    Await.until(
        "the ACLs are " + List.of(wanted),
        () ->
            Set.of(wanted)
                .equals(Set.copyOf(get(side.admin().describeAcls(AclBindingFilter.ANY).values()))));
  }
}
