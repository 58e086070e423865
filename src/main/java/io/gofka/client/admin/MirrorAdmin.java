package io.gofka.client.admin;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorResponse;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.vertx.core.Future;
import java.util.List;

/** Gofka's own requests about mirrors. */
final class MirrorAdmin {
  /** How long the other brokers may take once one has answered. */
  private static final long MAX_STRAGGLE_MS = 3_000;

  private final Cluster cluster;
  private final AdminCalls calls;

  MirrorAdmin(AdminCalls calls) {
    this.cluster = calls.cluster();
    this.calls = calls;
  }

  /** Fails only if no broker answers without an error. */
  Future<List<DescribedMirror>> progress(DescribeMirrorsRequest request) {
    return calls.repeat(
        ApiKey.DESCRIBE_MIRRORS, () -> calls.brokers().compose(all -> ask(all, call(request))));
  }

  private Future<List<DescribedMirror>> ask(
      List<MetadataResponseBroker> brokers, Call<DescribeMirrorsResponse> call) {
    if (brokers.isEmpty()) {
      throw new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "no broker is running");
    }
    var asked = brokers.stream().map(broker -> calls.send(broker.nodeId(), call)).toList();
    return Future.any(asked)
        .compose(
            first -> Future.join(asked).timeout(MAX_STRAGGLE_MS, MILLISECONDS).otherwiseEmpty())
        .map(
            all -> {
              var answers = asked.stream().filter(Future::succeeded).map(Future::result).toList();
              var good =
                  answers.stream().filter(it -> it.errorCode() == ErrorCode.NONE.code()).toList();
              return good.isEmpty() ? checked(answers.get(0)) : MirrorParts.merge(good);
            });
  }

  private static Call<DescribeMirrorsResponse> call(DescribeMirrorsRequest request) {
    return new Call<>(ApiKey.DESCRIBE_MIRRORS, version -> request, DescribeMirrorsResponse.class);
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
        .askOnce(new Call<>(ApiKey.ALTER_MIRROR, version -> request, AlterMirrorResponse.class))
        .map(
            answer -> {
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              return null;
            });
  }
}
