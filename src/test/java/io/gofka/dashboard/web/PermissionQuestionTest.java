package io.gofka.dashboard.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InCi
class PermissionQuestionTest {
  @Test
  void answerNamesTheAclWhoseSubnetHasTheCaller(@TempDir Path folder) {
    try (var node = new SecuredNode(folder, SecuredNode.LOCKED)) {
      String question = "?user=ann&operation=read&kind=topic&name=orders";
      node.done("admin", "POST", "/acls" + question + "&host=10.0.0.0/8", "");
      node.done("admin", "POST", "/acls" + question + "&host=127.0.0.0/8", "");

      JsonObject answer = node.done("admin", "GET", "/permission" + question, "");

      assertTrue(answer.getBoolean("allowed"));
      assertEquals("127.0.0.0/8", answer.getJsonObject("rule").getString("host"));
    }
  }
}
