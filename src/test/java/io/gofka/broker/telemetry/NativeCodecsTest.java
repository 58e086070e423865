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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM loads a native library only once, so the test starts a JVM of its own. */
class NativeCodecsTest {

  public static final class Offered {
    private Offered() {}

    public static void main(String[] args) {
      System.out.print(Stream.of(Codec.values()).filter(OtlpMetrics::canInflate).toList());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Dorg.xerial.snappy.purejava=false | [NONE, GZIP, LZ4]
          -Dno.option                        | [NONE, GZIP, SNAPPY, LZ4]
          """)
  void withoutNativeLibrariesClientsAreOfferedOnlyCodecsInJava(
      String option, String offered, @TempDir Path folder) throws IOException {
    Path noFolder = Files.createFile(folder.resolve("file"));
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    List<String> command = Java.onClassPath(classPath, "64m", Offered.class.getName(), List.of());
    command.addAll(1, List.of("-Djava.io.tmpdir=" + noFolder, option));

    ForkedProcess.Result result = ForkedProcess.run(command, Hang.LIMIT);

    assertEquals(offered, result.out(), result::all);
  }
}
