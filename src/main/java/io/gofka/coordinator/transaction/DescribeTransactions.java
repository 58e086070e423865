package io.gofka.coordinator.transaction;

import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;

/** Describes transactional ids. Answered with one {@link Result} for each, in the same order. */
public record DescribeTransactions(List<String> transactionalIds) {
  /**
   * @param error TRANSACTIONAL_ID_NOT_FOUND, or that of a coordinator that can't answer
   * @param description empty with an error
   */
  public record Result(ErrorCode error, Optional<TransactionDescription> description) {
    static Result refused(ErrorCode error) {
      return new Result(error, Optional.empty());
    }
  }

  public DescribeTransactions {
    transactionalIds = List.copyOf(transactionalIds);
  }
}
