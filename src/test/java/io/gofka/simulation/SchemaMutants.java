package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make in the schema registry: see {@link SchemaWorkload}. */
final class SchemaMutants {
  private static final String FOLDER = "coordinator/schema/";

  private SchemaMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a change of schemas is appended wherever the log ends",
            FOLDER + "SchemaWriter.java",
            "step.appendAt(\n        asked.offset(),",
            "step.append("),
        new Mutant(
            "a registry answers from what it has read earlier",
            FOLDER + "RegistryVerticle.java",
            "lastComplete <= call.arrivedAfter",
            "lastComplete == 0"),
        new Mutant(
            "a registry reads on behind a compacted tombstone",
            FOLDER + "LoadedTopic.java",
            "loaded && batch.nextOffset() - offset != batch.recordsCount()",
            "false"),
        new Mutant(
            "the id of a deleted schema can be imported after compaction",
            FOLDER + "Subjects.java",
            "known.add(id, fingerprint);",
            "{}"),
        new Mutant(
            "the ids of a deleted topic are forgotten at a restart",
            FOLDER + "RegistryVerticle.java",
            "known.raiseTo(HighestSchemaId.ofDeletedTopics(image));",
            ""));
  }
}
