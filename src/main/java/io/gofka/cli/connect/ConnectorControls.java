package io.gofka.cli.connect;

import static io.gofka.cli.schema.RegistryOptions.await;

import io.gofka.cli.PlanOptions;
import io.gofka.client.Plan;
import io.gofka.common.Counts;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Connectors.Target;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that start and end the work of a connector. */
abstract class ConnectorControls extends ConnectorAction {
  @Parameters(paramLabel = "CONNECTOR", description = "Name of the connector.")
  String name;

  final int ask(Connectors connectors, Target target) {
    connection.nameProfile();
    await(connectors.ask(name, target));
    return done(name, target.sentence(name));
  }

  private record Removal(String sentence, Supplier<Future<Void>> request) implements Plan {
    /** Blocks, so that a timeout is told with the worker's URL, and not as a broker's. */
    @Override
    public Uni<Void> apply() {
      await(request.get());
      return Uni.createFrom().voidItem();
    }

    @Override
    public String toString() {
      return sentence;
    }
  }

  @Command(name = "pause", description = "Pause a connector. Its tasks keep their connections.")
  static final class Pause extends ConnectorControls {
    @Override
    int run(Connectors connectors, Tools tools) {
      return ask(connectors, Target.PAUSE);
    }
  }

  @Command(name = "resume", description = "Resume a connector that is paused or stopped.")
  static final class Resume extends ConnectorControls {
    @Override
    int run(Connectors connectors, Tools tools) {
      return ask(connectors, Target.RESUME);
    }
  }

  @Command(name = "stop", description = "Stop a connector and end its tasks. Needs Kafka 3.5.")
  static final class Stop extends ConnectorControls {
    @Override
    int run(Connectors connectors, Tools tools) {
      return ask(connectors, Target.STOP);
    }
  }

  @Command(name = "restart", description = "Restart the failed tasks of a connector.")
  static final class Restart extends ConnectorControls {
    @Option(names = "--all", description = "Restart the connector itself and all its tasks.")
    private boolean all;

    @Override
    int run(Connectors connectors, Tools tools) {
      connection.nameProfile();
      var restarted =
          await(connectors.restart(name, all ? Connector::instances : Connector::failed));
      String sentence = Connectors.restarted(name, restarted);
      return restarted.isEmpty() ? done(name, sentence) : started(name, sentence);
    }
  }

  @Command(
      name = "reset-offsets",
      description = "Let a stopped connector begin anew, after asking. Needs Kafka 3.6.")
  static final class ResetOffsets extends ConnectorControls {
    @Mixin private PlanOptions options;

    @Override
    int run(Connectors connectors, Tools tools) {
      String offsets = Counts.of(await(connectors.offsets(name)).size(), "offset");
      String sentence =
          "deletes %s of connector '%s'; after a resume, it may copy all its data again"
              .formatted(offsets, name);
      return options.carryOut(
          connection, List.of(new Removal(sentence, () -> connectors.resetOffsets(name))));
    }
  }

  @Command(name = "delete", description = "Delete a connector, after asking.")
  static final class Delete extends ConnectorControls {
    @Mixin private PlanOptions options;

    @Override
    int run(Connectors connectors, Tools tools) {
      await(connectors.overview()).only(name);
      String sentence =
          "deletes connector '" + name + "' with its settings; its topics and offsets stay";
      return options.carryOut(
          connection, List.of(new Removal(sentence, () -> connectors.delete(name))));
    }
  }
}
