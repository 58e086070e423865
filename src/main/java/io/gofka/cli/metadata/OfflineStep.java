package io.gofka.cli.metadata;

import io.gofka.cli.CommandError;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.ServerRunner;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.node.StartException;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.recovery.FileNodeRecovery;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.disk.FileDisks;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A step of a recovery, which needs no running node. */
abstract class OfflineStep implements Callable<Integer> {
  static final String REFUSED = "RECOVERY_REFUSED";

  private static final int PROBE_TIMEOUT_MS = 2_000;

  @Mixin CommandOutput output;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "The node's configuration. Default: the file given by GOFKA_CONFIG_PATH, if any.")
  private String configFile;

  abstract void run() throws IOException;

  @Override
  public final Integer call() {
    try {
      run();
      return 0;
    } catch (ConfigMistakesException mistakes) {
      return output.fail(new CommandError(REFUSED, mistakes.getMessage().lines().toList()));
    } catch (RecoveryException | StartException refused) {
      return output.fail(new CommandError(REFUSED, refused.getMessage()));
    } catch (BucketException | ApiException failure) {
      return output.fail(
          new CommandError(REFUSED, "The bucket can't be read: " + failure.getMessage()));
    } catch (IOException failure) {
      return output.fail(
          new CommandError(
              ErrorCode.KAFKA_STORAGE_ERROR.toString(),
              "A disk has failed: " + failure + ". Correct that, and run the command again."));
    }
  }

  /** The same settings that the server reads, including those of the environment. */
  final NodeConfig config() {
    Map<String, String> environment = System.getenv();
    return output.checked(
        () ->
            NodeConfigReader.read(
                ServerRunner.file(Optional.ofNullable(configFile), environment), environment));
  }

  static FileNodeRecovery lock(NodeConfig config) {
    return FileNodeRecovery.open(config, FileDisks.LOCAL, Clock.SYSTEM);
  }

  /** A lost node that still runs may acknowledge records, or be a part of a working quorum. */
  static void requireLostNodesStopped(RecoveryPlan plan) {
    plan.lostAddresses()
        .forEach(
            (name, address) -> {
              if (acceptsConnections(address)) {
                throw new RecoveryException(
                    "Node %s is declared lost, but a process listens at its address %s. Stop the node. If it has kept any data, inspect it and make a new plan."
                        .formatted(name, address));
              }
            });
  }

  private static boolean acceptsConnections(HostPort address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), PROBE_TIMEOUT_MS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }
}
