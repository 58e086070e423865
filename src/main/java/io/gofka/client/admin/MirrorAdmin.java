package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.vertx.core.Future;
import java.util.List;

/** Gofka's own requests about mirrors. */
final class MirrorAdmin {
  private final Cluster cluster;
  private final AdminCalls calls;

  MirrorAdmin(AdminCalls calls) {
    this.cluster = calls.cluster();
    this.calls = calls;
  }

  /** Fails only if no broker answers without an error. */
  Future<List<DescribedMirror>> progress(DescribeMirrorsRequest request) {
    return calls.repeat(
        ApiKey.DESCRIBE_MIRRORS, () -> calls.askBrokers(call(request)).map(MirrorAdmin::merged));
  }

  private static List<DescribedMirror> merged(List<DescribeMirrorsResponse> answers) {
    var good = answers.stream().filter(it -> it.errorCode() == ErrorCode.NONE.code()).toList();
    return good.isEmpty() ? checked(answers.get(0)) : MirrorParts.merge(good);
  }

  private static Call<DescribeMirrorsResponse> call(DescribeMirrorsRequest request) {
    return Call.of(request);
  }

  private static List<DescribedMirror> checked(DescribeMirrorsResponse answer) {
    AdminCalls.check(answer.errorCode(), answer.errorMessage());
    return answer.mirrors();
  }

  Future<List<DescribedMirror>> describe(DescribeMirrorsRequest request) {
    return cluster.ask(call(request)).map(MirrorAdmin::checked);
  }

  /** Sent once: a second attempt would report a mirror that the first has created as a mistake. */
  Future<Void> alter(AlterMirrorRequest request) {
    return cluster
        .askOnce(Call.of(request))
        .map(
            answer -> {
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              return null;
            });
  }
}
