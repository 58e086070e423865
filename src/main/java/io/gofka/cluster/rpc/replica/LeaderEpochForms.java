package io.gofka.cluster.rpc.replica;

import io.gofka.cluster.rpc.CallForms;
import io.gofka.cluster.rpc.Forms;
import io.gofka.cluster.rpc.Refusals;
import io.gofka.cluster.rpc.proto.LeaderEpochsReply;
import io.gofka.cluster.rpc.proto.LeaderEpochsRequest;
import io.gofka.log.replica.FindLeaderEpochs;
import java.util.List;

/** The question about the latest leader epochs that another broker knows. */
public final class LeaderEpochForms
    implements CallForms.Single<
        FindLeaderEpochs, List<Integer>, LeaderEpochsRequest, LeaderEpochsReply> {
  @Override
  public LeaderEpochsRequest request(FindLeaderEpochs question) {
    return LeaderEpochsRequest.newBuilder()
        .addAllPartitions(Forms.partitionIds(question.partitions()))
        .build();
  }

  @Override
  public FindLeaderEpochs question(LeaderEpochsRequest request) {
    return new FindLeaderEpochs(
        Forms.partitionIds(
            request.getPartitionsList(), FindLeaderEpochs.MAX_PARTITIONS, "leader epochs"));
  }

  @Override
  public LeaderEpochsReply reply(List<Integer> leaderEpochs) {
    return LeaderEpochsReply.newBuilder().addAllLeaderEpochs(leaderEpochs).build();
  }

  @Override
  public LeaderEpochsReply refusal(Throwable cause) {
    return LeaderEpochsReply.newBuilder().setRefusal(Refusals.of(cause)).build();
  }

  @Override
  public List<Integer> answer(LeaderEpochsReply reply, FindLeaderEpochs question) {
    if (reply.hasRefusal()) {
      throw Refusals.read(reply.getRefusal());
    }
    return reply.getLeaderEpochsList();
  }
}
