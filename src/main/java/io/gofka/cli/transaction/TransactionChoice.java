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
   * @throws GofkaException.Refused when one is not open
   */
  List<OpenTransaction> among(List<OpenTransaction> open) {
    List<String> names = open.stream().flatMap(each -> each.transactionalId().stream()).toList();
    for (String id : ids) {
      if (!names.contains(id)) {
        throw notOpen(
            "'" + id + "'",
            SimilarName.among(names, id)
                .map(near -> "did you mean '" + near + "'?")
                .orElse("'gofka transactions' lists all"));
      }
    }
    for (long producerId : producerIds) {
      if (open.stream().noneMatch(each -> each.producerId() == producerId)) {
        throw notOpen("Producer " + producerId, "'gofka transactions' lists all");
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

  private static GofkaException notOpen(String who, String hint) {
    return new GofkaException.Refused(
        who + " has no open transaction; " + hint, ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.toString());
  }
}
