package io.gofka.system.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.Kcat;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Hosts;
import io.gofka.system.process.SegmentFiles;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a limit of 1,024 open files. */
@Needs({Need.GOFKA_AS_BROKER, Need.LINUX})
@InLongRuns
class OpenFilesIT {
  private static final int MAX_FILES = 1_024;
  private static final List<Compression> NATIVE_CODECS =
      List.of(Compression.zstd().build(), Compression.snappy().build());

  private static final BrokerSettings LEAK_SETTINGS =
      BrokerSettings.ofCluster("leak", "256m")
          .with("socket.listen.backlog.size", "1024")
          .allowingInLog("Too many open files"); // For a moment, after a burst of connections.

  private static final Hosts WITH_LOW_LIMIT =
      new Hosts() {
        @Override
        public String address(int nodeId) {
          return Hosts.LOOPBACK.address(nodeId);
        }

        @Override
        public List<String> on(int nodeId, List<String> command) {
          return Stream.concat(Stream.of("prlimit", "--nofile=" + MAX_FILES), command.stream())
              .toList();
        }
      };

  private static Cluster oneNode(BrokerSettings settings) {
    return Cluster.combined(1, settings, GofkaProcess::new, WITH_LOW_LIMIT);
  }

  private static TopicPartition createTopic(Broker broker, String topic) throws Exception {
    try (Admin admin = KafkaClients.admin(broker.bootstrap())) {
      return KafkaClients.createTopic(admin, topic, 1, Map.of());
    }
  }

  private static Errors produce(WireClient client, TopicPartition to, Compression codec)
      throws Exception {
    var records = MemoryRecords.withRecords(codec, new SimpleRecord(KafkaClients.bytes("v")));
    return Errors.forCode(client.produce(to, records).errorCode());
  }

  private static void setSoftLimit(Broker broker, int files) {
    var command = List.of("prlimit", "--pid", "" + broker.pid(), "--nofile=" + files + ":");
    var result = ForkedProcess.run(command, LIMIT);
    assertEquals(0, result.exitCode(), result::all);
  }

  private static void duringALeak(Broker broker, Executable work) throws Throwable {
    List<SocketChannel> leaked = new ArrayList<>();
    try {
      while (leaked.size() < MAX_FILES) {
        leaked.add(
            SocketChannel.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), broker.port())));
      }
      Await.until(
          "the log names the limit",
          () -> broker.log().contains("1024 open files allows only 768 connections"));
      work.execute();
    } finally {
      for (SocketChannel socket : leaked) {
        socket.close();
      }
    }
  }

  @Test
  void leakedConnectionsLeaveFilesForLogsAndCodecs() throws Throwable {
    try (var cluster = oneNode(LEAK_SETTINGS)) {
      cluster.start();
      Broker broker = cluster.node(1);
      assertTrue(broker.log().contains("may have only 1024 open files"));
      TopicPartition orders = createTopic(broker, "orders");
      try (var client = new WireClient(broker.bootstrap())) {
        client.apiVersions();
        duringALeak(
            broker,
            () -> {
              for (Compression codec : NATIVE_CODECS) {
                Await.until(
                    "records are taken", () -> produce(client, orders, codec) == Errors.NONE);
              }
            });
      }
      KafkaClients.send(broker.bootstrap(), orders, List.of("after the leak"));
    }
  }

  @Test
  void nodeWritesToMorePartitionsThanItMayOpenFiles() throws Exception {
    int partitions = 1_200;
    try (var cluster = oneNode(BrokerSettings.ofCluster("many-files", "256m"))) {
      cluster.start();
      try (Admin admin = KafkaClients.admin(cluster.bootstrap());
          var client = new WireClient(cluster.bootstrap())) {
        KafkaClients.createTopic(admin, "wide", partitions, Map.of());
        for (int i = 0; i < 2 * partitions; i++) {
          var partition = new TopicPartition("wide", i % partitions);
          assertEquals(Errors.NONE, produce(client, partition, Compression.NONE));
        }
      }
    }
  }

  @Needs(Need.KCAT)
  @ParameterizedTest
  @ValueSource(strings = {"zstd", "snappy"})
  void librdkafkaFirstUsesACodecDuringALeak(String codec) throws Throwable {
    String line = "x".repeat(100_000) + "\n";
    String[] producing =
        ("-P -t orders -d broker -X enable.sparse.connections=false -z " + codec).split(" ");
    Path pipe = Kcat.createPipe();
    try (var cluster = oneNode(LEAK_SETTINGS);
        var input = new RandomAccessFile(pipe.toFile(), "rw")) {
      cluster.start();
      Broker broker = cluster.node(1);
      TopicPartition orders = createTopic(broker, "orders");
      try (var kcat = Kcat.start(broker.bootstrap(), pipe, producing)) {
        Await.until(
            "kcat is connected to broker 1", () -> kcat.err().matches("(?s).*/1: [^\n]*-> UP.*"));
        duringALeak(
            broker,
            () -> {
              try (input) {
                input.writeBytes(line);
              }
              assertEquals(0, kcat.await(LIMIT).exitCode(), kcat::err);
            });
      }
      Kcat.run(
          broker.bootstrap(), Files.writeString(pipe.resolveSibling("after"), line), producing);

      assertEquals(line + line, Kcat.run(broker.bootstrap(), null, "-C", "-t", "orders", "-e"));
      assertTrue(Files.size(SegmentFiles.of(broker, orders).get(0)) < line.length(), "compressed");
      assertFalse(broker.log().contains("No space left"));
    }
  }

  @Test
  void codecsAndPartitionsWorkAfterAShortageWhoseCauseTheLogNames() throws Exception {
    var settings =
        BrokerSettings.ofCluster("shortage", "256m").allowingInLog("Too many open files");
    try (var cluster = oneNode(settings)) {
      cluster.start();
      Broker broker = cluster.node(1);
      TopicPartition used = createTopic(broker, "used");
      TopicPartition unused = createTopic(broker, "unused");
      try (var client = new WireClient(broker.bootstrap())) {
        assertEquals(Errors.NONE, produce(client, used, Compression.NONE));

        setSoftLimit(broker, 3);
        for (Compression codec : NATIVE_CODECS) {
          assertEquals(Errors.KAFKA_STORAGE_ERROR, produce(client, used, codec));
        }
        assertNotEquals(Errors.NONE, produce(client, unused, Compression.NONE));
        Await.until("the cause", () -> broker.log().contains("has too many open files"));
        Await.until(
            "records for an open segment",
            () -> produce(client, used, Compression.NONE) == Errors.NONE);

        setSoftLimit(broker, MAX_FILES);
        for (Compression codec : NATIVE_CODECS) {
          assertEquals(Errors.NONE, produce(client, used, codec));
        }
        Await.until(
            "records for a new segment",
            () -> produce(client, unused, Compression.NONE) == Errors.NONE);
      }
      assertFalse(broker.log().matches("(?s).*(No space left|is full|accepts no writes).*"));
    }
  }
}
