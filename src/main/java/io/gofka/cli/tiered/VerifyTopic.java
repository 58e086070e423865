package io.gofka.cli.tiered;

import io.gofka.cli.ClientConnection;
import io.gofka.client.connection.Call;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.verify.VerifyVerticle;
import io.gofka.protocol.message.VerifyTierRequest;
import io.gofka.protocol.message.VerifyTierResponse;
import io.gofka.tools.admin.Tools;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka tiered verify}. */
@Command(
    name = "verify",
    description = "Check that the bucket has all objects of a topic; exit code 1 if not.",
    abbreviateSynopsis = true)
final class VerifyTopic implements Callable<Integer> {
  /** A check can take hours, so a broker's restart or a short outage must not end it. */
  private static final Duration MAX_OUTAGE = Duration.ofSeconds(30);

  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "TOPIC", description = "A tiered topic.")
  private String topic;

  @Option(
      names = "--content",
      description = "Also download the objects to a broker, and check their checksums and offsets.")
  private boolean content;

  @Option(
      names = "--partition",
      paramLabel = "N",
      split = ",",
      description = "Only these partitions.")
  private List<Integer> partitions = List.of();

  @Override
  public Integer call() {
    return connection.administer(
        tools -> {
          tools.connect().await().indefinitely();
          var check = new TopicCheck(topic, content, request -> ask(tools, request));
          var report = new VerifyReport(topic, content, connection.out(), connection.json());
          check.run(partitions, report::add);
          report.finish();
          return report.hasProblems() ? 1 : 0;
        });
  }

  private static VerifyTierResponse ask(Tools tools, VerifyTierRequest request) {
    var call = Call.of(request, VerifyVerticle.MAX_PAGE_MS);
    boolean hasBegun = !request.folder().isEmpty();
    return tools
        .askThroughOutage(call, VerifyTopic::requireNoError, hasBegun ? MAX_OUTAGE : Duration.ZERO)
        .await()
        .indefinitely();
  }

  private static void requireNoError(VerifyTierResponse answer) {
    if (answer.errorCode() != ErrorCode.NONE.code()) {
      throw new ApiException(
          ErrorCode.of(answer.errorCode()), String.valueOf(answer.errorMessage()));
    }
  }
}
