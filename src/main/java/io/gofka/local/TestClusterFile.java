package io.gofka.local;

import io.gofka.client.GofkaException;
import io.gofka.common.Loggers;
import io.gofka.node.config.file.References;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.apply.Applier;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import io.gofka.tools.clusterfile.plan.EarlierStarts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;

/** The cluster file of a test. It fails with Java's exceptions, whose names the jar keeps. */
final class TestClusterFile {
  private final ClusterFile file;

  /** Reads the file, which may be written for a cluster with more nodes. */
  TestClusterFile(Path path, int nodes) {
    try {
      file = ClusterFileReader.read(path).withReplicasUpTo(nodes);
    } catch (ClusterFileException mistakes) {
      throw new IllegalArgumentException(mistakes.getMessage(), mistakes);
    }
  }

  /** Returns when all nodes know of the changes. */
  void apply(OwnClient client, Optional<Registry> registry) {
    Applier applier = new Applier(client.tools(), () -> registry, file);
    var references = new References(System.getenv(), new ArrayList<>(), new ArrayList<>());
    try {
      applier
          .applyUnattended(EarlierStarts.NONE, references::value, change -> {})
          .forEach(rest -> Loggers.of(TestClusterFile.class).warn("{}", rest));
      applier.awaitBrokers();
    } catch (ClusterFileException refused) {
      throw new IllegalArgumentException(refused.getMessage(), refused);
    } catch (GofkaException | RegistryException failure) {
      throw new IllegalStateException(
          file.name() + " can't be applied: " + failure.getMessage(), failure);
    }
  }
}
