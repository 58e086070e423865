package io.gofka.metadata.command;

import io.gofka.metadata.command.Command.Form;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.record.ToImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.DelegationTokenRecord;

/** Encoding of the commands about first users and delegation tokens. */
final class UserForms {
  static final Form<FirstUsers, AlterUserScramCredentialsRequest> FIRST_USERS =
      new Form<>(AlterUserScramCredentialsRequest::read, FirstUsers::credentials, FirstUsers::new);

  static final Form<DelegationTokenImage, DelegationTokenRecord> TOKEN =
      new Form<>(DelegationTokenRecord::read, ToRecord::token, ToImage::token);

  private UserForms() {}
}
