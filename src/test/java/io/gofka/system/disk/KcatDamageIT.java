package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static io.gofka.system.disk.DamageCommands.assertHas;
import static io.gofka.system.disk.DamageCommands.electFirstReplica;
import static io.gofka.system.disk.DamageCommands.field;
import static io.gofka.system.disk.DamageCommands.gofka;
import static io.gofka.system.disk.DamageCommands.reports;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.BadSectorDisk;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.SegmentFiles;
import io.gofka.system.process.SegmentFiles.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** librdkafka, which checks no CRC, reads from nodes whose segments are damaged or missing. */
@InLongRuns
@Needs({Need.GOFKA_AS_BROKER, Need.KCAT, Need.LINUX})
class KcatDamageIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final List<Integer> ALL_NODES = List.of(1, 2, 3);
  private static final int RECORDS = 5_000;
  private static final int SMALL_FETCH_BYTES = 64 << 10;
  private static final int LARGE_FETCH_BYTES = 1 << 20;
  private static final BrokerSettings SETTINGS = BrokerSettings.ofCluster("kcat-damage", "128m");

  @TempDir Path input;

  /** A line for each offset. */
  private final List<String> written = new ArrayList<>();

  @Test
  void noConsumerGetsAFalseValueWhoeverHasReadTheFileFirst() throws Exception {
    try (Cluster cluster = Cluster.combined(3, SETTINGS)) {
      fill(cluster, ALL_NODES);
      restart(cluster, ALL_NODES);
      Broker leader = cluster.node(1);
      int repairs = 0;
      for (int fetchBytes : List.of(SMALL_FETCH_BYTES, LARGE_FETCH_BYTES)) {
        for (boolean isReadByAnotherProgram : List.of(false, true)) {
          if (isReadByAnotherProgram) {
            restart(cluster, ALL_NODES); // The last consumer's verification would still count.
          }
          Place place = damage(leader, 500 + 1_000 * repairs);
          if (isReadByAnotherProgram) {
            Files.readAllBytes(place.segment());
          }
          for (int consumer = 0; consumer < 5; consumer++) {
            assertIterableEquals(written, consume(cluster, fetchBytes));
          }
          awaitRepairs(leader, ++repairs);
        }
      }
      assertHas("orders-0: the disk has damaged offset", leader.log());
      assertWhole(cluster);
    }
  }

  @Test
  void newReplicaCatchesUpFromADamagedLeader() throws Exception {
    try (Cluster cluster = Cluster.combined(3, SETTINGS)) {
      fill(cluster, List.of(1, 2));
      restart(cluster, List.of(1, 2));
      Files.readAllBytes(damage(cluster.node(1), 1_500).segment());

      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        var target = Optional.of(new NewPartitionReassignment(ALL_NODES));
        get(admin.alterPartitionReassignments(Map.of(ORDERS, target)).all());
      }

      electFirstReplica(cluster, ORDERS, ALL_NODES);
      awaitRepairs(cluster.node(1), 1);
      assertWhole(cluster);
    }
  }

  @Test
  void writesAndReplaysGoOnWithTwoOrThreeDamagedReplicas() throws Exception {
    try (Cluster cluster = Cluster.combined(3, SETTINGS)) {
      fill(cluster, ALL_NODES);
      restart(cluster, ALL_NODES);
      for (List<Integer> damaged : List.of(List.of(1, 2), ALL_NODES)) {
        for (int id : damaged) {
          damage(cluster.node(id), 1_000 * id + 200 * damaged.size());
        }

        assertIterableEquals(written, consume(cluster, LARGE_FETCH_BYTES));
        produce(cluster, 10);

        assertIterableEquals(written, consume(cluster, LARGE_FETCH_BYTES));
        awaitRepairs(cluster.node(1), damaged.size() - 1);
        assertEquals(
            List.of(0, 1, damaged.contains(3) ? 1 : 0),
            field(reports(cluster.node(1), "scrub"), "repairedRanges"));
      }
      gofka(cluster.node(1), 0, "doctor");
      assertWhole(cluster);
    }
  }

  @Test
  void scrubInTheBackgroundFindsTheDamageOfAFollower() throws Exception {
    try (var cluster = Cluster.combined(3, SETTINGS.with("gofka.log.scrub.interval.ms", "1000"))) {
      fill(cluster, ALL_NODES);

      damage(cluster.node(2), 1_500);

      awaitRepairs(cluster.node(2), 1);
      assertWhole(cluster);
    }
  }

  @Test
  void findingOutlivesARestartAndIsRepairedOnceAGoodCopyExists() throws Exception {
    try (var cluster = Cluster.combined(3, SETTINGS.allowingInLog("a repair has failed"))) {
      fill(cluster, ALL_NODES);
      damage(cluster.node(1), 1_500);
      damage(cluster.node(2), 1_500);
      Place third = damage(cluster.node(3), 1_500);
      gofka(cluster.node(1), 1, "scrub");

      restart(cluster, ALL_NODES);
      String status = gofka(cluster.node(1), 1, "scrub --status");
      ALL_NODES.forEach(id -> assertHas("Damaged: orders-0 on broker " + id, status));
      produce(cluster, 10);

      assertTrue(third.flip(0));
      cluster.nodes().forEach(node -> awaitRepairs(node, 1));
      assertWhole(cluster);
    }
  }

  @Test
  void damageThatCompactionFindsIsRepairedAndCompactionGoesOn() throws Exception {
    try (var cluster =
        Cluster.combined(
            3,
            SETTINGS
                .with("log.cleaner.backoff.ms", "500")
                .allowingInLog("compaction has failed"))) {
      fill(cluster, ALL_NODES);
      Broker leader = cluster.node(1);
      damage(leader, 1_501);

      gofka(leader, 0, "configs set topic orders cleanup.policy=compact");

      awaitRepairs(leader, 1);
      Await.slowlyUntil(
          () -> "the leader has compacted the repaired segment",
          () -> !consume(cluster, LARGE_FETCH_BYTES).contains(written.get(1_500)));
      List<String> read = new ArrayList<>(consume(cluster, LARGE_FETCH_BYTES));
      for (int offset = RECORDS - 2; offset >= 0; offset -= 2) {
        read.remove(written.remove(offset)); // The active segment still has replaced values.
      }
      assertIterableEquals(written, read);
      assertEquals(List.of(0, 0, 0), field(reports(leader, "scrub"), "foundRanges"));
    }
  }

  @Test
  @Needs(Need.LOOP_AND_FUSE_DEVICES)
  void consumerGetsPastASectorThatAnswersEio() throws Exception {
    try (var disk = new BadSectorDisk();
        Cluster cluster = Cluster.combined(3, SETTINGS)) {
      Broker leader = cluster.node(1);
      Files.createSymbolicLink(
          leader.dataDir(), Files.createDirectory(disk.root().resolve("data")));
      fill(cluster, ALL_NODES);
      cluster.stop();
      Place place = placeOf(leader, 1_500);
      disk.loseSectorAt(place);
      restart(cluster, ALL_NODES);
      assertThrows(IOException.class, () -> Files.readAllBytes(place.segment()));

      assertIterableEquals(written, consume(cluster, LARGE_FETCH_BYTES));

      awaitRepairs(leader, 1);
      assertWhole(cluster);
    }
  }

  @Test
  void singleNodeServesTheRestWithoutItsTwoOldestSegments() throws Exception {
    try (var cluster = Cluster.combined(1, SETTINGS.allowingInLog("has no other replica"))) {
      fill(cluster, List.of(1));
      cluster.stop();
      List<Path> segments = SegmentFiles.of(cluster.node(1), ORDERS);
      Files.delete(segments.get(0));
      Files.delete(segments.get(1));
      int start = Integer.parseInt(segments.get(2).getFileName().toString().replace(".log", ""));

      cluster.start();
      produce(cluster, 10);

      assertIterableEquals(
          written.subList(start, written.size()), consume(cluster, LARGE_FETCH_BYTES));
      assertHas("offsets 0 to " + (start - 1) + " are missing", cluster.node(1).log());
      gofka(cluster.node(1), 0, "doctor");
    }
  }

  /** A segment holds about 1,000 records. */
  private void fill(Cluster cluster, List<Integer> replicas) throws Exception {
    cluster.start();
    try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
      var settings =
          Map.of(
              "segment.bytes", "1048576", "min.insync.replicas", replicas.size() > 1 ? "2" : "1");
      var topic = new NewTopic(ORDERS.topic(), Map.of(0, replicas)).configs(settings);
      get(admin.createTopics(List.of(topic)).all());
    }
    produce(cluster, RECORDS);
    electFirstReplica(cluster, ORDERS, replicas);
  }

  /** The brokers then verify the records, which they trust just after a write. */
  private static void restart(Cluster cluster, List<Integer> replicas) {
    cluster.stop();
    cluster.start();
    electFirstReplica(cluster, ORDERS, replicas);
  }

  /** Each record at an odd offset replaces the value of the record before it. */
  private void produce(Cluster cluster, int count) throws IOException {
    List<String> lines =
        IntStream.range(written.size(), written.size() + count)
            .mapToObj(offset -> offset / 2 + ":<" + offset + ">" + "x".repeat(1_000))
            .toList();
    String options = "-P -t orders -K : -X enable.idempotence=true -X batch.num.messages=8";
    Kcat.run(cluster.bootstrap(), Files.write(input.resolve("lines"), lines), options.split(" "));
    written.addAll(lines);
  }

  private static List<String> consume(Cluster cluster, int fetchBytes) {
    String options =
        "-C -t orders -K : -e -X fetch.wait.max.ms=10 -X max.partition.fetch.bytes=" + fetchBytes;
    return Kcat.run(cluster.bootstrap(), null, options.split(" ")).lines().toList();
  }

  private static Place placeOf(Broker node, int offset) throws IOException {
    return SegmentFiles.find(node, ORDERS, "<" + offset + ">x");
  }

  private static Place damage(Broker node, int offset) throws IOException {
    Place place = placeOf(node, offset);
    assertTrue(place.flip(0));
    SegmentFiles.dropFromPageCache(place.segment());
    return place;
  }

  private static void awaitRepairs(Broker node, int count) {
    Await.slowlyUntil(
        () -> "repair " + count + " in " + node.dataDir(),
        () ->
            node.log().lines().filter(line -> line.contains("orders-0: repaired")).count()
                >= count);
  }

  private void assertWhole(Cluster cluster) throws IOException {
    produce(cluster, 10);
    assertIterableEquals(written, consume(cluster, LARGE_FETCH_BYTES));
    assertEquals(List.of(0, 0, 0), field(reports(cluster.node(1), "scrub"), "foundRanges"));
  }
}
