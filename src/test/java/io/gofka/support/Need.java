package io.gofka.support;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/**
 * What a test needs besides a JDK. A test declares it with {@link Needs}; a helper calls {@link
 * #require}. An unmet need fails the test with the remedy, unless it is in {@link #MAY_BE_MISSING}.
 */
public enum Need {
  BINDFS(debian("bindfs")),
  CHROMIUM(debian("chromium and chromium-driver")),
  COMPOSE("Docker Compose and make. Run .ci/install"),
  CONFLUENT_PYTHON(debian("python3-confluent-kafka")),
  DUCKDB(condaForge("duckdb-cli")),
  FISH(debian("fish")),
  GCC(debian("gcc and libc6-dev")),
  GIT(debian("git")),
  GO("Go. Run .ci/install --long"),
  GPG(debian("gpg and gpg-agent")),
  HELM(condaForge("kubernetes-helm")),
  IDENTITY_PROVIDER("Node.js and npm's oidc-provider. Run .ci/install"),
  IPROUTE(debian("iproute2")),
  JAVA_17("Java 17 for Apache Kafka 2. Run .ci/install"),
  JQ(debian("jq")),
  KAFKA_PYTHON(debian("python3-kafka python3-gssapi")),
  KCAT(debian("kcat")),
  KERBEROS(debian("krb5-kdc, krb5-admin-server, krb5-user and libsasl2-modules-gssapi-mit")),
  KUBECTL(condaForge("kubernetes-client")),
  KUBERNETES(condaForge("kubernetes-server, kubernetes-client and etcd")),
  LIBRDKAFKA("librdkafka. Run .ci/install --long, or give its folder with -Dgofka.librdkafka"),
  OPENSSL(debian("openssl")),
  PACKAGE_EXAMPLES("pytest, Vitest and the clients of the examples. Run .ci/install"),
  PODMAN("podman with its helpers, and mmdebstrap. Run .ci/install as root"),
  POSTGRESQL("Debian's postgresql. Run .ci/install --long"),
  PROMETHEUS(debian("prometheus")),
  RCLONE(condaForge("rclone")),
  SCHEMA_CLIENTS("Confluent's clients for Python and Node.js. Run .ci/install"),
  SCRIPT(debian("bsdutils")),
  SEAWEEDFS(condaForge("seaweedfs")),
  SYSTEMD(debian("systemd")),
  WINE("wine. Install Debian's package of that name"),
  ZSH(debian("zsh")),

  LINUX("Linux"),
  UNIX("a system with /bin/sh and symbolic links"),
  MOUNTS("the right to mount file systems, which root has"),
  LOOP_AND_FUSE_DEVICES("a loop device and /dev/fuse, which root may use"),
  NETWORK_NAMESPACES("the right to create network namespaces, which root has"),
  CONTAINERS("a Docker engine, or for podman the right to create namespaces, which root has"),
  TUN_DEVICE("/dev/net/tun"),
  SCHEDULER_STATISTICS("a kernel that counts waits for a processor in /proc"),
  WINDOWS_JDK("the folder of a JDK for Windows in GOFKA_WINDOWS_JDK"),
  GOFKA_AS_BROKER("Gofka as the broker, but -Dgofka.peer chooses Apache Kafka");

  /** The only reasons to skip a test. */
  private static final Set<Need> MAY_BE_MISSING =
      EnumSet.of(
          LINUX,
          UNIX,
          MOUNTS,
          LOOP_AND_FUSE_DEVICES,
          NETWORK_NAMESPACES,
          CONTAINERS,
          TUN_DEVICE,
          SCHEDULER_STATISTICS,
          WINDOWS_JDK,
          GOFKA_AS_BROKER);

  public static final Path CHROMIUM_PROGRAM = Path.of("/usr/bin/chromium");
  public static final Path CHROMIUM_DRIVER = Path.of("/usr/bin/chromedriver");
  public static final Path IDENTITY_PROVIDER_MODULES =
      Path.of("target/programs/identity-provider/node_modules").toAbsolutePath();
  public static final Path COMPOSE_PROGRAM =
      Path.of(System.getProperty("gofka.compose", "target/programs/compose/bin/docker-compose"))
          .toAbsolutePath();
  public static final Path LIBRDKAFKA_FOLDER =
      Path.of(System.getProperty("gofka.librdkafka", "target/programs/librdkafka"));
  public static final Path GO_PROGRAM = Path.of("target/programs/go/bin/go").toAbsolutePath();
  public static final Path JAVA_17_PROGRAM =
      Path.of("target/programs/java-17/lib/jvm/bin/java").toAbsolutePath();
  public static final Path NODE_EXAMPLE_MODULES =
      Path.of("target/programs/node-example/node_modules").toAbsolutePath();
  public static final Path PYTHON_WITH_PYTEST =
      Path.of("target/programs/python/bin/python").toAbsolutePath();
  public static final Path SCHEMA_CLIENT_MODULES =
      Path.of("target/programs/schema-clients/node_modules").toAbsolutePath();
  public static final String WINDOWS_JDK_FOLDER =
      System.getenv().getOrDefault("GOFKA_WINDOWS_JDK", "");

  /** Another Python on the path doesn't see Debian's packages. */
  public static final String PYTHON = "/usr/bin/python3";

  private final String description;

  Need(String description) {
    this.description = description;
  }

  private static String debian(String packages) {
    return packages + " from Debian. Run the tests with .ci/run, or use apt-get install";
  }

  private static String condaForge(String name) {
    return name
        + " from conda-forge. Run .ci/install, and add target/programs/conda/bin to the PATH";
  }

  /** Fails or skips the running test if this need is not met. */
  public void require() {
    if (mayBeMissing()) {
      Assumptions.assumeTrue(isMet(), message());
    } else if (!isMet()) {
      throw new AssertionError(message());
    }
  }

  boolean mayBeMissing() {
    return MAY_BE_MISSING.contains(this);
  }

  String message() {
    return "The test needs " + description + ".";
  }

  public boolean isMet() {
    return switch (this) {
      case BINDFS -> isOnPath("bindfs");
      case CHROMIUM -> Files.isExecutable(CHROMIUM_PROGRAM) && Files.isExecutable(CHROMIUM_DRIVER);
      case COMPOSE -> Files.isExecutable(COMPOSE_PROGRAM) && isOnPath("make");
      case CONFLUENT_PYTHON ->
          Files.isExecutable(Path.of(PYTHON)) && succeeds(PYTHON, "-c", "import confluent_kafka");
      case DUCKDB -> isOnPath("duckdb");
      case FISH -> isOnPath("fish");
      case GCC -> isOnPath("gcc");
      case GIT -> isOnPath("git");
      case GO -> Files.isExecutable(GO_PROGRAM);
      case GPG -> isOnPath("gpg") && isOnPath("gpgconf") && isOnPath("gpg-agent");
      case HELM -> isOnPath("helm");
      case IDENTITY_PROVIDER ->
          isOnPath("node") && Files.isDirectory(IDENTITY_PROVIDER_MODULES.resolve("oidc-provider"));
      case IPROUTE -> isOnPath("ip");
      case JAVA_17 -> Files.isExecutable(JAVA_17_PROGRAM);
      case JQ -> isOnPath("jq");
      case KAFKA_PYTHON ->
          Files.isExecutable(Path.of(PYTHON)) && succeeds(PYTHON, "-c", "import gssapi, kafka");
      case KCAT -> isOnPath("kcat");
      case KERBEROS -> isOnPath("kinit") && Files.isExecutable(Path.of("/usr/sbin/kadmin.local"));
      case KUBECTL -> isOnPath("kubectl");
      case KUBERNETES ->
          Stream.of("kube-apiserver", "kube-controller-manager", "kubectl", "etcd")
              .allMatch(Need::isOnPath);
      case LIBRDKAFKA -> Files.isDirectory(LIBRDKAFKA_FOLDER.resolve("include/librdkafka"));
      case OPENSSL -> isOnPath("openssl");
      case PACKAGE_EXAMPLES ->
          isOnPath("npm")
              && Files.isDirectory(NODE_EXAMPLE_MODULES)
              && Files.isExecutable(PYTHON_WITH_PYTEST);
      case PODMAN -> isOnPath("podman") && isOnPath("mmdebstrap");
      case POSTGRESQL -> postgresPrograms().isPresent();
      case PROMETHEUS -> isOnPath("prometheus") && isOnPath("promtool");
      case RCLONE -> isOnPath("rclone");
      case SCHEMA_CLIENTS -> hasSchemaClients();
      case SCRIPT -> isOnPath("script");
      case SEAWEEDFS -> isOnPath("weed");
      case SYSTEMD -> isOnPath("systemd-analyze");
      case WINE -> isOnPath("wine");
      case ZSH -> isOnPath("zsh");
      case LINUX -> OS.LINUX.isCurrentOs();
      case UNIX -> !OS.WINDOWS.isCurrentOs();
      case MOUNTS -> LINUX.isMet() && canMount();
      case LOOP_AND_FUSE_DEVICES ->
          MOUNTS.isMet() && succeeds("sh", "-c", ": < /dev/fuse && : < \"$(losetup -f)\"");
      case NETWORK_NAMESPACES -> LINUX.isMet() && canCreateNamespaces();
      case CONTAINERS ->
          LINUX.isMet() && (usesDocker() || succeeds("unshare", "--net", "--mount", "true"));
      case TUN_DEVICE -> Files.exists(Path.of("/dev/net/tun"));
      case SCHEDULER_STATISTICS -> Files.exists(Path.of("/proc/thread-self/schedstat"));
      case WINDOWS_JDK -> !WINDOWS_JDK_FOLDER.isEmpty();
      case GOFKA_AS_BROKER -> !"kafka".equals(System.getProperty("gofka.peer"));
    };
  }

  /** Whether Docker runs the containers of tests, and not podman. No engine is asked. */
  public static boolean usesDocker() {
    String chosen = System.getProperty("gofka.containers", "");
    return switch (chosen) {
      case "docker" -> true;
      case "podman" -> false;
      case "" -> isOnPath("docker") && Files.isWritable(Path.of("/var/run/docker.sock"));
      default -> throw new AssertionError("gofka.containers is docker or podman, not " + chosen);
    };
  }

  /** Debian keeps the server's programs off the path, in a folder for each release. */
  public static Optional<Path> postgresPrograms() {
    return Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
        .flatMap(Stream::of)
        .map(release -> release.toPath().resolve("bin"))
        .filter(programs -> Files.isExecutable(programs.resolve("postgres")))
        .max(Path::compareTo);
  }

  private static boolean isOnPath(String program) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }

  private static boolean hasSchemaClients() {
    return isOnPath("node")
        && Files.isDirectory(SCHEMA_CLIENT_MODULES.resolve("@confluentinc/schemaregistry"))
        && Files.isExecutable(Path.of(PYTHON))
        && succeeds(
            PYTHON, "-c", "import avro, confluent_kafka, google.protobuf, jsonschema, requests");
  }

  /** Tries it, because root in a container often lacks the right. */
  private static boolean canMount() {
    try {
      Path folder = Files.createTempDirectory("gofka-probe");
      boolean mounted =
          succeeds("mount", "-t", "tmpfs", "tmpfs", folder.toString())
              && succeeds("umount", "-l", folder.toString());
      Files.delete(folder);
      return mounted;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static boolean canCreateNamespaces() {
    IPROUTE.require();
    String name = "gofka-probe-" + ProcessHandle.current().pid();
    return succeeds("ip", "netns", "add", name) && succeeds("ip", "netns", "delete", name);
  }

  /** A program that is missing or hangs fails the test: that is no reason to skip. */
  private static boolean succeeds(String... command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (!process.waitFor(Hang.LIMIT_MS, TimeUnit.MILLISECONDS)) {
        process.destroyForcibly();
        throw new AssertionError(List.of(command) + " did not end.");
      }
      return process.exitValue() == 0;
    } catch (IOException missing) {
      throw new AssertionError("The test needs " + command[0] + ". Run .ci/install.", missing);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new AssertionError(List.of(command) + " was interrupted.", interrupted);
    }
  }
}
