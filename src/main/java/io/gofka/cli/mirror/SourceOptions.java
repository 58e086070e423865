package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.login.SourceConfig;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.mirror.SourceClients;
import io.gofka.mirror.login.LoginMachine;
import io.gofka.mirror.login.LoginMachine.AwsKeys;
import io.gofka.node.config.file.References;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.tools.admin.Tools;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Option;

/** The options that say how to reach the source cluster. */
final class SourceOptions {
  /**
   * @param properties empty without {@code --source-config}
   */
  record Source(String address, Optional<Map<String, String>> properties) {}

  @Option(
      names = "--source",
      paramLabel = "HOST:PORT",
      description = "Brokers of the source cluster, separated by commas.")
  private String address;

  @Option(
      names = "--source-config",
      paramLabel = "FILE",
      description =
          "TLS and login at the source, as properties of Kafka's clients: PLAIN, SCRAM, OAuth, Kerberos, AWS IAM, or a"
              + " client certificate. A password, client secret or key may be a reference such as $${env:NAME}. The brokers resolve the reference; 'verify' and 'recover' resolve it on this machine.")
  private Path file;

  boolean isGiven() {
    return address != null || file != null;
  }

  /**
   * The source as the options give it. References in it are not resolved.
   *
   * @param mirror whose source it is; empty for a new mirror
   */
  Source read(ClientConnection connection, Optional<DescribedMirror> mirror) {
    String at =
        Optional.ofNullable(address)
            .or(() -> mirror.map(it -> it.source()))
            .orElseThrow(() -> connection.mistake("Give the source's address with --source"));
    if (file == null && mirror.filter(it -> it.hasClientProperties()).isPresent()) {
      throw connection.mistake(
          "The source needs TLS, a login or other properties, which brokers never give out: add --source-config");
    }
    return new Source(
        at,
        Optional.ofNullable(file).map(it -> read(connection, it)).map(SourceConfig::properties));
  }

  /**
   * Connects from this machine, which also resolves the references, and runs a task.
   *
   * @return the exit code
   */
  int use(
      ClientConnection connection,
      DescribedMirror mirror,
      AwsKeys awsKeys,
      ToIntFunction<Gofka> task) {
    Source source = read(connection, Optional.of(mirror));
    References here = new References(System.getenv(), List.of(), List.of());
    try (Gofka client =
        new SourceClients(LoginMachine.ofUser(here::value, awsKeys))
            .builder(mirror.name(), source.address(), source.properties().orElse(Map.of()))
            .properties(Map.of("request.timeout.ms", connection.timeout().toMillis()))
            .connect()) {
      Tools tools = Tools.of(client);
      String id;
      try {
        id = tools.connect().chain(tools::clusterId).await().indefinitely();
      } catch (GofkaException failure) {
        return connection.fail(
            new CommandError(
                CommandError.of(failure).code(),
                "The source can't be used: %s. Check --source and --source-config."
                    .formatted(failure.getMessage().replaceFirst("\\.$", ""))));
      }
      String wanted = mirror.sourceClusterId();
      return wanted.equals(id)
          ? task.applyAsInt(client)
          : connection.fail(
              new CommandError(
                  "INCONSISTENT_CLUSTER_ID",
                  "%s belongs to cluster %s, but the mirror copies from cluster %s. Check --source."
                      .formatted(source.address(), id, wanted)));
    }
  }

  private static SourceConfig read(ClientConnection connection, Path file) {
    SourceConfig config = connection.checked(() -> SourceConfig.read(file));
    if (!config.unused().isEmpty()) {
      connection
          .err()
          .printf(
              "Only TLS, login and fetch.max.bytes are taken from %s, not %s.%n",
              file, String.join(", ", config.unused()));
    }
    return config;
  }
}
