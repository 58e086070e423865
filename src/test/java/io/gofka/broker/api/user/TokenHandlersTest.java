package io.gofka.broker.api.user;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreateDelegationTokenRequest;
import io.gofka.protocol.message.CreateDelegationTokenResponse;
import io.gofka.protocol.message.DescribeDelegationTokenRequest;
import io.gofka.protocol.message.DescribeDelegationTokenResponse;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may create and see the delegation tokens of others. */
class TokenHandlersTest {
  @TempDir Path directory;
  private AdminBroker broker;
  private Predicate<String> allowed = question -> false;
  private final RefusingAuthorizer authorizer = new RefusingAuthorizer(q -> !allowed.test(q));
  private final ApiRegistry apis = new ApiRegistry();

  private void start(String key) throws Exception {
    broker = new AdminBroker(directory, Map.of("delegation.token.secret.key", key));
    UserApis.register(apis, broker.context.withAuthorizer(authorizer));
  }

  @AfterEach
  void stop() throws Exception {
    broker.close();
  }

  @SuppressWarnings("unchecked") // The registry binds each key to a handler of its requests.
  private ApiMessage ask(String user, ApiMessage request) throws Exception {
    var handler =
        (ApiHandler<ApiMessage>) apis.handler(ApiKey.of(request.apiKey()).get()).orElseThrow();
    var client =
        new RequestContext((short) 3, "", AdminBroker.CONNECTION, new Principal("User", user));
    return broker.loop.run(
        () ->
            Future.succeededFuture()
                .compose(first -> handler.handle(request, client))
                .map(reply -> ((Reply.Response) reply).message())
                .otherwise(cause -> handler.errorResponse(request, (ApiException) cause)));
  }

  private ErrorCode create(String user, String ownerType, String owner) throws Exception {
    var request =
        new CreateDelegationTokenRequest().ownerPrincipalType(ownerType).ownerPrincipalName(owner);
    return ErrorCode.of(((CreateDelegationTokenResponse) ask(user, request)).errorCode());
  }

  private int seenBy(String user) throws Exception {
    var all = new DescribeDelegationTokenRequest().owners(null);
    return ((DescribeDelegationTokenResponse) ask(user, all)).tokens().size();
  }

  @Test
  void tokensOfOthersNeedAPermission() throws Exception { // KIP-373
    start("key");
    assertEquals(ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED, create("alice", "User", "bob"));
    assertEquals(ErrorCode.INVALID_PRINCIPAL_TYPE, create("alice", "Group", "bob"));
    allowed = "CREATE_TOKENS USER User:bob"::equals;
    assertEquals(ErrorCode.NONE, create("alice", "User", "bob"));
    assertEquals(ErrorCode.NONE, create("alice", null, null));

    assertEquals(List.of(2, 1, 0), List.of(seenBy("alice"), seenBy("bob"), seenBy("carol")));
    allowed = "DESCRIBE_TOKENS USER User:bob"::equals;
    assertEquals(1, seenBy("carol"));
    allowed = question -> question.startsWith("DESCRIBE DELEGATION_TOKEN ");
    assertEquals(2, seenBy("carol"));
  }

  @Test
  void withoutAKeyThereAreNoTokens() throws Exception {
    start("");

    assertEquals(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, create("alice", null, null));
  }
}
