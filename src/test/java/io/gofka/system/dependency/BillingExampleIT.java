package io.gofka.system.dependency;

import io.gofka.support.InLongRuns;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user copies the project of docs/getting-started.md, and builds it with Maven. */
class BillingExampleIT {
  @InLongRuns
  @Test
  void exampleIsBuiltAndPassesItsTest(@TempDir Path folder) throws IOException {
    new ExampleProject("billing", folder).build(1);
  }
}
