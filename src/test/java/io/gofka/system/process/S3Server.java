package io.gofka.system.process;

import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.support.Need;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A real server with the API of S3, on loopback, with one empty bucket and static keys. */
public final class S3Server implements AutoCloseable {
  public static final String BUCKET = "archive";
  private static final String ACCESS_KEY = "test-access-key";
  private static final String SECRET_KEY = "test-secret-key";

  private final Path folder = TestFolders.create("s3");
  private final List<Integer> ports = new ArrayList<>();
  private final int port;
  private ForkedProcess process;

  private S3Server(int port) {
    this.port = port;
    ports.add(port);
  }

  /** Fails the test if the program is missing. */
  public static S3Server seaweedFs() throws IOException {
    Need.SEAWEEDFS.require();
    S3Server server = new S3Server(Ports.free());
    Path folder = server.folder;
    Files.writeString(
        folder.resolve("keys.json"),
        """
        {"identities": [{"name": "broker", "actions": ["Admin", "Read", "Write", "List"],
          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
        """
            .formatted(ACCESS_KEY, SECRET_KEY));
    List<String> command =
        new ArrayList<>(List.of("weed", "-logtostderr=true", "server", "-dir=" + folder));
    command.addAll(List.of("-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false"));
    // A master that knows that it is alone holds no election.
    command.addAll(List.of("-master.peers=none", "-master.volumeSizeLimitMB=1024"));
    command.addAll(List.of("-volume.max=100", "-volume.minFreeSpace=0"));
    command.addAll(List.of("-s3", "-s3.port=" + server.port, "-s3.port.iceberg=0"));
    command.add("-s3.config=" + folder.resolve("keys.json"));
    command.addAll(server.otherPorts());
    return server.start(command);
  }

  /** The flags for SeaweedFS's other ports, beginning with the master's two. */
  private List<String> otherPorts() {
    List<String> flags = new ArrayList<>();
    for (String name : List.of("master.port", "volume.port", "filer.port")) {
      flags.add("-" + name + "=" + newPort());
      flags.add("-" + name + ".grpc=" + newPort());
    }
    flags.add("-s3.port.grpc=" + newPort());
    return flags;
  }

  public int port() {
    return port;
  }

  /** A second implementation. Fails the test if the program is missing. */
  public static S3Server rclone() throws IOException {
    S3Server server = new S3Server(Ports.free());
    return server.startRclone(server.folder.resolve("data"));
  }

  /** The same with the objects as files in this folder, which may have objects already. */
  public static S3Server rclone(Path data, int port) throws IOException {
    return new S3Server(port).startRclone(data);
  }

  private S3Server startRclone(Path data) throws IOException {
    Need.RCLONE.require();
    Files.createDirectories(data.resolve(BUCKET));
    return start(
        List.of(
            "rclone",
            "serve",
            "s3",
            data.toString(),
            "--config=",
            "--addr=127.0.0.1:" + port,
            "--auth-key=" + ACCESS_KEY + "," + SECRET_KEY));
  }

  /** Beside the folder, which is deleted at the end. */
  private Path logFile() {
    return Path.of(folder + ".log");
  }

  private int newPort() {
    int free = Ports.free();
    ports.add(free);
    return free;
  }

  private S3Server start(List<String> command) {
    // Without inherited keys, proxies and files of settings.
    List<String> isolated = new ArrayList<>(List.of("env", "-i", "HOME=" + folder));
    isolated.add("PATH=" + System.getenv("PATH"));
    isolated.addAll(command);
    process = ForkedProcess.logging(isolated, Map.of(), logFile());
    try (Bucket bucket = open(Map.of())) {
      String[] failure = {""};
      Await.until(
          () -> "the S3 server of " + folder + ": " + failure[0],
          () -> {
            try {
              bucket.put("ready", new byte[1]); // SeaweedFS creates the bucket for it.
              bucket.delete("ready");
              return true;
            } catch (BucketException notYet) {
              failure[0] = notYet.getMessage();
              return false;
            }
          });
    } catch (RuntimeException | AssertionError failed) {
      process.close();
      throw failed;
    }
    return this;
  }

  /** What a broker needs to use the bucket, beside {@link #environment}. */
  public Map<String, String> settings() {
    return Map.of(
        "remote.log.storage.system.enable",
        "true",
        "gofka.remote.bucket",
        BUCKET,
        "gofka.remote.endpoint",
        "http://127.0.0.1:" + port);
  }

  /** What a broker in this JVM needs. The keys are system properties until {@link #close}. */
  public Map<String, String> settingsInThisJvm() {
    keepSdkOnThisMachine();
    System.setProperty("aws.accessKeyId", ACCESS_KEY);
    System.setProperty("aws.secretAccessKey", SECRET_KEY);
    var settings = new HashMap<>(settings());
    settings.put("gofka.remote.credentials", "aws");
    return settings;
  }

  /** The keys for a forked node. They override inherited ones, and nothing else is looked up. */
  public Map<String, String> environment() {
    Map<String, String> variables = new HashMap<>();
    System.getenv().keySet().stream()
        .filter(name -> name.startsWith("AWS_"))
        .forEach(name -> variables.put(name, ""));
    variables.put("AWS_ACCESS_KEY_ID", ACCESS_KEY);
    variables.put("AWS_SECRET_ACCESS_KEY", SECRET_KEY);
    variables.put("AWS_EC2_METADATA_DISABLED", "true");
    variables.put("AWS_CONFIG_FILE", "/dev/null");
    variables.put("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
    return variables;
  }

  /** A node that uses the bucket; not started. */
  public Broker node(BrokerSettings others) {
    return node(others, Map.of());
  }

  /** The same; {@code changes} replace settings and variables. */
  public Broker node(BrokerSettings others, Map<String, String> changes) {
    Map<String, String> settings = new HashMap<>(settings());
    Map<String, String> variables = environment();
    changes.forEach(
        (name, value) -> (name.startsWith("AWS_") ? variables : settings).put(name, value));
    BrokerSettings all = others.withJvmOption("-Daws.disableEc2Metadata=true");
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      all = all.with(setting.getKey(), setting.getValue());
    }
    return new GofkaProcess(all, variables);
  }

  /** A client in this JVM; {@code changes} replace settings and variables. */
  public Bucket open(Map<String, String> changes) {
    keepSdkOnThisMachine();
    Map<String, String> settings = new HashMap<>(settings());
    Map<String, String> variables = environment();
    changes.forEach(
        (name, value) -> (name.startsWith("AWS_") ? variables : settings).put(name, value));
    return Bucket.open(RemoteConfig.of(BrokerConfig.of(settings)).orElseThrow(), variables);
  }

  /** The SDK in this JVM reads no profiles, and asks no metadata service. */
  public static void keepSdkOnThisMachine() {
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.configFile", "/dev/null");
    System.setProperty("aws.sharedCredentialsFile", "/dev/null");
  }

  /** Connections stay open, and nothing is answered. */
  public void pause() {
    process.signal("STOP");
  }

  public void resume() {
    process.signal("CONT");
  }

  @Override
  public void close() {
    process.close();
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
    TestFolders.delete(folder);
    // SeaweedFS has a socket file for most ports, and no flag for the place of some.
    for (int each : ports) {
      try (var sockets =
          Files.newDirectoryStream(Path.of("/tmp"), "seaweedfs-*-" + each + ".sock")) {
        for (Path socket : sockets) {
          Files.deleteIfExists(socket);
        }
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }
}
