package io.gofka.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class FootprintSamplesTest {
  @Test
  void eachGrowingProcessIsNamedWithWhatGrows() {
    var samples = new FootprintSamples();
    for (int i = 0; i < 3; i++) {
      samples.add("flat", new Footprint(30, 1_200, 100, 40));
      samples.add("node", new Footprint(30 + 9 * i, 1_200, 100, 40 + 11 * i));
      samples.add("source", new Footprint(30, 1_200 + 65 * i, 100, 40));
    }
    assertEquals(
        "the last third has more than the middle third: [node: Live heap 48 MB after 39 MB,"
            + " node: Threads 62 threads after 51 threads,"
            + " source: Resident memory 1,330 MB after 1,265 MB]",
        assertThrows(AssertionError.class, samples::requireFlat).getMessage());
  }
}
