package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.platform.config.BrokerSaslKeys;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.Verdict;
import io.gofka.platform.security.acl.AccessQuestion;
import io.gofka.platform.security.acl.Acl;
import io.gofka.platform.security.acl.PatternType;
import io.gofka.protocol.message.ExplainAccessRequest;
import io.gofka.protocol.message.ExplainAccessResponse;
import io.gofka.protocol.message.ExplainAccessResponse.DecidingAcl;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.List;

/**
 * ExplainAccess, Gofka's own key 20042, version 0: whether this broker allows a user something, and
 * which ACLs and user groups decide that.
 */
final class ExplainAccessHandler implements ApiHandler<ExplainAccessRequest> {
  private final BrokerContext broker;

  ExplainAccessHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(ExplainAccessRequest request, RequestContext context) {
    AclApis.require(broker, context, Operation.DESCRIBE);
    AccessQuestion asked =
        AccessQuestion.of(
            context.principal(),
            request.principal(),
            request.tokenGroups(),
            BrokerSaslKeys.hasGroupsClaim(broker.config().get()),
            request.operation(),
            request.resourceType(),
            request.resourceName());
    InetAddress host =
        request.host() == null ? context.connection().remote().getAddress() : host(request.host());
    Verdict verdict =
        broker
            .authorizer()
            .explain(asked.user(), host, asked.operation(), asked.type(), asked.name());
    return Future.succeededFuture(
        Reply.of(
            new ExplainAccessResponse()
                .allowed(verdict.allowed())
                .superUser(verdict.superUser().map(Principal::toString).orElse(null))
                .groups(List.copyOf(broker.authorizer().groupsOf(asked.user())))
                .acls(verdict.acls().stream().map(ExplainAccessHandler::deciding).toList())));
  }

  /** Looks up no name. */
  private static InetAddress host(String text) {
    InetAddress host = NetUtil.createInetAddressFromIpAddressString(text);
    if (host == null) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the host must be an IP address, not '%.100s'".formatted(text));
    }
    return host;
  }

  private static DecidingAcl deciding(Acl acl) {
    return new DecidingAcl()
        .principal(acl.principal().toString())
        .host(acl.host())
        .operation(acl.operation().code())
        .resourceName(acl.name())
        .prefixed(acl.pattern() == PatternType.PREFIXED);
  }
}
