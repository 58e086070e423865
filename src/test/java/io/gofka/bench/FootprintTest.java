package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.bench.mixed.Restart;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FootprintTest {
  private static List<String> growthOfDescriptors(int... samples) {
    return Footprint.growth(
        IntStream.of(samples).mapToObj(open -> new Footprint(30, 1_200, open, 40)).toList());
  }

  @Test
  void warmingUpAndBusyMomentsAreNoGrowth() {
    assertEquals(List.of(), growthOfDescriptors(20, 100, 200, 400, 210, 900));
  }

  @Test
  void leakOfOneThreadPerRestartOfAPeerShowsInAnHour() {
    long restarts = Restart.plan(Duration.ofHours(1)).stream().filter(Restart::isSampled).count();
    List<Footprint> samples =
        IntStream.range(0, (int) restarts)
            .mapToObj(leaked -> new Footprint(30, 1_200, 100, 40 + leaked))
            .toList();

    assertEquals(List.of("Threads 56 threads after 48 threads"), Footprint.growth(samples));
  }

  @Test
  void steadyRiseIsNamed() {
    assertEquals(
        List.of("File descriptors 220 open after 160 open"),
        growthOfDescriptors(100, 130, 160, 190, 220, 250));
  }
}
