package io.gofka.cli.tiered;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.client.connection.Call;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.ClaimBucketRequest;
import io.gofka.protocol.message.ClaimBucketResponse;
import io.gofka.tools.admin.Tools;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gofka tiered claim}. */
@Command(
    name = "claim",
    description =
        "Declare that no other cluster needs this cluster's folder in the bucket, so that paused deletions go on.",
    abbreviateSynopsis = true)
final class ClaimCommand implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions plan;

  @Override
  public Integer call() {
    return connection.administer(
        tools -> {
          ClaimBucketResponse preview = ask(tools, new ClaimBucketRequest().validateOnly(true));
          ClaimReport report = new ClaimReport(preview);
          if (!report.isNeeded()) {
            connection.print(
                "There is nothing to claim: no other cluster uses this cluster's folder in the bucket.",
                report.json(false));
          } else if (plan.confirms(connection, report::print)) {
            ask(tools, new ClaimBucketRequest());
            connection.print(
                "The bucket is claimed. Deletions go on in " + report.delay() + ".",
                report.json(true));
          } else {
            connection.print(PlanOptions.UNCHANGED, report.json(false));
          }
          return 0;
        });
  }

  @CanIgnoreReturnValue
  private ClaimBucketResponse ask(Tools tools, ClaimBucketRequest request) {
    int timeoutMs = (int) connection.timeout().toMillis();
    var call = Call.of(request.timeoutMs(timeoutMs), timeoutMs);
    ClaimBucketResponse answer =
        tools.connect().chain(() -> tools.askOnce(call)).await().indefinitely();
    if (answer.errorCode() != ErrorCode.NONE.code()) {
      throw new ApiException(ErrorCode.of(answer.errorCode()), answer.errorMessage());
    }
    return answer;
  }
}
