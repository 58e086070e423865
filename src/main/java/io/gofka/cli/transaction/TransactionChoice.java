package io.gofka.cli.transaction;

import io.gofka.cli.ClientConnection;
import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.State;
import io.gofka.common.ErrorCode;
import io.gofka.common.SimilarName;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The transactions that a command is about. */
final class TransactionChoice {
  @Parameters(paramLabel = "TRANSACTION", arity = "0..*", description = "Transactional ids.")
  private List<String> ids = List.of();

  @Option(
      names = "--producer-id",
      paramLabel = "NUMBER",
      description = "Choose the transaction by its producer id, if it has no transactional id.")
  private List<Long> producerIds = List.of();

  boolean isEmpty() {
    return ids.isEmpty() && producerIds.isEmpty();
  }

  void require(ClientConnection connection) {
    if (isEmpty()) {
      throw connection.mistake("Name a transactional id, or give --producer-id");
    }
  }

  /**
   * The chosen ones. Those of a coordinator come first: ending an orphaned transaction of the same
   * producer may end them, too.
   *
   * @param mayHideSome whether the user lacks the permission to see all transactions
   * @throws GofkaException.Refused when one is not open
   */
  List<OpenTransaction> among(List<OpenTransaction> open, boolean mayHideSome) {
    String hasNone = " has no open transaction" + (mayHideSome ? " that the user may see" : "");
    List<String> names = open.stream().flatMap(each -> each.transactionalId().stream()).toList();
    for (String id : ids) {
      if (!names.contains(id)) {
        throw notOpen(
            "'" + id + "'" + hasNone,
            SimilarName.among(names, id)
                .map(near -> "did you mean '" + near + "'?")
                .orElse("'gofka transactions' lists all"));
      }
    }
    for (long producerId : producerIds) {
      if (open.stream().noneMatch(each -> each.producerId() == producerId)) {
        throw notOpen("Producer " + producerId + hasNone, "'gofka transactions' lists all");
      }
    }
    return open.stream()
        .filter(
            each ->
                producerIds.contains(each.producerId())
                    || each.transactionalId().filter(ids::contains).isPresent())
        .sorted(Comparator.comparing(each -> each.state() == State.ORPHANED))
        .toList();
  }

  private static GofkaException notOpen(String finding, String hint) {
    return new GofkaException.Refused(
        finding + "; " + hint, ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.toString());
  }
}
