package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeAclsRequest;
import io.gofka.protocol.message.DescribeAclsResponse;
import io.gofka.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import io.gofka.protocol.message.DescribeTransactionsRequest;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out whether this user may describe all transactional ids. ListTransactions leaves out the
 * others without an error, so that their transactions would look orphaned.
 *
 * <p>The permission for an id depends only on the ACL patterns that apply to it. So it is enough to
 * try each literal name, one id for each prefix, and one id to which neither applies.
 */
public final class HiddenTransactions {
  // Codes of the wire.
  private static final byte ANY = 1;
  private static final byte TRANSACTIONAL_ID = 5;
  private static final byte PREFIXED = 4;

  /** After a prefix, it makes an id to which no longer prefix applies. */
  private static final String UNUSED = "\0";

  private static final int IDS_PER_REQUEST = 1_000;
  private static final String WHAT = "this user may not describe all transactional ids";

  private final AdminCalls calls;

  public HiddenTransactions(AdminCalls calls) {
    this.calls = calls;
  }

  /** Fails if an id is hidden, or if the user may not read the ACLs. */
  public Future<Void> requireNone() {
    var request =
        new DescribeAclsRequest()
            .resourceTypeFilter(TRANSACTIONAL_ID)
            .resourceNameFilter(null)
            .patternTypeFilter(ANY)
            .principalFilter(null)
            .hostFilter(null)
            .operation(ANY)
            .permissionType(ANY);
    var call = Call.of(request);
    return calls.cluster().ask(call).compose(this::tryPatterns, HiddenTransactions::unlessNoAcls);
  }

  /** A broker without DescribeAcls has no ACLs. */
  private static Future<Void> unlessNoAcls(Throwable cause) {
    return cause instanceof ClientException failure
            && failure.kind() == ClientException.Kind.UNSUPPORTED
        ? Future.succeededFuture()
        : Future.failedFuture(cause);
  }

  private Future<Void> tryPatterns(DescribeAclsResponse acls) {
    if (acls.errorCode() == ErrorCode.SECURITY_DISABLED.code()) {
      return Future.succeededFuture();
    }
    AdminCalls.check(acls.errorCode(), "the ACLs of transactional ids can't be read", null);
    List<String> ids = new ArrayList<>(List.of(UNUSED));
    for (DescribeAclsResource resource : acls.resources()) {
      ids.add(resource.resourceName() + (resource.patternType() == PREFIXED ? UNUSED : ""));
    }
    Future<Void> done = Future.succeededFuture();
    for (int from = 0; from < ids.size(); from += IDS_PER_REQUEST) {
      List<String> batch = ids.subList(from, Math.min(ids.size(), from + IDS_PER_REQUEST));
      done = done.compose(before -> tryIds(batch));
    }
    return done;
  }

  /** Any broker can answer: it checks the permission before it looks for the coordinator. */
  private Future<Void> tryIds(List<String> ids) {
    short refusal = ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED.code();
    return calls
        .cluster()
        .ask(Call.of(new DescribeTransactionsRequest().transactionalIds(ids)))
        .map(
            response -> {
              if (response.transactionStates().stream().anyMatch(id -> id.errorCode() == refusal)) {
                AdminCalls.check(refusal, WHAT, null);
              }
              return null;
            });
  }
}
