package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.List;

/** Gofka's own requests about mirrors. */
public final class MirrorAdmin {
  private final Cluster cluster;
  private final AdminCalls calls;

  MirrorAdmin(AdminCalls calls) {
    this.cluster = calls.cluster();
    this.calls = calls;
  }

  /** All mirrors, each as {@link #progress} gives it. */
  public Uni<List<DescribedMirror>> list() {
    return cluster.loop().uniWithCause(() -> askBrokers(new DescribeMirrorsRequest()));
  }

  /**
   * A mirror with the progress that all brokers report. The part of a broker that doesn't answer
   * within a few seconds is missing.
   */
  public Uni<DescribedMirror> progress(String name) {
    return cluster
        .loop()
        .uniWithCause(
            () -> askBrokers(new DescribeMirrorsRequest().name(name)).map(AdminCalls::single));
  }

  /** As one broker knows it: for its options and the states of its topics. */
  public Uni<DescribedMirror> describe(String name) {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .ask(call(new DescribeMirrorsRequest().name(name)))
                    .map(MirrorAdmin::checked)
                    .map(AdminCalls::single));
  }

  /** The step has to be repeated while the answer has reasons to wait. */
  public Uni<PromoteMirrorResponse> promote(PromotionStep step, PromoteMirrorRequest request) {
    return cluster.loop().uniWithCause(() -> new MirrorPromotions(calls).take(step, request));
  }

  /** Fails only if no broker answers without an error. */
  private Future<List<DescribedMirror>> askBrokers(DescribeMirrorsRequest request) {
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

  /**
   * Creates, changes or removes a mirror. Sent once: a second attempt would report a mirror that
   * the first has created as a mistake.
   */
  public Uni<Void> alter(AlterMirrorRequest request) {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .askOnce(Call.of(request))
                    .map(
                        answer -> {
                          AdminCalls.check(answer.errorCode(), answer.errorMessage());
                          return null;
                        }));
  }
}
