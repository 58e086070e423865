package io.gofka.system.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The node under test: {@code java -jar target/gofka.jar server --config FILE}. */
public final class GofkaProcess extends BrokerProcess {
  /** System property: when true, nodes start without the tests' {@link ClassArchive}. */
  public static final String NO_TEST_ARCHIVE = "gofka.no.test.archive";

  private final Map<String, String> environment;
  private Optional<Path> script = Optional.empty();
  private Path jar = jar();

  public GofkaProcess(BrokerSettings settings) {
    this(settings, Map.of());
  }

  public GofkaProcess(BrokerSettings settings, Map<String, String> environment) {
    super(settings);
    this.environment = environment;
  }

  /** A node that the script {@code gofka} starts, with the jar that the script finds. */
  public static Broker byScript(
      BrokerSettings settings, Path script, Map<String, String> variables) {
    var all = new HashMap<>(variables);
    all.put("GOFKA_OPTS", "-Xmx" + settings.heap() + " " + String.join(" ", settings.jvmOptions()));
    var node = new GofkaProcess(settings, all);
    node.script = Optional.of(script);
    return node;
  }

  @Override
  Map<String, String> environment() {
    return environment;
  }

  /**
   * From its next start on, the node is of another release.
   *
   * @return whether it was not of this one already
   */
  public boolean replaceJar(Path other) {
    boolean changed = !jar.equals(other);
    jar = other;
    return changed;
  }

  /** Its id in a cluster. */
  public int id() {
    return settings.place().orElseThrow().id();
  }

  /** The port at which the other nodes of its cluster reach it. */
  public int nodePort() {
    return settings.place().orElseThrow().port();
  }

  /** The fat jar of this build. */
  public static Path jar() {
    return Path.of(System.getProperty("gofka.jar", "target/gofka.jar")).toAbsolutePath();
  }

  /**
   * The command line for a process of the jar that lives for seconds, with options that make its
   * start cheap.
   */
  public static List<String> shortLived(String heap, List<String> jvmOptions, String... arguments) {
    var all = new ArrayList<>(jvmOptions);
    all.add("-XX:TieredStopAtLevel=1");
    if (arguments.length == 0 || arguments[0].equals("server")) {
      all.addAll(ClassArchive.options());
    } else {
      all.add("-XX:+UseSerialGC");
      all.addAll(ClassArchive.commandOptions());
    }
    all.addAll(List.of("-jar", jar().toString()));
    all.addAll(List.of(arguments));
    return Java.command(heap, all);
  }

  @Override
  List<String> command() throws IOException {
    Path config = folder.resolve("node.yaml");
    Files.writeString(config, yaml());
    if (script.isPresent()) {
      return List.of(script.get().toString(), "server", "--config", config.toString());
    }
    var options = new ArrayList<>(settings.jvmOptions());
    if (jar.equals(jar()) && !Boolean.getBoolean(NO_TEST_ARCHIVE)) {
      options.addAll(ClassArchive.options());
    }
    options.addAll(List.of("-jar", jar.toString(), "server", "--config", config.toString()));
    return Java.command(settings.heap(), options);
  }

  @Override
  public void prepare() {
    // A node makes its data folder itself.
  }

  @Override
  String readyText() {
    boolean broker = settings.place().map(ClusterPlace::isBroker).orElse(true);
    String forWhom = broker ? "Kafka clients" : "Kafka's tools as a controller";
    return " is ready for " + forWhom + ", bootstrap address ";
  }

  private String yaml() {
    var yaml = new StringBuilder();
    yaml.append("server:\n");
    yaml.append("  data_dir: \"").append(dataDir()).append("\"\n");
    settings.place().ifPresent(place -> yaml.append(yaml(place)));
    yaml.append("http.port: 0\n"); // Many nodes run on this machine.
    var kafka = new StringBuilder("kafka:\n");
    if (!settings.kafka().containsKey("listeners")) {
      kafka.append("  listeners: \"PLAINTEXT://").append(bootstrap()).append("\"\n");
    }
    for (var setting : settings.kafka().entrySet()) {
      String line = setting.getKey() + ": \"" + setting.getValue() + "\"\n";
      if (line.startsWith("server.cluster.")) {
        yaml.append(line);
      } else {
        kafka.append("  ").append(line);
      }
    }
    yaml.append(kafka);
    return yaml.toString();
  }

  private static String yaml(ClusterPlace place) {
    var yaml = new StringBuilder();
    yaml.append("  node_id: ").append(place.nodeId()).append('\n');
    yaml.append("  id: ").append(place.id()).append('\n');
    yaml.append("  roles: [").append(String.join(", ", place.roles())).append("]\n");
    yaml.append("  address: ").append(place.host()).append('\n');
    yaml.append("  port: ").append(place.port()).append('\n');
    yaml.append("  cluster:\n    peers:\n");
    place
        .controllers()
        .forEach(
            (id, port) ->
                yaml.append("      ")
                    .append(ClusterPlace.nodeId(id))
                    .append(": ")
                    .append(place.controllerAddress(id))
                    .append('\n'));
    return yaml.toString();
  }
}
