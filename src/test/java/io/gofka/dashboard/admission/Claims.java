package io.gofka.dashboard.admission;

import java.util.function.LongSupplier;

/** A claim outside a request, and what its budget holds. */
public record Claims(Claim claim, LongSupplier usedBytes) {
  public static Claims of(long bytes) {
    var budget = new HttpBudget(16 * bytes);
    var claim = new Claim(budget, "ann");
    claim.grow(bytes);
    return new Claims(claim, budget::usedBytes);
  }
}
