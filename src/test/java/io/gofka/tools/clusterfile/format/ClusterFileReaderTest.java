package io.gofka.tools.clusterfile.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.SchemaType;
import io.gofka.support.InCi;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterFileReaderTest {
  @TempDir private Path folder;

  private ClusterFile read(byte[] content) throws IOException {
    return ClusterFileReader.read(Files.write(folder.resolve("c.yaml"), content));
  }

  private ClusterFile read(String text) throws IOException {
    return read(text.getBytes(UTF_8));
  }

  private List<String> mistakes(byte[] content) {
    String message = assertThrows(ClusterFileException.class, () -> read(content)).getMessage();
    return message.replace(folder + folder.getFileSystem().getSeparator(), "").lines().toList();
  }

  private List<String> mistakes(String text) {
    return mistakes(text.getBytes(UTF_8));
  }

  @Test
  void namesAndValuesAreTextsAsWritten() throws IOException {
    ClusterFile file =
        read(
            """
            topics:
              no:
              007:
              1.10:
              null:
              2026-01-01:
                settings: {a: no, b: 010, c: 1e3, d: '', e: [x, y], retention.ms: 7d, segment.bytes: 1GiB}
            """);
    assertEquals(Set.of("no", "007", "1.10", "null", "2026-01-01"), file.topics().keySet());
    assertEquals(
        Map.of(
            "a",
            "no",
            "b",
            "010",
            "c",
            "1e3",
            "d",
            "",
            "e",
            "x,y",
            "retention.ms",
            "604800000",
            "segment.bytes",
            "1073741824"),
        file.topics().get("2026-01-01").settings().values());
  }

  @Test
  void filesOfWindowsEditorsAreRead() throws IOException {
    String text =
        "topics:\n  a:\n    partitions: 2\nschemas:\n  s:\n    versions:\n      - schema: |\n          message A {\n          }\n";
    ClusterFile plain = read(text);
    String saved = "\uFEFF" + text.replace("\n", "\r\n");
    assertEquals(plain, read(saved));
    assertEquals(plain, read(saved.getBytes(UTF_16LE)));
    assertEquals(
        plain.topics().keySet(), read("---\n" + text + "---\n# the end\n").topics().keySet());
  }

  @Test
  void anchorsShareSettingsAndOwnKeysWin() throws IOException {
    ClusterFile file =
        read(
            """
            x-week: &week {retention.ms: 7d, compression.type: zstd}
            topics:
              a:
                settings: *week
              b:
                settings:
                  retention.ms: 1d
                  <<: *week
            """);
    assertEquals("604800000", file.topics().get("a").settings().get("retention.ms").orElseThrow());
    assertEquals(
        Map.of("retention.ms", "86400000", "compression.type", "zstd"),
        file.topics().get("b").settings().values());
  }

  @Test
  void mapThatMergesItselfEnds() throws IOException {
    assertEquals(
        2,
        read("topics:\n  a: &a\n    partitions: 2\n    <<: *a\n")
            .topics()
            .get("a")
            .partitions()
            .getAsInt());
  }

  @Test
  void allMistakesAreToldTogetherWithTheirLines() {
    assertEquals(
        List.of(
            "c.yaml:3: unknown key partitons; did you mean partitions?",
            "c.yaml:4: replicas is a whole number from 1 to 32767 without leading zeros, not '010'",
            "c.yaml:6: retention.ms has no value; a text such as null or ~ needs quotes",
            "c.yaml:7: a.b is already in line 2",
            "c.yaml:8: topic a_b collides with a.b: Kafka counts . and _ as the same",
            "c.yaml:9: topic _schemas belongs to the brokers, and can't be in a cluster file",
            "c.yaml:11: an ACL needs either allow or deny",
            "c.yaml:13: cluster can only be true; otherwise leave it out",
            "c.yaml:14: 'write' is not an operation on a group; these are: read, delete, describe, describe-configs, alter-configs, all",
            "c.yaml:15: host is an IP address, a subnet or *, not 'db1'",
            "c.yaml:17: producer_byte_rate is a number or a size such as 1MiB, not '1M'",
            "c.yaml:18: the quota user=a is already in line 17",
            "c.yaml:22: none.avsc: the file doesn't exist",
            "c.yaml:23: a version has both id and version, or neither",
            "c.yaml:25: 'a*b' is neither a name nor a prefix with * at its end",
            "c.yaml:26: unknown key user; did you mean users?",
            "c.yaml:28: a second YAML document begins here; a cluster file has only one"),
        mistakes(
            """
            topics:
              a.b:
                partitons: 3
                replicas: 010
                settings:
                  retention.ms:
              a.b: {}
              a_b:
              _schemas:
            acls:
              - principal: a
                topic: t
                cluster: no
              - {principal: a, allow: write, group: g}
              - {principal: a, allow: read, group: g, host: db1}
            quotas:
              - {user: a, limits: {producer_byte_rate: 1M}}
              - {user: a, limits: {request_percentage: 5}}
            schemas:
              s:
                versions:
                  - file: none.avsc
                  - {schema: '"int"', id: 3}
            owns:
              topics: [a*b]
            user:
            ---
            topics:
            """));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "    password: hunter2",
        "    password: ${NAME:-hunter2}",
        "    password: ${env:NAME:-hunter2}",
        "    password: ${env:NAME:hunter2}",
        "    password: ${file:secrets.properties:NAME:-hunter2}",
        "    password: ${NAME}hunter2",
        "    password: *hunter2",
        "    password: !hunter2",
        "    password: !!hunter2 x",
        "    password: !hunter2!x y",
        "    password: \"hunter2",
        "    password: @hunter2",
        "    password: [hunter2]",
        "    password:hunter2",
        "    {password:hunter2}",
        "    pasword: hunter2",
        "    hunter2",
        "\tpassword: hunter2"
      })
  void passwordInTheFileIsRefusedAndNeverPrinted(String line) {
    String message = String.join("\n", mistakes("users:\n  shop:\n" + line + "\n"));
    assertTrue(message.matches("(?s)c\\.yaml:[23]: .*"), message);
    assertFalse(message.contains("hunter"), message);
  }

  @Test
  void textThatIsNoClusterFileIsNamed() {
    assertEquals(
        List.of("c.yaml: the file is empty; write {} for a file that declares nothing"),
        mistakes("# nothing\n"));
    assertEquals(
        List.of("c.yaml:1: the file needs entries of the form name: value"), mistakes("- a\n"));
    assertEquals(
        List.of("c.yaml:2: this line is indented by a tab; use spaces"),
        mistakes("topics:\n\ta:\n"));
    assertEquals(
        List.of("c.yaml:2: this line has a control character"), mistakes("topics:\n  a\0:\n"));
    assertEquals(
        List.of(
            "c.yaml:2: a value that begins with *, & or ! needs quotes, unless it is an alias of an anchor above"),
        mistakes("owns:\n  topics: *\n"));
    assertEquals(
        List.of("c.yaml: line 2 is not in UTF-8; save the file in that encoding"),
        mistakes("groups:\n  M\u00fcller:\n".getBytes(ISO_8859_1)));
  }

  @Test
  void aclEntryStandsForAllCombinations() throws IOException {
    assertEquals(
        List.of(
            new Acl("User:a", "*", true, Acl.Operation.READ, Acl.Type.TOPIC, "shop.", true),
            new Acl("User:a", "*", true, Acl.Operation.DESCRIBE, Acl.Type.TOPIC, "shop.", true),
            new Acl("User:a", "*", true, Acl.Operation.READ, Acl.Type.GROUP, "*", false)),
        List.copyOf(
            read("acls:\n  - {principal: a, allow: consumer, topic: shop.*, group: '*'}\n")
                .acls()
                .keySet()));
  }

  @Test
  void schemaFileIsRelativeToTheClusterFile() throws IOException {
    Files.writeString(folder.resolve("a.proto"), "\uFEFFmessage A {}\r\n");
    var schema =
        read("schemas: {s: {versions: [{file: a.proto}]}}")
            .schemas()
            .get("s")
            .versions()
            .get(0)
            .schema();
    assertEquals(SchemaType.PROTOBUF, schema.type());
    assertEquals("message A {}\n", schema.text());
  }

  /** Items of YAML, each with its number in place of {@code #}. */
  private static String many(int count, String item) {
    return IntStream.range(0, count)
        .mapToObj(i -> item.replace("#", "" + i))
        .collect(Collectors.joining(", "));
  }

  @Test
  @InCi
  void smallFileThatExpandsTooFarIsRefused() throws IOException {
    Files.writeString(folder.resolve("s.avsc"), "\"int\"" + " ".repeat(1 << 20));
    String acls = "acls: [{principal: [%s], allow: [%s], topic: [%s]}]";
    for (String text :
        List.of(
            acls.formatted(many(500, "u#"), "read", many(500, "t#")),
            acls.formatted("u", many(800, "read"), many(800, "t#")),
            "x-a: &a {%s}\ntopics: {%s}"
                .formatted(many(1_000, "s#: 1"), many(1_000, "t#: {settings: *a}")),
            "x-a: &a [%s]\nuser-groups: {%s}"
                .formatted(many(1_000, "u#"), many(1_000, "g#: {members: *a}")),
            "x-a: &a %s\ntopics: {t: {settings: {a: [%s]}}}"
                .formatted("x".repeat(100_000), many(1_000, "*a ")),
            "schemas: {%s}".formatted(many(100, "s#: {versions: [{file: s.avsc}]}")))) {
      List<String> mistakes = mistakes(text);
      assertEquals(1, mistakes.size());
      assertTrue(mistakes.get(0).contains("expands to too much"), mistakes.get(0));
    }
    assertEquals(
        40_000, read(acls.formatted(many(200, "u#"), "read", many(200, "t#"))).acls().size());
  }
}
