package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.DelegationTokenRemovalRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.TokenExpiryCommand;
import java.util.ArrayList;
import java.util.List;

/** Decisions about delegation tokens (KIP-48). The time is that of the node that was asked. */
final class TokenDecisions {
  /** Every user may create tokens, so their number is bounded: for each one, and for all. */
  static final int MAX_TOKENS_OF_REQUESTER = 10_000;

  static final int MAX_TOKENS = 50_000;

  private TokenDecisions() {}

  /** Stores a new token, and removes those that have expired. */
  static Decision<Void> create(ClusterImage image, DelegationTokenImage token) {
    List<MetadataRecord> records = new ArrayList<>();
    int all = 0;
    int ofRequester = 0;
    for (DelegationTokenImage other : image.delegationTokens().values()) {
      if (!other.hasExpired(token.issuedMs())) {
        all++;
        ofRequester += other.requester().equals(token.requester()) ? 1 : 0;
      } else if (records.size() < RequestLimits.MAX_CHANGES_PER_REQUEST) {
        records.add(new DelegationTokenRemovalRecord().id(other.id()));
      }
    }
    if (all >= MAX_TOKENS || ofRequester >= MAX_TOKENS_OF_REQUESTER) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "there are " + all + " delegation tokens, " + ofRequester + " of " + token.requester());
    }
    records.add(ToRecord.token(token));
    return new Decision<>(records, null);
  }

  /** Renews, shortens or removes a token; the reply has its new expiry. */
  static Decision<DelegationTokenImage> setExpiry(
      ClusterImage image, TokenExpiryCommand asked, long keptAfterExpiryMs) {
    DelegationTokenImage token =
        image.delegationTokens().values().stream()
            .filter(each -> each.fingerprint().equals(asked.fingerprint()))
            .filter(each -> !each.hasExpired(asked.timestampMs() - keptAfterExpiryMs))
            .findFirst()
            .orElseThrow(
                () -> new ApiException(ErrorCode.DELEGATION_TOKEN_NOT_FOUND, "no such token"));
    if (!token.isManagedBy(asked.principal())) {
      throw new ApiException(
          ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH,
          asked.principal() + " is neither owner nor renewer of the token " + token.id());
    }
    long timestampMs = asked.timestampMs();
    if (asked.periodMs() < 0) {
      return new Decision<>(
          List.of(new DelegationTokenRemovalRecord().id(token.id())), token.until(timestampMs));
    }
    if (token.hasExpired(timestampMs)) {
      throw new ApiException(
          ErrorCode.DELEGATION_TOKEN_EXPIRED, "the token " + token.id() + " has expired");
    }
    DelegationTokenImage changed =
        token.until(timestampMs + Math.min(asked.periodMs(), token.maxMs() - timestampMs));
    return new Decision<>(List.of(ToRecord.token(changed)), changed);
  }
}
