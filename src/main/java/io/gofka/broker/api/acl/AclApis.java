package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;

/** Registers the handlers for ACLs, and has what they share. */
public final class AclApis {
  private AclApis() {}

  public static void register(ApiRegistry apis, BrokerContext node) {
    apis.registerLazily(ApiKey.DESCRIBE_ACLS, () -> new DescribeAclsHandler(node));
    apis.register(ApiKey.CREATE_ACLS, new CreateAclsHandler(node));
    apis.register(ApiKey.DELETE_ACLS, new DeleteAclsHandler(node));
  }

  /** Gofka's own APIs, which only brokers offer. */
  public static void registerOwn(ApiRegistry apis, BrokerContext broker) {
    apis.registerLazily(ApiKey.ALTER_USER_GROUPS, () -> new AlterUserGroupsHandler(broker));
    apis.registerLazily(ApiKey.DESCRIBE_USER_GROUPS, () -> new DescribeUserGroupsHandler(broker));
    apis.registerLazily(ApiKey.EXPLAIN_ACCESS, () -> new ExplainAccessHandler(broker));
  }

  /**
   * @throws ApiException CLUSTER_AUTHORIZATION_FAILED, or SECURITY_DISABLED without an authorizer
   */
  static void require(BrokerContext node, RequestContext client, Operation operation) {
    node.requireOnCluster(client, operation);
    if (!node.authorizer().isEnabled()) {
      throw new ApiException(
          ErrorCode.SECURITY_DISABLED,
          "No Authorizer is configured on node "
              + node.brokerId()
              + "; set authorizer.class.name to StandardAuthorizer");
    }
  }

  /**
   * Answers when this node's authorizer has the change, however long its event loop is busy: a
   * permission that is reported as deleted must not work any more.
   */
  static <Q, R extends ApiMessage> Future<Reply> change(
      BrokerContext node, RequestContext client, Command<Q, R> command, Q request) {
    return node.askController(command, request, Command.DEFAULT_TIMEOUT_MS, client)
        .compose(
            response ->
                node.bus().delivered(ImageAddresses.METADATA_CHANGED).map(Reply.of(response)));
  }
}
