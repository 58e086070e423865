package io.gofka.metadata.command;

import io.gofka.metadata.command.Command.Form;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionReply;
import io.netty.buffer.ByteBuf;

/** Encoding of the ISR changes that leaders request. An unknown recovery state is unreadable. */
final class LeaderForms {
  static final Form<AlterPartitionCommand, ?> ALTER_PARTITION = Form.of(LeaderForms::readCommand);

  static final Form<AlterPartitionReply, ?> ALTERED = Form.of(LeaderForms::readReply);

  private LeaderForms() {}

  private static AlterPartitionCommand readCommand(ByteBuf in, short version) {
    AlterPartitionCommand command = AlterPartitionCommand.read(in, version);
    command.partitions().forEach(change -> LeaderRecoveryState.of(change.leaderRecoveryState()));
    return command;
  }

  private static AlterPartitionReply readReply(ByteBuf in, short version) {
    AlterPartitionReply reply = AlterPartitionReply.read(in, version);
    reply.partitions().forEach(result -> LeaderRecoveryState.of(result.leaderRecoveryState()));
    return reply;
  }
}
