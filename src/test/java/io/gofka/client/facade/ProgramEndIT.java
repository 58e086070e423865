package io.gofka.client.facade;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import java.io.File;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A program that closes its client ends, and has sent everything. */
class ProgramEndIT {

  @RegisterExtension
  static final BrokerFixture FIXTURE = new BrokerFixture(BrokerSettings.named("ends"));

  private static String withGofka() {
    String classes = Gofka.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    return classes + File.pathSeparator + Java.testClassPath();
  }

  @Test
  void bufferedRecordsAreStoredHoweverTheProgramEnds() {
    try (Gofka kafka = Gofka.connect(FIXTURE.bootstrap())) {
      kafka.admin().ensureTopic("ends", 1).await().atMost(LIMIT);
      for (String way : List.of("return", "exit")) {
        var end =
            ForkedProcess.run(
                Java.onClassPath(
                    withGofka(),
                    "128m",
                    SendingProgram.class.getName(),
                    List.of(FIXTURE.bootstrap(), way)),
                LIMIT);
        assertEquals(0, end.exitCode(), end::all);
      }
      assertEquals(
          List.of("return", "exit"),
          kafka
              .read(Topic.ofStrings("ends"), Position.earliest(), Position.latest())
              .map(KafkaRecord::value)
              .collect()
              .asList()
              .await()
              .atMost(LIMIT));
    }
  }
}
