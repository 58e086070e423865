package io.gofka.broker.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.protocol.record.compression.Codec;
import io.gofka.support.Hang;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM loads a native library only once, so the test starts a JVM of its own. */
class NativeCodecsTest {

  public static final class Offered {
    private Offered() {}

    public static void main(String[] args) {
      System.out.print(Stream.of(Codec.values()).filter(OtlpMetrics::canInflate).toList());
    }
  }

  @Test
  void clientsAreOfferedNoCodecWhoseLibraryCannotBeUnpacked(@TempDir Path folder)
      throws IOException {
    Path noFolder = Files.createFile(folder.resolve("file"));
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> command = Java.onClassPath(classPath, "64m", Offered.class.getName(), List.of());
    command.add(1, "-Djava.io.tmpdir=" + noFolder);

    ForkedProcess.Result result = ForkedProcess.run(command, Hang.LIMIT);

    assertEquals("[NONE, GZIP, LZ4]", result.out(), result::all);
  }
}
