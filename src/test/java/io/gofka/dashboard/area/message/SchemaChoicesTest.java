package io.gofka.dashboard.area.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.StringValue;
import io.gofka.dashboard.web.SecuredNode;
import io.gofka.support.InLongRuns;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chosen schemas over the HTTP API, for a user who may read the topic but not the subject. */
@InLongRuns
class SchemaChoicesTest {
  private static final String NOTE = "message Note { optional string text = 1; }";
  private static final String RECORD = "/topics/notes/partitions/0/records/0";
  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new SecuredNode(folder, SecuredNode.LOCKED);
    node.addUser("ann");
    node.done("admin", "POST", "/topics", "{'name':'notes','partitions':1}");
    node.done("admin", "POST", "/schemas/secret-value", "{'schema':'" + NOTE + "'}");
    node.allow("ann", "read", "topic", "notes");
    node.done(
        "admin",
        "POST",
        "/topics/notes/records",
        "{'key':'%1$s','keyFormat':'hex','value':'%1$s','format':'hex'}"
            .formatted(HexFormat.of().formatHex(StringValue.of("late").toByteArray())));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void subjectNeedsTheCallersRight() {
    String export =
        "/topics/notes/export?format=csv&query=keySubject%3Dsecret-value%26columns%3Dkey.text";

    assertEquals(
        "\uFEFFkey.text\r\nlate\r\n", node.done("admin", "GET", export, "").getString("text"));
    assertEquals(403, node.as("ann", "GET", export, "").statusCode());
    assertEquals(
        403, node.as("ann", "GET", RECORD + "?valueSubject=secret-value", "").statusCode());
    assertEquals(
        404,
        node.as("admin", "GET", RECORD + "?valueSubject=secret-value&valueVersion=2", "")
            .statusCode());
    assertEquals(
        400,
        node.as("admin", "GET", RECORD + "?valueSubject=secret-value&valueFormat=hex", "")
            .statusCode());
  }

  private static String upload() {
    return node.done(
            "ann",
            "POST",
            "/topics/notes/schema-choices",
            "{'files':[{'name':'a.proto','text':'" + NOTE + "'}]}")
        .getString("file");
  }

  @Test
  void oldestFileIsDroppedAndAskedForAgain() {
    String json = RECORD + "/bytes?json=true&valueFile=" + upload();
    assertEquals(
        "{\"text\":\"late\"}",
        new String(
            Base64.getDecoder().decode(node.done("ann", "GET", json, "").getString("base64")),
            UTF_8));

    IntStream.range(0, SchemaChoices.MAX_UPLOADS).forEach(each -> upload());

    assertTrue(node.as("ann", "GET", json, "").body().contains("Choose the file again."));
  }
}
