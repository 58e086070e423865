package io.gofka.metadata.command;

import io.gofka.metadata.command.AskToStop.Kind;
import io.gofka.metadata.command.Command.Form;
import io.gofka.protocol.message.AskToStopCommand;
import io.gofka.protocol.message.AskToStopReply;

/** Encoding of {@link AskToStop}. */
final class StopForms {
  static final Form<AskToStop, AskToStopCommand> ASK =
      new Form<>(
          AskToStopCommand::read,
          asked ->
              new AskToStopCommand().nodeId(asked.nodeId()).adviceOnly(asked.kind() == Kind.ADVICE),
          message ->
              new AskToStop(message.nodeId(), message.adviceOnly() ? Kind.ADVICE : Kind.PERMIT));

  static final Form<AskToStop.Answer, AskToStopReply> ANSWER =
      new Form<>(
          AskToStopReply::read,
          answer -> new AskToStopReply().obstacle(answer.obstacle()),
          message -> new AskToStop.Answer(message.obstacle()));

  private StopForms() {}
}
