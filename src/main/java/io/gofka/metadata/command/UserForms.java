package io.gofka.metadata.command;

import io.gofka.metadata.command.Command.Form;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.record.ToImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.DelegationTokenRecord;
import io.gofka.protocol.message.TokenExpiryCommand;

/** Encoding of the commands about first users and delegation tokens. */
final class UserForms {
  static final Form<FirstUsers, AlterUserScramCredentialsRequest> FIRST_USERS =
      new Form<>(AlterUserScramCredentialsRequest::read, FirstUsers::credentials, FirstUsers::new);

  static final Form<DelegationTokenImage, DelegationTokenRecord> TOKEN =
      new Form<>(DelegationTokenRecord::read, ToRecord::token, ToImage::token);

  static final Form<TokenExpiry, TokenExpiryCommand> EXPIRY =
      new Form<>(
          TokenExpiryCommand::read,
          asked ->
              new TokenExpiryCommand()
                  .fingerprint(asked.fingerprint())
                  .principal(asked.principal())
                  .timestampMs(asked.timestampMs())
                  .periodMs(asked.periodMs()),
          message ->
              new TokenExpiry(
                  message.fingerprint(),
                  message.principal(),
                  message.timestampMs(),
                  message.periodMs()));

  private UserForms() {}
}
