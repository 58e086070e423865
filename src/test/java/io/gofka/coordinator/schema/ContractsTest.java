package io.gofka.coordinator.schema;

import static io.gofka.coordinator.schema.MemoryTopic.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** How a config and earlier versions shape the metadata and rules of a new version. */
class ContractsTest {
  private final MemoryTopic topic = new MemoryTopic(Integer.MAX_VALUE);

  private static Optional<String> json(String text) {
    return Optional.of(text.replace('\'', '"'));
  }

  private static Schema withProperties(String text, String properties) {
    return Words.schema(text)
        .withContract(json("{'properties':{" + properties + "}}"), Optional.empty());
  }

  @Test
  void ownPropertiesLieBetweenDefaultsAndOverrides() {
    topic.configure(
        "a",
        "{'defaultMetadata':{'properties':{'p':'d','q':'d'}},'overrideMetadata':{'properties':{'r':'o'}}}");
    Schema sent = withProperties("x", "'q':'own','r':'own'");

    Version added = topic.register("a", sent);

    assertEquals(json("{'properties':{'p':'d','q':'own','r':'o'}}"), added.schema().metadata());
    assertEquals(added, topic.register("a", sent));
    assertEquals(added, topic.register("a", "x"));
    assertEquals(added, topic.about("a", sent, false).lookup(false));
  }

  @Test
  void knownSchemaGetsOneNewVersionWithTheRulesOfANewConfig() {
    Version first =
        topic.register(
            "a",
            Words.schema("x")
                .withContract(
                    Optional.empty(), json("{'domainRules':[{'name':'hide'},{'name':'own'}]}")));
    topic.configure("a", "{'overrideRuleSet':{'domainRules':[{'name':'hide','type':'CEL'}]}}");
    topic.setMode(Mode.READONLY, false);
    assertEquals(first, topic.register("a", "x"));
    topic.setMode(Mode.READWRITE, false);

    Version second = topic.register("a", "x");

    assertEquals(
        json("{'domainRules':[{'name':'own'},{'name':'hide','type':'CEL'}]}"),
        second.schema().ruleSet());
    assertEquals(second, topic.register("a", "x"));
  }

  @Test
  void rulesMatchAsDifferentClientsSpellThem() {
    Schema brief =
        Words.schema("x")
            .withContract(
                Optional.empty(), json("{'domainRules':[{'name':'r','tags':['A','B']}]}"));
    Schema full =
        brief.withContract(
            Optional.empty(),
            json("{'domainRules':[{'name':'r','doc':null,'tags':['B','A'],'disabled':false}]}"));

    assertEquals(topic.register("a", brief), topic.register("a", full));
  }

  @Test
  void onlyVersionsOfOneGroupMustBeCompatible() {
    topic.configure("a", "{'compatibilityGroup':'major'}");
    topic.register("a", withProperties("x", "'major':'1'"));

    assertEquals(2, topic.register("a", withProperties("y", "'major':'2'")).version());
    refused(RegistryException.INCOMPATIBLE, () -> topic.register("a", "x z?"));
    assertEquals(3, topic.register("a", withProperties("x z?", "'major':'1'")).version());
  }

  @Test
  void versionMinusOneMakesAnOlderSchemaTheLatest() {
    topic.register("a", "x");
    topic.register("a", "x y?");
    Supplier<Version> register =
        () ->
            topic.commit(
                topic
                    .about("a", Words.schema("x"), false)
                    .register(OptionalInt.empty(), OptionalInt.of(Version.LATEST)));

    assertEquals(
        new Version("a", 3, 3, withProperties("x", "'confluent:version':'3'"), false),
        register.get());
    assertEquals(3, register.get().version());
    assertEquals(
        withProperties("x z?", "'confluent:version':'4'"), topic.register("a", "x z?").schema());
  }

  /** Confluent's Java client 8.3.1 computes this GUID for the schema. */
  @Test
  void guidCoversReferencesMetadataAndRules() {
    Schema schema =
        Words.schema("x", new Reference("n", "s", 2))
            .withContract(
                json("{'tags':{'f':['B','A']},'properties':{'q':'1','p':'2'},'sensitive':['p']}"),
                json(
                    "{'domainRules':[{'name':'r','type':'CEL','params':{'k':'v'},'expr':'true','disabled':true}]}"));

    assertEquals("c01b0743-97d6-f776-11d8-7df3d8079d21", schema.guid().toString());
  }

  @Test
  void olderSchemaKeepsItsVersionWhenAConfigAddsDefaults() {
    Version first = topic.register("a", "x y");
    Version second = topic.register("a", "x");
    topic.register("a", "x z?");
    topic.configure("a", "{'defaultMetadata':{'properties':{'p':'d'}},'validateFields':true}");

    assertEquals(first, topic.register("a", "x y"));
    assertEquals(second, topic.register("a", "x"));
    assertEquals(4, topic.register("a", "x z?").version());
  }

  @Test
  void latestSchemaKeepsItsVersionIfItCantBeRegisteredAgain() {
    topic.register("a", "x y");
    Version latest = topic.register("a", "x");
    topic.setLevel(Optional.empty(), Compatibility.FULL_TRANSITIVE);
    topic.configure("a", "{'defaultMetadata':{'properties':{'p':'d'}}}");

    assertEquals(latest, topic.register("a", "x"));
    assertEquals(latest, topic.register("a", "x"));
    assertEquals(1, topic.warnings.size());
    assertTrue(
        topic.warnings.get(0).matches(".*version 2 of .*defaults and overrides.*incompatible.*"),
        topic.warnings.get(0));
  }

  @Test
  void versionPropertyAddsAVersionOfAKnownSchemaOnlyIfItIsTheNextNumber() {
    topic.register("a", "x");
    Schema outdated = withProperties("x y?", "'confluent:version':'1'");

    assertEquals(2, topic.register("a", outdated).version());
    assertEquals(2, topic.register("a", outdated).version());
    assertEquals(
        3, topic.register("a", withProperties("x y?", "'confluent:version':'3'")).version());
  }
}
