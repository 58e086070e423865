package io.gofka.system.upgrade;

import io.gofka.support.InLongRuns;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import io.gofka.support.Seeds;
import io.gofka.system.disk.Aftermath;
import io.gofka.system.disk.PowerFailureLoad;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.EarlierRelease;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Release 0.5.0 ignores the journal, which has the latest records after a power failure. */
@InLongRuns
@Needs({Need.LOOP_AND_FUSE_DEVICES, Need.GOFKA_AS_BROKER})
class DowngradeAfterPowerFailureIT {
  private static final BrokerSettings DEFAULTS = BrokerSettings.ofCluster("downgrade", "256m");

  private final Random random = new Random(Seeds.singleOrNewInLongRuns(1));
  private final List<Machine> machines = new ArrayList<>();

  @Test
  void singleNodeLosesNothingIfThisReleaseStartsAndStopsFirst() throws Exception {
    Path earlier = EarlierRelease.V0_5_0.jar();
    try (GofkaProcess node = onNewMachine(DEFAULTS)) {
      node.start();
      try (var load = new PowerFailureLoad(node.bootstrap(), 1)) {
        cutPowerUnder(load);

        node.start();
        node.stop();
        node.replaceJar(earlier);
        node.start();

        load.checkCommits();
        load.awaitProgress(random);
        load.finishAndCheck();
        System.out.println(load.summary());
      }
    }
  }

  /** The downgraded broker returns first, which needs a separate controller. */
  @Test
  void clusterLosesNothingIfOneNodeSkipsThatStart() throws Exception {
    Path earlier = EarlierRelease.V0_5_0.jar();
    try (Cluster cluster = Cluster.separate(1, 3, DEFAULTS, this::withMachineIfBroker)) {
      cluster.start();
      var downgraded = (GofkaProcess) cluster.node(Cluster.FIRST_BROKER_ID);
      List<Broker> nodes = machines.stream().map(Machine::node).toList();
      try (var load = new PowerFailureLoad(cluster.bootstrap(), 3)) {
        cutPowerUnder(load);

        downgraded.replaceJar(earlier);
        downgraded.start();
        cluster.start();

        load.checkCommits();
        Aftermath.awaitAllReplicasInSync(nodes);
        load.awaitProgress(random);

        // The journal is still there, and the logs have gone on without it.
        downgraded.stop();
        downgraded.replaceJar(GofkaProcess.jar());
        downgraded.start();

        Aftermath.awaitAllReplicasInSync(nodes);
        load.finishAndCheck();
        System.out.println(load.summary());
      }
    }
  }

  private GofkaProcess withMachineIfBroker(BrokerSettings settings) {
    boolean isBroker = settings.place().orElseThrow().roles().contains("broker");
    return isBroker ? onNewMachine(settings) : new GofkaProcess(settings);
  }

  private GofkaProcess onNewMachine(BrokerSettings settings) {
    var node = new GofkaProcess(settings);
    machines.add(new Machine(node));
    return node;
  }

  private void cutPowerUnder(PowerFailureLoad load) throws IOException {
    load.awaitProgress(random);
    Machine.freeze(machines);
    load.holdCommits();
    Machine.cutPower(machines);
    for (Machine machine : machines) {
      machine.changeBootId();
    }
  }
}
