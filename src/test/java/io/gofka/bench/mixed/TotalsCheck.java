package io.gofka.bench.mixed;

import static io.gofka.bench.mixed.Numbered.PARTITIONS;

import io.gofka.bench.mixed.TotalsApplication.Total;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that {@link TotalsApplication} adds each input record once to the total of its account.
 */
final class TotalsCheck {
  private final Written input;
  private final long[] expected = new long[PARTITIONS];
  private final Set<Numbered> outstanding = new HashSet<>();
  private final Map<String, Total> totals = new HashMap<>();

  TotalsCheck(Written input) {
    this.input = input;
  }

  void onOutput(String account, Total total) {
    expectNewInput();
    var added = new Numbered(input.topic(), total.last().partition(), total.last().number());
    if (!outstanding.remove(added)) {
      throw new AssertionError(added + " was added twice, or was never written");
    }
    Total due = totals.getOrDefault(account, Total.EMPTY).plus(total.last());
    if (!account.equals(total.last().account()) || !total.equals(due)) {
      throw new AssertionError("account " + account + " has " + total + ", but " + due + " is due");
    }
    totals.put(account, total);
  }

  long missing() {
    expectNewInput();
    return outstanding.size();
  }

  private void expectNewInput() {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      while (expected[partition] < input.readable(partition)) {
        outstanding.add(new Numbered(input.topic(), partition, expected[partition]++));
      }
    }
  }
}
