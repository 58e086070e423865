package io.gofka.broker.api.user;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.platform.security.Operation;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse;
import io.gofka.protocol.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.util.stream.Stream;

/**
 * AlterUserScramCredentials, key 51, version 0: set and delete the passwords of users (KIP-554).
 * The client has salted them. Connections that have logged in already stay open, unless a {@link
 * GofkaField} asks to remove the user.
 */
final class AlterUserScramCredentialsHandler
    implements ApiHandler<AlterUserScramCredentialsRequest> {
  private final BrokerContext broker;

  AlterUserScramCredentialsHandler(BrokerContext broker) {
    this.broker = broker;
  }

  @Override
  public Future<Reply> handle(AlterUserScramCredentialsRequest request, RequestContext context) {
    broker.requireOnCluster(context, Operation.ALTER);
    // After a time-out, the controller may still read the command when its frame is released.
    for (ScramCredentialUpsertion upsertion : request.upsertions()) {
      upsertion.salt(copy(upsertion.salt())).saltedPassword(copy(upsertion.saltedPassword()));
    }
    for (ScramCredentialDeletion deletion : request.deletions()) {
      GofkaField.USER_REMOVAL
          .in(deletion.unknownTaggedFields())
          .map(GofkaField.USER_REMOVAL::of)
          .ifPresent(deletion::unknownTaggedFields);
    }
    return broker
        .askController(
            Commands.ALTER_USER_SCRAM_CREDENTIALS, request, Command.DEFAULT_TIMEOUT_MS, context)
        .map(Reply::of);
  }

  private static ByteBuf copy(ByteBuf bytes) {
    return Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytes));
  }

  @Override
  public ApiMessage errorResponse(AlterUserScramCredentialsRequest request, ApiException error) {
    return new AlterUserScramCredentialsResponse()
        .results(
            Stream.concat(
                    request.deletions().stream().map(ScramCredentialDeletion::name),
                    request.upsertions().stream().map(ScramCredentialUpsertion::name))
                .distinct()
                .map(
                    user ->
                        new AlterUserScramCredentialsResult()
                            .user(user)
                            .errorCode(error.errorCode().code())
                            .errorMessage(error.getMessage()))
                .toList());
  }
}
