package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static io.gofka.schema.RegistryException.NOT_PERMITTED;
import static io.gofka.schema.RegistryException.STORE_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The records of {@code _schemas}, also of other registries and after compaction. */
class LoadedTopicTest {
  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);

  private void othersAppend(String subject, int id, String text) {
    topic.append(
        "{'subject':'%s','version':1,'magic':1,'keytype':'SCHEMA'}".formatted(subject),
        "{'subject':'%s','version':1,'id':%d,'guid':'g','schema':'%s','deleted':false}"
            .formatted(subject, id, text));
  }

  @Test
  void recordsHaveConfluentsFormat() {
    topic.register("a", "x");
    topic.register("b", Schema.of(SchemaType.JSON, "y", List.of(new Reference("n", "a", 1))));
    topic.setLevel(Optional.empty(), Compatibility.FULL);
    topic.commit(topic.changes().setMode(Optional.of("a"), Mode.READONLY, false));
    topic.purge("b");

    assertEquals(
        """
        {"keytype":"SCHEMA","subject":"a","version":1,"magic":1} {"subject":"a","version":1,"id":1,"schema":"x","deleted":false}
        {"keytype":"SCHEMA","subject":"b","version":1,"magic":1} {"subject":"b","version":1,"id":2,"schemaType":"JSON","references":[{"name":"n","subject":"a","version":1}],"schema":"y","deleted":false}
        {"keytype":"CONFIG","subject":null,"magic":0} {"compatibilityLevel":"FULL"}
        {"keytype":"MODE","subject":"a","magic":0} {"subject":"a","mode":"READONLY"}
        {"keytype":"DELETE_SUBJECT","subject":"b","magic":0} {"subject":"b","version":1}
        {"keytype":"SCHEMA","subject":"b","version":1,"magic":1} null
        """
            .lines()
            .toList(),
        topic.log.values().stream()
            .filter(entry -> !entry.key().contains("NOOP"))
            .map(entry -> entry.key() + " " + entry.value().orElse(null))
            .toList());
  }

  @Test
  void storedFingerprintsStayValid() {
    assertEquals(
        -2592343640123882729L, KnownIds.fingerprint(Words.schema("x", new Reference("n", "a", 1))));
    topic.register("a", "x");
    assertEquals(
        -7046029254386353130L,
        topic.loaded.subjects().withTargets(1, Words.schema("y", new Reference("n", "a", 1))));
  }

  @Test
  void idOfAPermanentlyDeletedSchemaMeansNoOtherAfterCompactionAndARestart() {
    topic.register("a", "x");
    topic.purge("a");
    topic.compact();
    topic.restart();

    assertEquals(2, topic.register("a", "y").id());
    topic.setMode(Mode.IMPORT, true);
    refused(NOT_PERMITTED, () -> topic.imported("b", "z", 1, 1));
    assertEquals(1, topic.imported("b", "x", 1, 1).id());
  }

  @Test
  void deletedIdIsImportedOnlyIfItsReferencesLeadToTheSameSchemas() {
    var reference = new Reference("n", "a", 1);
    topic.register("a", "x");
    topic.register("b", "y", reference);
    topic.purge("b");
    topic.purge("a");
    topic.register("a", "another");
    topic.setMode(Mode.IMPORT, true);
    topic.compact();
    topic.restart();

    refused(NOT_PERMITTED, () -> topic.imported("b", "y", 2, 1, reference));
    topic.purge("a");
    topic.imported("a", "x", 1, 1);
    assertEquals(2, topic.imported("b", "y", 2, 1, reference).id());
  }

  @Test
  void idThatIsLoadedBeforeWhatItRefersToCanBeImportedIntoAnotherSubject() {
    var reference = new Reference("n", "a", 1);
    topic.register("a", "x");
    topic.register("b", "y", reference);
    topic.commit(topic.changes().deleteSubject("b", false));
    topic.commit(topic.changes().deleteVersion("a", 1, false));
    topic.setMode(Mode.IMPORT, true);
    topic.compact();
    topic.restart();

    assertEquals(2, topic.imported("c", "y", 2, 1, reference).id());
  }

  @Test
  void versionsThatAnotherRegistryHasClearedStayAwayAfterCompaction() {
    othersAppend("a", 1, "x");
    topic.append("{'keytype':'DELETE_SUBJECT','subject':'a','magic':0}", "{'version':1}");
    topic.append("{'keytype':'CLEAR_SUBJECT','subject':'a','magic':0}", "{}");
    topic.append("{'keytype':'CLEAR_SUBJECT','subject':'a','magic':0}", "{}");
    topic.compact();
    topic.restart();

    assertEquals(List.of(), topic.queries().subjects("", true));
  }

  @Test
  void brokerThatMayHaveMissedATombstoneLoadsAgain() {
    topic.register("a", "x");
    topic.append("{'keytype':'SCHEMA','subject':'a','version':1,'magic':1}", null);
    othersAppend("b", 2, "y");
    topic.compact();

    assertEquals(LoadedTopic.Progress.GAP, topic.read());
  }

  @Test
  void loadBeginsAgainWithAnotherLeaderWhichMayHaveCompactedMore() {
    var loading = new LoadedTopic(topic.id, new KnownIds(), 1 << 20, topic.warnings::add);

    assertEquals(
        LoadedTopic.Progress.MORE, loading.read(new Excerpt(Unpooled.EMPTY_BUFFER, 5, 9, 0)));
    assertEquals(
        LoadedTopic.Progress.GAP, loading.read(new Excerpt(Unpooled.EMPTY_BUFFER, 5, 9, 1)));
  }

  @Test
  void topicOfAnotherRegistryIsOnlyReadUntilItIsHandedOver() {
    topic.append("{'keytype':'NOOP','magic':0}", null);
    othersAppend("a", 7, "x  y");
    topic.read();

    assertEquals(Mode.READONLY, topic.queries().mode(Optional.empty(), true));
    assertEquals(7, topic.register("a", "x y").id());
    assertTrue(refused(NOT_PERMITTED, () -> topic.register("b", "z")).contains("/mode?force=true"));
    refused(NOT_PERMITTED, () -> topic.setMode(Mode.READWRITE, false));
    topic.setMode(Mode.READWRITE, true);
    assertEquals(8, topic.register("b", "z").id());
    assertEquals(List.of(), topic.warnings);
  }

  @Test
  void mirrorOfGofkasTopicIsOnlyRead() {
    topic.register("a", "x");
    topic.loaded = new LoadedTopic(new UUID(2, 2), new KnownIds(), 1 << 20, topic.warnings::add);
    topic.read();

    assertEquals("x", topic.queries().schema(1).text());
    refused(NOT_PERMITTED, () -> topic.register("b", "y"));
  }

  private void mirrorIs(State state) {
    UUID source = new UUID(2, 2);
    topic.loaded.onMirrored(
        MirroredTopicImage.copying(topic.id, "old", source, 0).with(state, Set.of()));
    topic.read();
  }

  @ParameterizedTest
  @EnumSource(names = {"COPYING", "STOPPED", "ENDING"})
  void mirroredTopicCannotBeHandedOverBeforeItsPromotion(State state) {
    othersAppend("a", 7, "x");
    mirrorIs(state);

    assertEquals(7, topic.register("a", "x").id());
    assertTrue(refused(NOT_PERMITTED, () -> topic.register("b", "z")).contains("promote old"));
    refused(NOT_PERMITTED, () -> topic.setMode(Mode.READWRITE, true));
    assertEquals(List.of(), topic.changes().maybeTakeOver().records());
    mirrorIs(State.PROMOTED);
    assertEquals(8, topic.register("b", "z").id());
  }

  @Test
  void registryThatWritesAfterThePromotionKeepsTheTopic() {
    othersAppend("a", 7, "x");
    mirrorIs(State.PROMOTED);
    topic.commit(topic.changes().maybeTakeOver());
    othersAppend("b", 8, "y");
    topic.compact();
    topic.restart();
    mirrorIs(State.PROMOTED);

    assertEquals(List.of(), topic.changes().maybeTakeOver().records());
    assertTrue(refused(NOT_PERMITTED, () -> topic.register("c", "z")).contains("take-over"));
  }

  @Test
  void promotionDeletesNoSecondSchemaOfAnId() {
    othersAppend("a", 7, "x");
    othersAppend("b", 7, "y");
    mirrorIs(State.PROMOTED);

    assertEquals(List.of(), topic.changes().maybeTakeOver().records());
    assertTrue(refused(NOT_PERMITTED, () -> topic.register("c", "z")).contains("take-over"));
  }

  @Test
  void secondSchemaForAnIdIsIgnoredForGoodAndStopsChanges() {
    topic.register("a", "x");
    othersAppend("b", 1, "y");
    topic.read();

    refused(NOT_PERMITTED, () -> topic.register("c", "z"));
    assertTrue(topic.warnings.get(0).contains("has the id 1 of another schema"));
    assertTrue(
        topic.warnings.get(1).startsWith("Somebody else has written to _schemas at offset 2"));
    topic.setMode(Mode.READWRITE, true);
    topic.commit(topic.changes().deleteVersion("a", 1, false));
    topic.compact();
    topic.restart();
    assertEquals("x", topic.queries().schema(1).text());
  }

  @Test
  void deletedVersionOfAnotherRegistryStaysDeletedHoweverItsKeyIsSpelled() {
    othersAppend("a", 1, "x");
    topic.read();
    topic.setMode(Mode.READWRITE, true);
    topic.purge("a");
    topic.compact();
    topic.restart();

    assertEquals(List.of(), topic.queries().subjects("", true));
  }

  @Test
  void brokerThatIgnoresWhatTheHandOverHasKeptLoadsAgain() {
    othersAppend("a", 1, "x");
    othersAppend("b", 1, "y");
    topic.append("{'subject':'a','version':1,'magic':1,'keytype':'SCHEMA'}", null);
    topic.append("{'keytype':'NOOP','magic':0}", null);
    topic.read();
    LoadedTopic ignoresB = topic.loaded;
    topic.compact();
    topic.restart();
    topic.setMode(Mode.READWRITE, true);
    assertEquals("y", topic.queries().schema(1).text());

    topic.loaded = ignoresB;

    assertEquals(LoadedTopic.Progress.GAP, topic.read());
  }

  @Test
  void schemaThatAnotherRegistryHasLaidOutAnewIsNoSecondOne() {
    othersAppend("a", 1, "{\\'type\\':\\'int\\',\\'doc\\':\\'d\\'}");
    othersAppend("b", 1, "{\\'doc\\': \\'d\\', \\'type\\': \\'int\\'}");
    othersAppend("other", 1, "{\\'doc\\':\\'d\\',\\'type\\':\\'long\\'}");
    othersAppendProtobuf("c", "message M { int32 n = 1; }");
    othersAppendProtobuf("d", "message M {\\n  int32 n=1;\\n}\\n");
    othersAppendProtobuf("another", "message M { int32 n = 2; }");
    topic.read();
    topic.setMode(Mode.READWRITE, true);
    topic.compact();
    topic.restart();

    assertEquals(List.of("a", "b", "c", "d"), topic.queries().subjects("", false));
  }

  private void othersAppendProtobuf(String subject, String text) {
    topic.append(
        "{'keytype':'SCHEMA','subject':'%s','version':1,'magic':1}".formatted(subject),
        "{'id':2,'schemaType':'PROTOBUF','schema':'%s'}".formatted(text));
  }

  @Test
  void emptyValueDeletesAsInKarapace() {
    othersAppend("a", 1, "x");
    topic.append("{'keytype':'CONFIG','subject':'a','magic':0}", "{'compatibilityLevel':'NONE'}");
    topic.append("{'keytype':'SCHEMA','subject':'a','version':1,'magic':1}", "");
    topic.append("{'keytype':'CONFIG','subject':'a','magic':0}", "");
    topic.read();

    assertEquals(List.of(), topic.queries().subjects("", true));
    assertEquals(Optional.empty(), topic.loaded.subjects().config(Optional.of("a")));
    assertEquals(List.of(), topic.warnings);
  }

  @Test
  void idOfAnUnreadableVersionIsNotGivenAgain() {
    topic.append(
        "{'keytype':'SCHEMA','subject':'a','version':1,'magic':1}",
        "{'id':7,'schemaType':'THRIFT','schema':'x'}");
    topic.read();
    topic.setMode(Mode.READWRITE, true);

    assertEquals(8, topic.register("b", "y").id());
  }

  @Test
  void unknownAndUnreadableRecordsAndContextsAreSkipped() {
    topic.append("nonsense", "x");
    topic.append("{'keytype':'CONTEXT','tenant':'default','context':'.c','magic':0}", "{}");
    topic.append("{'keytype':'SCHEMA','subject':'broken','version':1,'magic':1}", "{'id':");
    topic.append(
        "{'keytype':'CONFIG','subject':null,'magic':0}", "{'compatibilityLevel':'FULL','ts':1}");
    othersAppend(":.c:a", 1, "in a context");
    othersAppend("a", 1, "x");
    othersAppend("cleared", 2, "y");
    topic.append("{'keytype':'DELETE_SUBJECT','subject':'cleared','magic':0}", "{'version':1}");
    topic.append("{'keytype':'CLEAR_SUBJECT','subject':null,'magic':0}", "{}");
    topic.restart();

    assertEquals(
        List.of(new Version("a", 1, 1, Words.schema("x"), false)),
        topic.queries().all("", true, false));
    assertEquals(
        new Config(Optional.of(Compatibility.FULL), Optional.empty(), Optional.empty()),
        topic.queries().config(Optional.of("a"), true));
    assertEquals(2, topic.warnings.size());
  }

  @Test
  void topicThatDoesNotFitIntoMemoryIsRefused() {
    MemoryTopic small = new MemoryTopic(1_000);
    for (int i = 0; i < 10; i++) {
      small.append("{'keytype':'MODE','subject':'s" + i + "','magic':0}", "{'mode':'IMPORT'}");
    }

    refused(STORE_FAILED, small::read);
  }
}
