package io.gofka.schema;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * A schema registry, with the rules of Confluent's REST API. No method blocks; any thread may call
 * them. Futures fail with a {@link RegistryException}. Who may do what is the caller's affair.
 *
 * <p>A {@code version} may be {@link Version#LATEST}. {@code deleted} includes what is deleted
 * softly. An empty {@code subject} means the whole registry.
 */
public interface Registry {
  /** In the order of their names. */
  Future<List<String>> subjects(String prefix, boolean deleted);

  Future<List<Integer>> versions(String subject, boolean deleted);

  Future<Version> version(String subject, int version, boolean deleted);

  /** Of all subjects with a prefix, in the order of subjects and versions. */
  Future<List<Version>> all(String prefix, boolean deleted, boolean latestOnly);

  /**
   * The subject to use in other calls for a name that may be an alias. A remote registry resolves
   * aliases in each call, so it answers with the name.
   */
  default Future<String> resolveAlias(String name) {
    return Future.succeededFuture(name);
  }

  Future<Schema> schema(int id);

  default Future<Schema> schema(UUID guid) {
    return idsOf(guid).compose(ids -> schema(ids.get(0)));
  }

  /** At least one id, in ascending order. An import can give several ids to one schema. */
  Future<List<Integer>> idsOf(UUID guid);

  Future<List<SubjectVersion>> usesOf(int id, boolean deleted);

  /** The ids of the schemas that refer to a version. */
  Future<List<Integer>> referencedBy(String subject, int version);

  Future<Version> lookup(String subject, Schema schema, boolean normalize, boolean deleted);

  /**
   * Answers with the version that has this schema, be it new or not.
   *
   * @param id given in the mode IMPORT, as may be any version
   * @param version {@link Version#LATEST} adds a version unless the latest has this schema
   */
  Future<Version> register(
      String subject, Schema schema, boolean normalize, OptionalInt id, OptionalInt version);

  /**
   * Why a schema would be refused, in plain words; empty when it is compatible.
   *
   * @param version empty for those that a registration would compare it with
   */
  Future<List<String>> incompatibilities(
      String subject, OptionalInt version, Schema schema, boolean normalize);

  /** Answers with the numbers of its versions. */
  Future<List<Integer>> deleteSubject(String subject, boolean permanent);

  /** Answers with the number of the version. */
  Future<Integer> deleteVersion(String subject, int version, boolean permanent);

  Future<Config> config(Optional<String> subject, boolean defaultToGlobal);

  Future<Void> setConfig(Optional<String> subject, Config change);

  /** Answers with what was set. */
  Future<Config> deleteConfig(Optional<String> subject);

  Future<Mode> mode(Optional<String> subject, boolean defaultToGlobal);

  /**
   * @param force allows IMPORT although there are schemas. With READWRITE for the whole registry,
   *     it takes over a topic that another registry has written.
   */
  Future<Void> setMode(Optional<String> subject, Mode mode, boolean force);

  /** Answers with what was set. */
  Future<Mode> deleteMode(Optional<String> subject);

  /**
   * What the registry's topic has that isn't applied or can't be parsed. Only Gofka's registry
   * answers.
   */
  Future<List<Warning>> warnings();
}
