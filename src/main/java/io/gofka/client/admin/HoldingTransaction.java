package io.gofka.client.admin;

import io.gofka.common.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The open transaction at a partition's last stable offset.
 *
 * @param transactionalId empty if the user may not describe it, or no coordinator knows it
 */
public record HoldingTransaction(long producerId, Optional<String> transactionalId) {
  private static final int MAX_NAMED = 3;

  /** Such as {@code the open transaction 'till'}; without any, {@code an open transaction}. */
  public static String inWords(Collection<HoldingTransaction> transactions) {
    List<String> names =
        transactions.stream().map(HoldingTransaction::name).distinct().sorted().toList();
    if (names.isEmpty()) {
      return "an open transaction";
    }
    return (names.size() == 1 ? "the open transaction " : "the open transactions ")
        + Words.plainList(names, MAX_NAMED);
  }

  private String name() {
    return transactionalId.map(id -> "'" + id + "'").orElse("of producer " + producerId);
  }
}
