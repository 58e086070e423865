package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** The rate at which {@code gofka produce --csv} checks and sends a file, with the JVM's start. */
final class CsvRound {
  private static final Measure RATE =
      Measure.forInformation("`gofka produce --csv`, rows of 95 bytes in six columns", "MB/s");
  private static final int ROWS = Scale.of(3_000_000);
  private static final List<String> CITIES = List.of("Berlin", "Lisbon", "Oslo", "Zürich");

  private CsvRound() {}

  static Table runAll(int rounds) throws Exception {
    var ours = new Contender();
    Launch.Installed installed = Launch.installed(GofkaProcess.jar());
    Path folder = TestFolders.create("csv");
    try (Broker node = Launch.CHOSEN.ofThisBuild().apply(Comparison.GOFKA)) {
      Path file = write(folder.resolve("orders.csv"));
      node.start();
      var load = new Load(node.bootstrap());
      for (int i = 0; i < rounds; i++) {
        String topic = "orders-" + i;
        load.createTopic(topic);
        var command =
            List.of(
                installed.script().toString(),
                "produce",
                topic,
                file.toString(),
                "--csv",
                "--key-column=id",
                "--bootstrap=" + node.bootstrap());
        long begin = System.nanoTime();
        var result = ForkedProcess.start(command, installed.variables(), null).await(LONG_LIMIT);
        double ms = Figures.sinceMs(begin);
        if (result.exitCode() != 0) {
          throw new IllegalStateException(command + " has failed: " + result.all());
        }
        load.checkStored(topic, ROWS);
        ours.add(RATE, Files.size(file) / 1e3 / ms);
      }
    } finally {
      TestFolders.delete(folder);
    }
    return Table.of("Gofka", ours, "", new Contender(), new Contender());
  }

  private static Path write(Path file) throws IOException {
    var random = new Random(1);
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write("id,customer,city,amount,time,note\n");
      for (int id = 1; id <= ROWS; id++) {
        out.write(id + ",customer-" + random.nextInt(100_000));
        out.write("," + CITIES.get(id % CITIES.size()));
        out.write("," + random.nextInt(1_000) + "." + random.nextInt(10, 100));
        out.write(",2026-01-" + random.nextInt(10, 29) + "T10:" + random.nextInt(10, 60) + ":00Z");
        out.write(",\"shipped, by the north street " + random.nextInt(1_000_000) + "\"\n");
      }
    }
    return file;
  }
}
