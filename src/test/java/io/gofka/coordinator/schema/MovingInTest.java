package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.schema.RegistryException.INCOMPATIBLE;
import static io.gofka.schema.RegistryException.INVALID_SCHEMA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.gofka.schema.language.Languages;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas, settings and requests as users of Confluent's registry have them. */
class MovingInTest {
  private static final String ID = "{'name':'id','type':'int'}";
  private static final String OPTIONAL = "{'name':'more','type':['null','int'],'default':null}";
  private static final String INVALID = "{'name':'n','type':'int','default':null}";

  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);

  @BeforeEach
  void useRealLanguages() {
    topic.parser = Languages::parse;
  }

  private static String record(String name, String... fields) {
    return "{'type':'record','name':'%s','fields':[%s]}"
        .formatted(name, String.join(",", fields))
        .replace('\'', '"');
  }

  private void store(String subject, JsonObject value) {
    topic.append(
        "{'keytype':'SCHEMA','subject':'%s','version':1,'magic':1}".formatted(subject),
        value.encode());
    topic.read();
  }

  private void takeOverWith(String text) {
    store("a", JsonObject.of("id", 7, "schema", text));
    topic.setMode(Mode.READWRITE, true);
  }

  private int lookup(String text) {
    return topic.about("a", Words.schema(text), false).lookup(false).id();
  }

  private List<String> warnings() {
    Review review = new Review(topic.loaded, Languages::parse);
    return Stream.generate(() -> review.step(topic.loaded))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow()
        .stream()
        .map(Warning::line)
        .toList();
  }

  @Test
  void schemaWithItsReferencesWrittenOutFindsTheVersionThatRefersToThem() {
    String customer = record("Customer", "{'name':'home','type':%s}");
    topic.register("address", record("Address", ID));
    Version stored =
        topic.register(
            "a", customer.formatted("\"Address\""), new Reference("Address", "address", 1));

    assertEquals(stored.id(), lookup(customer.formatted(record("Address", ID))));
    assertEquals(stored, topic.register("a", customer.formatted(record("Address", ID))));
    refused(
        RegistryException.SCHEMA_NOT_FOUND,
        () -> lookup(customer.formatted(record("Address", ID, OPTIONAL))));
  }

  @Test
  void schemaComesBackInItsOwnForm() {
    topic.register("all", record("Outer", "{'name':'in','type':" + record("Inner", ID) + "}"));
    String avro = record("User", "{'name':'z','type':'Inner','y':1,'x':2}", ID);
    String json = "{\"type\":\"number\",\"maximum\":12345678901234567890.10,\"a\":1.0}";

    assertEquals(avro, topic.register("a", avro, new Reference("Outer", "all", 1)).schema().text());
    assertEquals(
        json, topic.register("b", Schema.of(SchemaType.JSON, json, List.of())).schema().text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mongo.shop.2024_orders.Value",
        "10.0.0.7.shop.orders.Value",
        "oracle.SHOP.ORDERS$HIST.Value",
        "server..orders.Value",
        "shop.1st$"
      })
  void schemaWithANameThatOlderLibrariesAcceptedIsFoundAndEvolves(String name) {
    takeOverWith(record(name, ID));

    assertEquals(List.of(), warnings());
    assertEquals(7, lookup(record(name, ID).replace(",", ", ")));
    assertEquals(2, topic.register("a", record(name, ID, OPTIONAL)).version());
    refused(
        INVALID_SCHEMA,
        () -> topic.register("a", record(name, ID, OPTIONAL.replace("more", "a b"))));
  }

  @Test
  void newSchemaMayHaveAnyNamespaceButOnlyValidNames() {
    assertEquals(1, topic.register("a", record("10.0.0.7.Value", ID)).id());
    assertTrue(refused(INVALID_SCHEMA, () -> topic.register("b", record("a b"))).contains("a b"));
  }

  @Test
  void schemaThatCantBeParsedIsReportedAndStillFound() {
    String text = record("R", "{'name':'f','type':'Missing'}");
    takeOverWith(text);

    assertTrue(warnings().get(0).matches("a: Version 1 \\(id 7\\) is served, but .*Missing.*"));
    assertEquals(7, lookup(text.replace(",", ", ")));
    refused(INVALID_SCHEMA, () -> lookup(text.replace("Missing", "Other")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        INVALID,
        "{'name':'n','type':['null','int'],'default':'null'}",
        "{'name':'n','type':{'type':'array','items':'int'},'default':[1.5]}",
        "{'name':'n','type':{'type':'enum','name':'E','symbols':['A']},'default':'B'}",
        "{'name':'n','type':'R','default':{'id':1}}"
      })
  void invalidDefaultIsRefusedAndNeverCountsAsADefault(String field) {
    topic.register("a", record("R", ID));
    String text = record("R", ID, field);

    assertTrue(refused(INVALID_SCHEMA, () -> topic.register("a", text)).contains("R.n"));
    refused(
        INVALID_SCHEMA,
        () -> topic.about("a", Words.schema(text), false).incompatibilities(OptionalInt.empty()));
    topic.configure("a", "{'validateNewSchemas':false}");
    assertTrue(refused(INCOMPATIBLE, () -> topic.register("a", text)).contains("no valid default"));
  }

  @Test
  void storedInvalidDefaultMayStayUntilAReaderNeedsIt() {
    takeOverWith(record("R", ID, INVALID));
    topic.setLevel(Optional.empty(), Compatibility.FULL);
    assertEquals(7, topic.register("b", record("R", ID, INVALID)).id());

    assertEquals(2, topic.register("a", record("R", ID, INVALID, OPTIONAL)).version());
    refused(INCOMPATIBLE, () -> topic.register("a", record("R", ID)));
  }

  @Test
  void settingsAreAppliedOrReported() {
    store(":.test:a", JsonObject.of("id", 1, "schema", "\"int\""));
    assertTrue(warnings().get(0).contains("GET /config"));
    topic.append(
        "{'keytype':'CONFIG','subject':':.__GLOBAL:','magic':0}",
        "{'compatibilityLevel':'FULL_TRANSITIVE'}");
    topic.append(
        "{'keytype':'CONFIG','subject':'old','magic':0}",
        "{'alias':'a','compatibilityGroup':'major','validateFields':true}");
    topic.append("{'keytype':'ASSOC','magic':0}", "{}");
    store(
        "a",
        JsonObject.of(
            "id",
            1,
            "schema",
            "\"int\"",
            "ruleSet",
            Map.of("domainRules", List.of(Map.of("type", "ENCRYPT")))));

    assertEquals(
        List.of(
            "The context .test is skipped: its subjects and ids are unknown here.",
            "Records of the type ASSOC are skipped.",
            "old: The config field validateFields is not applied.",
            "a: Version 1 (id 1) has an encryption rule, and Gofka has no registry of encryption keys."),
        warnings());
    topic.setMode(Mode.READWRITE, true);
    assertTrue(
        refused(INCOMPATIBLE, () -> topic.register("a", "\"long\"")).contains("FULL_TRANSITIVE"));
    refused(RegistryException.NOT_PERMITTED, () -> topic.register("old", "\"string\""));
  }

  @Test
  void warningsHaveALimit() {
    for (int id = 1; id <= 2 * Review.MAX_WARNINGS; id++) {
      store("s" + id, JsonObject.of("id", id, "schema", " ".repeat(2_000) + id));
    }

    assertEquals(
        List.of("Further warnings are left out."),
        warnings().stream().skip(Review.MAX_WARNINGS).toList());
  }

  @Test
  void storedAndComputedGuidsNameTheSchemaUntilItIsRemoved() {
    UUID stored = new UUID(0, 1);
    UUID md5OfText = UUID.fromString("ef524ea1-b91e-7317-3d93-8ade36c1db32");
    store("a", JsonObject.of("id", 7, "schema", "\"int\"", "md5", "AAAAAAAAAAAAAAAAAAAAAQ=="));
    topic.setMode(Mode.READWRITE, true);
    assertEquals(7, topic.register("b", "\"int\"").id());
    topic.purge("a");
    topic.compact();
    topic.restart();

    assertEquals(List.of(7), topic.queries().idsOf(stored));
    assertEquals(List.of(7), topic.queries().idsOf(md5OfText));
    topic.purge("b");
    refused(RegistryException.SCHEMA_NOT_FOUND, () -> topic.queries().idsOf(stored));
  }

  @Test
  void storedInvalidDefaultIsAcceptedForANewSubjectInItsStoredLayout() {
    String text = record("R", ID, INVALID).replace(",", ", ");
    takeOverWith(text);

    assertEquals(7, topic.register("b", text).id());
  }

  @Test
  void aliasThatIsNotFollowedIsReportedAndStopsNoProducer() {
    topic.append("{'keytype':'CONFIG','magic':0}", "{'alias':'z'}");
    topic.append("{'keytype':'CONFIG','subject':'a','magic':0}", "{'alias':'z'}");
    takeOverWith(record("R", ID));

    assertEquals(7, topic.register("b", record("R", ID)).id());
    assertEquals(2, topic.register("a", record("R", ID, OPTIONAL)).version());
    assertEquals(
        List.of(
            "The alias is not applied: only a subject can be an alias.",
            "a: The alias is not applied: the subject has versions of its own."),
        warnings());
  }

  @Test
  void topicThatValidatesFindsItsSchemasThroughAnAlias() {
    SchemaId id = new SchemaId.Id(topic.register("a", record("R", ID)).id());
    topic.configure("old", "{'alias':':.:a'}");
    SchemaQuery anywhere = new SchemaQuery.Anywhere(id);
    Set<SchemaQuery> queries =
        Set.of(anywhere, new SchemaQuery.InSubject(id, "old"), new SchemaQuery.Latest("old"));

    var found = new SchemaMatches(topic.loaded.subjects()).of(queries);

    assertEquals(queries, found.keySet());
    assertEquals(Set.of("a", "old"), found.get(anywhere).subjects());
  }
}
