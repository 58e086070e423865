package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.support.Need;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Debian's PostgreSQL on 127.0.0.1, with the logical WAL that Debezium reads. It keeps its port and
 * its data from one start to the next.
 */
public final class PostgresServer implements AutoCloseable {
  public static final String HOST = "127.0.0.1";
  public static final String USER = "postgres";
  public static final String PASSWORD = "database-secret";

  /** Exists from the beginning. */
  public static final String DATABASE = "postgres";

  /** PostgreSQL refuses to run as root. Debian's package creates this account. */
  private static final String ACCOUNT = "postgres";

  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final int port = Ports.free();
  private final Path log = TestFolders.create("postgres").resolve("postgres.log");
  private final Path folder;
  private ForkedProcess process;

  /** Not started. */
  public PostgresServer() throws IOException {
    Need.POSTGRESQL.require();
    // Another account can't enter a project that lies in root's home.
    folder = Files.createTempDirectory("gofka-postgres");
    Path password = Files.writeString(folder.resolve("password"), PASSWORD);
    if (IS_ROOT) {
      run(List.of("chown", "-R", ACCOUNT, folder.toString()), Map.of());
    }
    run(
        asServer(
            "initdb",
            "--pgdata=data",
            "--username=" + USER,
            "--pwfile=" + password,
            "--auth=scram-sha-256",
            "--encoding=UTF8",
            "--no-locale",
            "--no-sync"),
        Map.of());
  }

  /** Waits until the server takes queries. */
  public void start() {
    process =
        ForkedProcess.logging(
            asServer(
                "postgres",
                "-D",
                "data",
                "--listen_addresses=" + HOST,
                "--port=" + port,
                "--unix_socket_directories=",
                "--wal_level=logical",
                "--shared_buffers=16MB",
                // These leave nothing in /dev/shm, and spare the disk.
                "--dynamic_shared_memory_type=mmap",
                "--fsync=off"),
            Map.of(),
            log);
    Await.slowlyUntil(
        () -> "PostgreSQL takes queries: " + process.out(),
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("PostgreSQL has ended: " + process.out());
          }
          var ready = List.of(program("pg_isready"), "--host=" + HOST, "--port=" + port);
          return ForkedProcess.run(ready, LIMIT).exitCode() == 0;
        });
  }

  /** Stops at once, and keeps what was committed. A clean stop would wait for Debezium. */
  public void stop() {
    process.signal("QUIT");
    process.await(LIMIT);
  }

  public int port() {
    return port;
  }

  /** The variables with which {@code psql} finds this server. */
  public Map<String, String> environment() {
    return Map.of(
        "PGHOST", HOST, "PGPORT", Integer.toString(port), "PGUSER", USER, "PGPASSWORD", PASSWORD);
  }

  /** Runs SQL that has to succeed. Returns the rows, with {@code |} between their columns. */
  public List<String> sql(String database, String statements) {
    var psql = List.of(program("psql"), "-XAtq", "-d", database, "-c", statements);
    return run(psql, environment()).lines().toList();
  }

  @Override
  public void close() {
    if (process != null && process.isAlive()) {
      stop();
    }
    TestFolders.delete(folder);
  }

  private List<String> asServer(String name, String... arguments) {
    var command = new ArrayList<>(List.of("env", "--chdir=" + folder));
    if (IS_ROOT) {
      command.addAll(
          List.of("setpriv", "--reuid=" + ACCOUNT, "--regid=" + ACCOUNT, "--clear-groups"));
    }
    command.add(program(name));
    command.addAll(List.of(arguments));
    return command;
  }

  private static String program(String name) {
    return Need.postgresPrograms().orElseThrow().resolve(name).toString();
  }

  private static String run(List<String> command, Map<String, String> environment) {
    try (var process = ForkedProcess.start(command, environment, null)) {
      var result = process.await(LIMIT);
      if (result.exitCode() != 0) {
        throw new AssertionError(command + " failed:\n" + result.all());
      }
      return result.out();
    }
  }
}
