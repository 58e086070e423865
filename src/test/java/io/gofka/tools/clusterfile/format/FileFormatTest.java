package io.gofka.tools.clusterfile.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.gofka.common.Scram;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.support.Seeds;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.RegistrySettings;
import io.gofka.tools.clusterfile.Settings;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Reader, writer, JSON Schema and guide agree on the format. */
class FileFormatTest {
  private static final Path SCHEMA = Path.of("conf/cluster-file.schema.json");

  private static final List<String> PIECES =
      List.of(
          "no",
          "null",
          "~",
          "007",
          "1e3",
          "0x1F",
          "1:30",
          "true",
          "<<",
          "*",
          "&",
          "!",
          "#",
          " ",
          ":",
          "-",
          "?",
          "\n",
          "\r\n",
          "\t",
          "'",
          "\"",
          "\\",
          "{",
          "]",
          ",",
          "|",
          "%",
          "---",
          "\u00fc",
          "\u2028",
          "\u0085",
          "\uFEFF",
          "\0",
          "\uD83D\uDE00",
          "a",
          "${env:X}",
          "x".repeat(150));

  @TempDir private Path folder;

  private ClusterFile read(String text) throws IOException {
    return ClusterFileReader.read(Files.writeString(folder.resolve("c.yaml"), text));
  }

  private static List<?> violations(String yaml) throws IOException {
    Object loaded = new Yaml().load(yaml);
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
        .getSchema(Files.readString(SCHEMA))
        .validate(Json.encode(loaded), InputFormat.JSON);
  }

  private static String name(Random random) {
    StringBuilder name = new StringBuilder();
    for (int left = random.nextInt(4); left >= 0; left--) {
      name.append(PIECES.get(random.nextInt(PIECES.size())));
    }
    return name.toString();
  }

  private static ClusterFile randomFile(Random random) {
    ClusterFile file = ClusterFile.owning(Ownership.EVERYTHING);
    Settings settings =
        Settings.of(
            Map.of(
                "a",
                name(random),
                "retention.ms",
                "" + 1_000L * random.nextInt(200_000),
                "segment.bytes",
                "" + (1L << random.nextInt(62))));
    file.topics()
        .put(
            PIECES.get(random.nextInt(2)),
            new ClusterFile.Topic(OptionalInt.of(3), OptionalInt.of(2), settings));
    file.groups().put(name(random), settings);
    file.users()
        .put(name(random), new ClusterFile.User(0, "${env:A}", Set.of(Scram.SHA_512), 8_192));
    file.userGroups()
        .put(
            "g" + PIECES.get(random.nextInt(PIECES.size())),
            new ClusterFile.UserGroup(0, List.of(name(random) + "u")));
    for (int i = 0; i < 5; i++) {
      Acl.Type type = AccessSections.RESOURCE_TYPES.get(random.nextInt(6));
      Acl.Operation operation =
          List.of(Acl.Operation.values())
              .get(2 + random.nextInt(Acl.Operation.values().length - 2));
      String resource = type == Acl.Type.CLUSTER ? "kafka-cluster" : name(random);
      String host = List.of("*", "127.0.0.1", "::1", "localhost").get(random.nextInt(4));
      file.acls()
          .put(
              new Acl(
                  "User:" + name(random),
                  host,
                  random.nextBoolean(),
                  operation,
                  type,
                  resource,
                  random.nextBoolean()),
              0);
    }
    var entity = Map.of("user", Optional.of(name(random)), "client-id", Optional.<String>empty());
    file.quotas()
        .put(
            Quota.text(entity),
            new ClusterFile.Limits(
                entity,
                Settings.of(Map.of("producer_byte_rate", "1048576", "request_percentage", "0.5"))));
    var schema =
        new Schema(
            SchemaType.PROTOBUF,
            name(random) + name(random),
            List.of(new Reference(name(random), name(random), 2)),
            Optional.of("{\"a\":1}"),
            Optional.empty());
    var version =
        new ClusterFile.SchemaVersion(0, schema, Optional.of(new ClusterFile.Numbers(3, 7)));
    file.schemas()
        .put(
            name(random),
            new ClusterFile.Subject(Settings.of(Map.of("normalize", "true")), List.of(version)));
    return file;
  }

  @Test
  void whatIsWrittenIsReadBackWhateverTheNames() throws IOException {
    for (long seed : Seeds.of(100, 300, 3)) {
      ClusterFile file = randomFile(new Random(seed));
      String yaml = ClusterFileWriter.yaml(file);
      ClusterFile back = read(yaml);
      assertEquals(
          ClusterFileWriter.json(file).encode(), ClusterFileWriter.json(back).encode(), yaml);
      assertEquals(file.acls().keySet(), back.acls().keySet(), yaml);
      assertEquals(
          file.groups().values().iterator().next().values(),
          back.groups().values().iterator().next().values(),
          yaml);
      // A reader with YAML's types finds the same names and values.
      assertEquals(ClusterFileWriter.json(file).encode(), Json.encode(new Yaml().load(yaml)), yaml);
    }
  }

  @Test
  void writtenFilesFitTheJsonSchema() throws IOException {
    for (long seed : Seeds.of(10, 10, 3)) {
      assertEquals(List.of(), violations(ClusterFileWriter.yaml(randomFile(new Random(seed)))));
    }
  }

  @Test
  void exampleOfTheGuideIsReadAndFitsTheJsonSchema() throws IOException {
    var example =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(Path.of("docs/cluster-file.md")));
    String yaml = example.results().findFirst().orElseThrow().group(1);
    Files.writeString(folder.resolve("order.avsc"), "\"string\"");
    ClusterFile file = read(yaml);
    for (Kind kind : Kind.values()) {
      assertEquals(true, file.concerns(kind), kind.section());
    }
    assertEquals(List.of(), violations(yaml));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "topic: {}",
        "connectors: {a: {}}",
        "connectors: {a: {settings: {connector.class: S}, secrets: {pin: plain}}}",
        "topics: {a: {partitions: 0}}",
        "topics: {a b: {}}",
        "users: {a: {password: plain}}",
        "users: {a: {}}",
        "user-groups: {a: [ann]}",
        "user-groups: {a: {users: ann}}",
        "acls: [{principal: a, allow: read, deny: read, topic: t}]",
        "acls: [{principal: a, allow: read}]",
        "quotas: [{limits: {request_percentage: 1}}]",
        "schemas: {s: {versions: [{schema: x, file: y}]}}",
        "schemas: {s: {versions: [{schema: x, id: 1}]}}",
        "registry: {settings: {compatibility: SOME}}",
        "owns: {topic: a}"
      })
  void readerAndJsonSchemaBothRefuse(String yaml) throws IOException {
    assertThrows(ClusterFileException.class, () -> read(yaml));
    assertFalse(violations(yaml).isEmpty());
  }

  @Test
  void jsonSchemaHasTheReadersKeys() throws IOException {
    JsonNode schema = new ObjectMapper().readTree(SCHEMA.toFile());
    Set<String> ofUserGroup = new HashSet<>();
    schema.at("/definitions/userGroup/properties").fieldNames().forEachRemaining(ofUserGroup::add);
    assertEquals(Set.copyOf(AccessSections.USER_GROUP_KEYS), ofUserGroup);
    Map.of(
            "", ClusterFileReader.SECTIONS,
            "/properties/owns", Kind.sections(),
            "/definitions/topic", ClusterFileReader.TOPIC_KEYS,
            "/definitions/user", AccessSections.USER_KEYS,
            "/definitions/acl", AccessSections.ACL_KEYS,
            "/definitions/quota", AccessSections.QUOTA_KEYS,
            "/definitions/subject", SchemaSections.SUBJECT_KEYS,
            "/definitions/version", SchemaSections.VERSION_KEYS,
            "/definitions/version/properties/references/items", SchemaSections.REFERENCE_KEYS,
            "/definitions/registrySettings", RegistrySettings.NAMES)
        .forEach(
            (place, keys) -> {
              Set<String> described = new HashSet<>();
              schema.at(place + "/properties").fieldNames().forEachRemaining(described::add);
              assertEquals(Set.copyOf(keys), described, place);
            });
  }
}
