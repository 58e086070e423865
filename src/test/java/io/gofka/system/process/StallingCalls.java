package io.gofka.system.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Hang;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Delays a node's system calls on chosen files, by a library that the node preloads. Needs gcc. */
public final class StallingCalls {
  /** The library knows these names. */
  public enum Stall {
    WRITES_HANG,
    SYNCS_HANG,
    SYNCS_TAKE_20_S,
    WRITES_TAKE_4_S
  }

  private static final String SOURCE = "src/test/resources/system/stalling-calls.c";

  private final Path folder;
  private final String library;

  /** Compiles the library into the folder. */
  public StallingCalls(Path folder) {
    this.folder = folder;
    this.library = folder.resolve("stalling-calls.so").toString();
    var result =
        ForkedProcess.run(
            List.of("gcc", "-shared", "-fPIC", "-o", library, SOURCE, "-ldl"), Hang.LIMIT);
    assertEquals(0, result.exitCode(), result::all);
  }

  public Broker node(BrokerSettings settings) {
    var environment = Map.of("LD_PRELOAD", library, "STALLING_RULES", folder.toString());
    return Broker.testsApacheKafka()
        ? ApacheKafkaProcess.withEnvironment(settings, environment)
        : new GofkaProcess(settings, environment);
  }

  /**
   * @param files a pattern below the data directory, whose {@code *} also matches a slash
   */
  public void begin(Stall stall, Broker node, String files) throws IOException {
    Files.createSymbolicLink(
        folder.resolve(stall.name()), node.dataDir().toRealPath().resolve(files));
  }

  public void end(Stall stall) throws IOException {
    Files.delete(folder.resolve(stall.name()));
  }
}
