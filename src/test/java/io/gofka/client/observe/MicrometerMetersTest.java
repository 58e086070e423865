package io.gofka.client.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MicrometerMetersTest {
  private static final List<Metric> RECORDS = List.of(Metric.SEND_RECORDS);

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Meters client = new MicrometerMeters(registry).open(List.of(), "client", "shop");

  @Test
  void topicsBeyondTheLimitShareOneTag() {
    for (int i = 0; i < MicrometerMeters.MAX_TOPICS + 50; i++) {
      client.ofTopic(RECORDS, "tenant-" + i).add(Metric.SEND_RECORDS, 1);
    }

    assertEquals(MicrometerMeters.MAX_TOPICS + 1, registry.getMeters().size());
    assertEquals(
        50, registry.get("gofka.client.send.records").tag("topic", "(other)").counter().count());
    client.close();
  }

  @Test
  void whatComesAfterTheCloseLeavesNoMeter() {
    client.close();

    client.ofTopic(RECORDS, "orders").add(Metric.SEND_RECORDS, 1);
    client.gauge(Metric.CONNECTIONS_OPEN, () -> 1);

    assertEquals(List.of(), registry.getMeters());
  }

  @Test
  void guideListsExactlyTheMeters() throws IOException {
    List<String> listed =
        Files.readAllLines(Path.of("docs/client.md")).stream()
            .filter(line -> line.startsWith("| `gofka."))
            .flatMap(line -> Pattern.compile("gofka\\.[a-z.]+").matcher(line).results())
            .map(name -> name.group())
            .toList();

    assertEquals(Stream.of(Metric.values()).map(Metric::meterName).toList(), listed);
  }
}
