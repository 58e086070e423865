package io.gofka.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.bench.Report.Section;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportTest {
  private static final Measure RATE = Measure.atLeast("Rate", "MB/s", 2);
  private static final Measure COST = Measure.atMost("Cost", "s", 0.5);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  private void print(Map<String, Measurement> benchmarks, Section... sections) {
    Report.print(
        List.of(sections),
        benchmarks,
        new PrintStream(out, false, UTF_8),
        new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
  }

  private static Table rateAlone(int rounds) {
    var ours = new Contender();
    ours.add(RATE, 100.0 * rounds);
    return Table.of("Gofka", ours, "", new Contender(), new Contender());
  }

  private static Table cost(int rounds) {
    var ours = new Contender();
    var others = new Contender();
    var limits = new Contender();
    for (int i = 0; i < rounds; i++) {
      new CpuTime(1, 2, 1).as(COST).forEach(ours::add);
      new CpuTime(3, 1, 4).as(COST).forEach(others::add);
      others.add(COST.with(Measure.Part.NOT_WARM), i == 0 ? 1 : 0);
      limits.add(COST, 1 + i);
    }
    return Table.of("Gofka", ours, "Kafka", others, limits);
  }

  @Test
  void rowHasBothRatiosTheLimitAndTheRoundsThatWereNotWarm() {
    print(Map.of("cost", ReportTest::cost), new Section("Nodes", 3, "cost"));

    assertEquals(
        """
        ## Nodes

        Medians of 3 rounds of `cost`.

        | | Gofka | Kafka | Ratio | Without JIT | Bare I/O |
        | --- | --- | --- | --- | --- | --- |
        | Cost | 4.00 s | 8.00 s, not warm in 1 of 3 | 0.50 | 0.75 | 2.00 s |

        “not warm” counts the rounds that their time limit ended before the JIT compilers' share fell below a tenth.

        """,
        out.toString(UTF_8));
  }

  @Test
  void singleBenchmarkAlsoShowsTheSharesAndTheGoal() {
    assertEquals(
        "| Cost | 4.00 s (JIT 25 %, kernel 50 %) | 8.00 s, not warm in 1 of 3 (JIT 50 %, kernel 13 %) | 0.50 | 0.75 | 2.00 s | ≤ 0.50 |",
        cost(3).markdownWithDetails().lines().toList().get(2));
  }

  @Test
  void ratioIsBoldWhereGofkaIsBehindAndDetailsAreLeftOut() {
    var ours = new Contender();
    var others = new Contender();
    for (String load : List.of("Small", "Large")) {
      for (Measure measure :
          List.of(
              Measure.forInformation(load + ": p99", "ms").asDetail(),
              Measure.forInformation(load + ": rate", "MB/s"),
              Measure.forInformation(load + ": CPU", "s"))) {
        ours.add(measure, load.equals("Small") ? 50 : 200);
        others.add(measure, 100);
      }
    }

    assertEquals(
        """
        | | Gofka | Kafka | Ratio |
        | --- | --- | --- | --- |
        | Small: rate | 50 MB/s | 100 MB/s | **0.50** |
        | … CPU | 50 s | 100 s | 0.50 |
        | Large: rate | 200 MB/s | 100 MB/s | 2.00 |
        | … CPU | 200 s | 100 s | **2.00** |
        """,
        Table.of("Gofka", ours, "Kafka", others, new Contender()).markdown());
  }

  @Test
  void goesOnAfterAFailedBenchmarkAndFailsAtTheEnd() {
    Measurement lossy =
        rounds -> {
          throw new AssertionError("a record is missing\nin detail");
        };
    var benchmarks = Map.of("lossy", lossy, "rate", ReportTest::rateAlone);

    var failure =
        assertThrows(
            IllegalStateException.class,
            () ->
                print(
                    benchmarks, new Section("A", 1, "lossy", "rate"), new Section("B", 2, "rate")));

    assertEquals("these benchmarks have failed: [lossy]", failure.getMessage());
    assertEquals(
        """
        ## A

        One round of `lossy`, `rate`.

        | | Gofka |
        | --- | --- |
        | Rate | 100 MB/s |

        **`lossy` has failed:** java.lang.AssertionError: a record is missing

        ## B

        Medians of 2 rounds of `rate`.

        | | Gofka |
        | --- | --- |
        | Rate | 200 MB/s |

        """,
        out.toString(UTF_8));
  }

  @Test
  void unknownBenchmarkIsRefusedBeforeAnyOtherRuns() {
    var benchmarks = Map.<String, Measurement>of("rate", ReportTest::rateAlone);

    assertThrows(
        IllegalArgumentException.class,
        () -> print(benchmarks, new Section("A", 1, "rate"), new Section("B", 1, "rat")));
    assertEquals("", out.toString(UTF_8));
  }
}
