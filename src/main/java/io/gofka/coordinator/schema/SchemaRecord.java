package io.gofka.coordinator.schema;

import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import java.util.Optional;
import java.util.UUID;

/** A record of {@code _schemas}. An empty subject means the whole registry. */
sealed interface SchemaRecord {
  record VersionSet(Version version) implements SchemaRecord {}

  /** Deleted permanently. */
  record VersionRemoved(SubjectVersion name) implements SchemaRecord {}

  record ConfigSet(Optional<String> subject, Optional<Config> config) implements SchemaRecord {}

  record ModeSet(Optional<String> subject, Optional<Mode> mode) implements SchemaRecord {}

  /** Its versions up to this one are deleted softly. */
  record SubjectDeleted(String subject, int version) implements SchemaRecord {}

  /** Its softly deleted versions are removed. Only other registries write this. */
  record SubjectCleared(Optional<String> subject) implements SchemaRecord {}

  /** What an id has meant; it outlasts the compaction of the id's last version. */
  record IdRetired(int id, long fingerprint) implements SchemaRecord {}

  /**
   * The last record of each batch that Gofka writes.
   *
   * @param topicId differs in a mirror of the topic
   * @param changeId by which a broker recognises its own batch
   */
  record Written(UUID topicId, long changeId, int highestId) implements SchemaRecord {}
}
