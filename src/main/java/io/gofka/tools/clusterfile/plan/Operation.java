package io.gofka.tools.clusterfile.plan;

import io.gofka.client.value.TopicToCreate;
import io.gofka.common.Scram;
import io.gofka.schema.Compatibility;
import io.gofka.schema.Mode;
import io.gofka.schema.Schema;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Quota;
import io.gofka.tools.clusterfile.ClusterFile.SchemaVersion;
import io.gofka.tools.clusterfile.ClusterFile.User;
import io.gofka.tools.clusterfile.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What a {@link Change} asks of the cluster. An empty {@code subject} stands for the whole
 * registry.
 */
public sealed interface Operation {
  record CreateTopic(TopicToCreate topic, Settings declared) implements Operation {}

  record AddPartitions(int count) implements Operation {}

  /** Of a topic or a group. */
  record AlterSettings(Map<String, String> set, Set<String> removed, Settings declared)
      implements Operation {}

  /** The id keeps a later topic of the same name from being deleted. */
  record DeleteTopic(UUID id) implements Operation {}

  record SetPassword(User user) implements Operation {}

  record RemovePasswords(Set<Scram> mechanisms) implements Operation {}

  /** The user stays in its groups, which the file declares separately. */
  record RemoveUser() implements Operation {}

  record AddMembers(List<String> users) implements Operation {}

  record RemoveMembers(List<String> users) implements Operation {}

  record CreateAcl(Acl acl) implements Operation {}

  record DeleteAcl(Acl acl) implements Operation {}

  record AlterQuota(Quota set, Set<String> removed, Settings declared) implements Operation {}

  /**
   * @param replaces whether the settings that aren't named are removed
   */
  record SetConfig(Optional<String> subject, Map<String, String> settings, boolean replaces)
      implements Operation {}

  /** An empty mode makes the subject follow the registry again. */
  record SetMode(Optional<String> subject, Optional<Mode> mode) implements Operation {}

  /**
   * @param number the version that the schema will be
   * @param level in force when the schema is registered
   * @param earlier the schemas that it must be compatible with
   */
  record RegisterSchema(
      SchemaVersion version, int number, Compatibility level, List<Schema> earlier)
      implements Operation {}

  /**
   * Registers a schema with its id and version, for which the subject is in the mode IMPORT.
   *
   * @param modeAfter the subject's own mode, which is restored
   */
  record ImportSchema(SchemaVersion version, Optional<Mode> modeAfter) implements Operation {}

  /** Softly, so that records with the schema's id stay readable. */
  record DeleteVersion(int number) implements Operation {}

  /** Softly, too. */
  record DeleteSubject() implements Operation {}

  /**
   * @param references to the values of further settings, which are secret
   */
  record PutConnector(
      boolean isNew,
      Map<String, String> set,
      Map<String, String> references,
      Set<String> removed,
      Settings declared)
      implements Operation {}

  record DeleteConnector() implements Operation {}
}
