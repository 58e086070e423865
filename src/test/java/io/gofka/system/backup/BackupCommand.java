package io.gofka.system.backup;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** {@code gofka backup} of the jar, with a folder as its location. */
record BackupCommand(Path folder) {
  /**
   * What a command says about a complete point.
   *
   * @param time as {@code --at} takes it
   * @param notes of a restore's plan
   */
  record Point(String time, String guarantee, String guaranteeCause, List<String> notes) {
    static Point of(String printed) {
      var json = new JsonObject(printed);
      assertEquals(true, json.getBoolean("complete"), printed);
      return new Point(
          json.getString("time"),
          json.getString("guarantee"),
          json.getString("guaranteeCause"),
          json.getJsonArray("notes", JsonArray.of()).stream().map(String.class::cast).toList());
    }
  }

  @CanIgnoreReturnValue
  Point run(Side source, String... options) {
    return await(startRun(source, options));
  }

  ForkedProcess startRun(Side source, String... options) {
    return start("run", List.of("--bootstrap=" + source.bootstrap()), options);
  }

  Point list(String at) {
    return await(start("list", List.of("--at=" + at)));
  }

  Point plan(Side target) {
    return await(start("restore", List.of("--bootstrap=" + target.bootstrap(), "--dry-run")));
  }

  Point restore(Side target, Point point) {
    Point restored =
        await(
            start(
                "restore",
                List.of("--bootstrap=" + target.bootstrap(), "--yes", "--at=" + point.time())));
    assertEquals(point.time(), restored.time(), "the restored point");
    return restored;
  }

  private ForkedProcess start(String verb, List<String> arguments, String... options) {
    var command =
        new ArrayList<>(
            GofkaProcess.shortLived(
                "256m", List.of(), "backup", verb, folder.toString(), "--json"));
    command.addAll(arguments);
    command.addAll(List.of(options));
    return ForkedProcess.start(command);
  }

  private static Point await(ForkedProcess process) {
    try (process) {
      ForkedProcess.Result result = process.await(LONG_LIMIT);
      assertEquals(0, result.exitCode(), result::all);
      return Point.of(result.out());
    }
  }
}
