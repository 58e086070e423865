package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.vertx.core.Future;
import java.util.List;

/** Gofka's own requests about mirrors. */
final class MirrorAdmin {
  private final Cluster cluster;

  MirrorAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  Future<List<DescribedMirror>> describe(DescribeMirrorsRequest request) {
    return cluster
        .ask(new Call<>(ApiKey.DESCRIBE_MIRRORS, version -> request, DescribeMirrorsResponse.class))
        .map(
            answer -> {
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              return answer.mirrors();
            });
  }

  /** Sent once: a second attempt would report a mirror that the first has created as a mistake. */
  Future<Void> alter(AlterMirrorRequest request) {
    return cluster
        .askOnce(new Call<>(ApiKey.ALTER_MIRROR, version -> request, AlterMirrorResponse.class))
        .map(
            answer -> {
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              return null;
            });
  }
}
