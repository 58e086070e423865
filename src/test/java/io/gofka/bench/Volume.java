package io.gofka.bench;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A folder on the model of a baseline cloud volume, which {@code bench/volume.sh} makes. */
final class Volume implements AutoCloseable {
  static final String TITLE = "a volume with 1 ms, 3,000 IOPS and 125 MB/s";

  private final ForkedProcess script;

  /** The folder must be empty. */
  Volume(Path folder) throws IOException {
    Files.createDirectories(folder);
    var command = List.of("bench/volume.sh", folder.toString(), "1000", "3000", "125");
    script = ForkedProcess.withInput(command, Map.of());
    Await.until("the volume is mounted", () -> script.out().contains("ready") || !script.isAlive());
    if (!script.isAlive()) {
      throw new IOException(command + " has failed: " + script.err());
    }
  }

  /** The name of the folder's device in {@code /sys/dev/block}. */
  static String deviceOf(Path folder) throws IOException {
    long device = (Long) Files.getAttribute(folder, "unix:dev");
    return ((device >> 8) & 0xfff) + ":" + ((device & 0xff) | ((device >> 12) & 0xfff00));
  }

  /** The write requests that a device has completed. */
  static long writesOf(String device) throws IOException {
    String counters = Files.readString(Path.of("/sys/dev/block", device, "stat"));
    return Long.parseLong(counters.strip().split("\\s+", -1)[4]);
  }

  @Override
  public void close() throws IOException {
    script.input().close();
    ForkedProcess.Result result = script.await(Hang.LIMIT);
    if (result.exitCode() != 0) {
      throw new IOException("the volume was not removed: " + result.all());
    }
  }
}
