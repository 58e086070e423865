package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.client.GofkaException;
import io.gofka.common.ProtectionRule;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.loss.ProtectedTopics;
import java.util.List;

/** Says before a dry run or a question that the cluster will refuse a deletion. */
final class ProtectionWarnings {
  private ProtectionWarnings() {}

  /**
   * Only the cluster decides, so the command goes on. A user who may not read the rule gets no
   * warning.
   *
   * @param how ends the sentence that a topic is protected
   */
  static void give(
      ClientConnection connection,
      PlanOptions options,
      Tools tools,
      List<String> topics,
      String how) {
    if (!options.isDryRun() && !options.asks()) {
      return;
    }
    ProtectionRule rule =
        connection.await(
            ProtectedTopics.rule(tools)
                .onFailure(GofkaException.class)
                .recoverWithItem(ProtectionRule.NONE));
    for (String topic : topics) {
      if (connection.await(ProtectedTopics.includes(tools, rule, topic))) {
        connection.noteProblem();
        connection.warn(rule.refusal(topic, how));
      }
    }
  }
}
