package io.gofka.broker.api.user;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.DescribeUserScramCredentialsRequest;
import io.gofka.protocol.message.DescribeUserScramCredentialsRequest.UserName;
import io.gofka.protocol.message.DescribeUserScramCredentialsResponse;
import io.gofka.protocol.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.gofka.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * DescribeUserScramCredentials, key 50, version 0: the mechanisms and iterations of users
 * (KIP-554). A request without users asks for all.
 */
final class DescribeUserScramCredentialsHandler
    implements ApiHandler<DescribeUserScramCredentialsRequest> {
  private final BrokerContext broker;

  DescribeUserScramCredentialsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(DescribeUserScramCredentialsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.DESCRIBE);
    ClusterImage image = broker.image().get();
    List<String> asked = names(request);
    Map<String, DescribeUserScramCredentialsResult> results = new LinkedHashMap<>();
    for (String user : asked.isEmpty() ? ScramCredentialImage.users(image) : asked) {
      results.put(
          user,
          results.containsKey(user)
              ? failed(
                  user,
                  ErrorCode.DUPLICATE_RESOURCE,
                  "Cannot describe SCRAM credentials for the same user twice in a request")
              : describe(image, user));
    }
    return Future.succeededFuture(
        Reply.of(
            new DescribeUserScramCredentialsResponse()
                .errorMessage(null)
                .results(List.copyOf(results.values()))));
  }

  private static List<String> names(DescribeUserScramCredentialsRequest request) {
    return request.users() == null
        ? List.of()
        : request.users().stream().map(UserName::name).toList();
  }

  private static DescribeUserScramCredentialsResult describe(ClusterImage image, String user) {
    List<CredentialInfo> credentials =
        ScramCredentialImage.of(image, user).stream()
            .map(
                stored ->
                    new CredentialInfo()
                        .mechanism(stored.key().mechanism())
                        .iterations(stored.iterations()))
            .toList();
    return credentials.isEmpty()
        ? failed(
            user,
            ErrorCode.RESOURCE_NOT_FOUND,
            "Attempt to describe a user credential that does not exist: the user has no SCRAM credential")
        : new DescribeUserScramCredentialsResult()
            .user(user)
            .errorMessage(null)
            .credentialInfos(credentials);
  }

  private static DescribeUserScramCredentialsResult failed(
      String user, ErrorCode error, String message) {
    return new DescribeUserScramCredentialsResult()
        .user(user)
        .errorCode(error.code())
        .errorMessage(message);
  }

  @Override
  public ApiMessage errorResponse(DescribeUserScramCredentialsRequest request, ApiException error) {
    return new DescribeUserScramCredentialsResponse()
        .errorCode(error.errorCode().code())
        .errorMessage(error.getMessage())
        .results(
            names(request).stream()
                .map(user -> failed(user, error.errorCode(), error.getMessage()))
                .toList());
  }
}
