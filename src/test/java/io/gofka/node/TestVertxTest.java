package io.gofka.node;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.internals.Contexts;
import io.gofka.system.process.Await;
import io.netty.channel.EventLoop;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestVertxTest {
  private static final List<String> LIBRARIES =
      List.of("src/test/java/io/gofka/client", "src/test/java/io/gofka/streams");

  @Test
  void testEndsOnlyAfterARunningWorker(@TempDir Path folder) throws Exception {
    Vertx vertx = TestVertx.forTest();
    EventLoop loop = Contexts.eventLoop(Contexts.create(vertx));
    Promise<Void> begun = Promise.promise();
    vertx.executeBlocking(
        () -> {
          begun.complete();
          Await.until("the close", loop::isShuttingDown);
          return Files.createFile(folder.resolve("late"));
        });
    await(begun.future());

    new TestVertx().afterEach(null);

    assertTrue(Files.exists(folder.resolve("late")));
  }

  @Test
  void onlyTestsOfTheLibrariesWithoutAFolderHaveAPlainVertx() throws IOException {
    List<Path> plain = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith("Test.java")).toList()) {
        String source = Files.readString(file);
        boolean mayBePlain =
            LIBRARIES.stream().anyMatch(file::startsWith) && !source.contains("@TempDir");
        if (!mayBePlain && source.matches("(?s).*\\bVertx\\.vertx\\(.*")) {
          plain.add(file);
        }
      }
    }
    assertEquals(List.of(), plain, "Use TestVertx.");
  }
}
