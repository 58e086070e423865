package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.disk.LogFiles;
import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.system.KafkaClients;
import io.gofka.system.disk.NumberedRecords.Differences;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;

/**
 * All nodes stop, and their disks lose the unsynced writes at some step of that stop. The boot ids
 * stay the same, as when network storage fails.
 */
@InLongRuns
@Needs({Need.LOOP_AND_FUSE_DEVICES, Need.GOFKA_AS_BROKER, Need.PROMETHEUS})
class FailedStopIT {
  private static final String TOPIC = "many";
  private static final int PARTITIONS = 400;

  /** Three shards share a journal, and each has enough logs to close them with a shared sync. */
  private static final BrokerSettings DEFAULTS =
      BrokerSettings.ofCluster("failed-stop", "256m").withJvmOption("-XX:ActiveProcessorCount=3");

  private final List<Machine> machines = new ArrayList<>();

  /**
   * When the disk fails. The first moment also hits folders that were never synced. The stop skips
   * its checkpoint if a periodic checkpoint has the same offsets; the disk then fails at the end.
   */
  private enum Moment {
    LOGS_BEGIN_TO_CLOSE,
    BEFORE_THE_STOP,
    LOGS_ARE_SYNCED,
    JOURNAL_IS_DELETED,
    STOP_IS_STORED_AS_CLEAN;

    void stop(Machine machine) throws IOException {
      switch (this) {
        case BEFORE_THE_STOP -> machine.failDiskAndStop();
        case LOGS_BEGIN_TO_CLOSE -> machine.stopAndFailDiskAt("logs/replication-offset-checkpoint");
        // Partition 0 gets the large records, which are synced at once.
        case LOGS_ARE_SYNCED ->
            machine.stopAndFailDiskAt("logs/" + TOPIC + "-1/" + LogFiles.SYNCED_OFFSET);
        case JOURNAL_IS_DELETED -> machine.stopAndFailDiskAt("logs/journal.0");
        case STOP_IS_STORED_AS_CLEAN -> machine.stopAndFailDiskAt("logs/clean-stop");
      }
    }
  }

  @Test
  void clusterKeepsAllThatItHasAcknowledgedAndNeedsNoOperator() throws Exception {
    try (Cluster cluster = Cluster.combined(3, DEFAULTS, this::onNewMachine)) {
      cluster.start();
      try (Admin admin = KafkaClients.admin(cluster.bootstrap())) {
        get(admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3))).all());
      }
      var records = new NumberedRecords(TOPIC, PARTITIONS);
      for (Moment moment : Moment.values()) {
        System.out.println("The disks fail at the moment " + moment);
        try (var producer = PowerFailureLoad.patientProducer(cluster.bootstrap(), Map.of())) {
          records.sendToAllPartitions(producer);
        }

        stopAll(moment);
        cluster.start();

        Aftermath.assertNeedsNoOperator(machines);
        assertEquals(Differences.NONE, records.compare(cluster.bootstrap()), moment.name());
      }
    }
  }

  private Broker onNewMachine(BrokerSettings settings) {
    machines.add(new Machine(new GofkaProcess(settings)));
    return machines.getLast().node();
  }

  private void stopAll(Moment moment) throws Exception {
    List<Callable<Machine>> stops = new ArrayList<>();
    for (Machine machine : machines) {
      stops.add(
          () -> {
            moment.stop(machine);
            return machine;
          });
    }
    try (var threads = Executors.newFixedThreadPool(stops.size())) {
      for (var stop : threads.invokeAll(stops)) {
        stop.get();
      }
    }
  }
}
