package io.gofka.simulation;

import java.util.List;

/** Bugs that one could make where records rot: see {@link DamageSimulation}. */
final class DamageMutants {
  private DamageMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "a batch with right headers counts as intact",
            "log/segment/SegmentCheck.java",
            "boolean isIntact = scanner.crcMatches();",
            "boolean isIntact = true;"),
        new Mutant(
            "a verification leaves out the fields that no CRC covers",
            "log/segment/SegmentScan.java",
            " || hash != hashAt(known, part.to())",
            ""),
        new Mutant(
            "a patch is written where the intact batches go on",
            "log/shard/opening/UnopenedPatch.java",
            "file.overwrite(lacking, position - lacking.readableBytes());",
            "file.overwrite(lacking, position);"));
  }
}
