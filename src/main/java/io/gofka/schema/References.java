package io.gofka.schema;

import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Fetches all that one schema refers to. */
public final class References {
  private final Function<Reference, Future<Schema>> schemas;
  private final ReferenceNames names;
  private final Set<SubjectVersion> path = new HashSet<>();
  private final List<SchemaSource.Named> found = new ArrayList<>();
  private long size;

  private References(Function<Reference, Future<Schema>> schemas, Schema root) {
    this.names = new ReferenceNames(root);
    this.schemas = schemas;
  }

  static Future<SchemaSource> resolve(Registry registry, Schema schema) {
    return resolve(reference -> fetch(registry, reference), schema);
  }

  /** The schema that a registry has for a reference. */
  public static Future<Schema> fetch(Registry registry, Reference reference) {
    return registry
        .version(reference.subject(), reference.version(), reference.version() != Version.LATEST)
        .map(Version::schema);
  }

  /**
   * @param schemas gives the schema of a reference, or fails as a registry does
   */
  public static Future<SchemaSource> resolve(
      Function<Reference, Future<Schema>> schemas, Schema schema) {
    References all = new References(schemas, schema);
    return all.follow("", schema)
        .map(done -> new SchemaSource(schema.type(), schema.text(), all.found));
  }

  private Future<Void> follow(String referrer, Schema schema) {
    size += schema.text().length();
    if (size > SchemaLimits.MAX_BYTES_WITH_REFERENCES) {
      return refused(
          "has more than " + SchemaLimits.MAX_BYTES_WITH_REFERENCES + " bytes with its references");
    }
    if (schema.references().size() > SchemaLimits.MAX_REFERENCES) {
      return tooMany();
    }
    Future<Void> all = Future.succeededFuture();
    for (Reference reference : schema.references()) {
      all = all.compose(before -> follow(referrer, reference));
    }
    return all;
  }

  private Future<Void> follow(String referrer, Reference reference) {
    SubjectVersion target = new SubjectVersion(reference.subject(), reference.version());
    String named = "version " + target.version() + " of the subject \"" + target.subject() + "\"";
    if (path.contains(target)) {
      return refused("refers to " + named + ", which refers to itself");
    }
    Optional<String> name = names.add(referrer, reference);
    if (name.isEmpty()) {
      return Future.succeededFuture();
    }
    if (names.size() > SchemaLimits.MAX_REFERENCES) {
      return tooMany();
    }
    path.add(target);
    return schemas
        .apply(reference)
        .recover(
            cause ->
                cause instanceof RegistryException e && e.status() == 404
                    ? refused("refers to " + named + ", which the registry doesn't have")
                    : Future.failedFuture(cause))
        .compose(
            schema ->
                follow(ReferenceNames.path(referrer, reference), schema)
                    .andThen(
                        done -> {
                          path.remove(target);
                          found.add(new SchemaSource.Named(name.get(), schema.text()));
                        }));
  }

  private static Future<Void> tooMany() {
    return refused("has more than " + SchemaLimits.MAX_REFERENCES + " references");
  }

  private static <T> Future<T> refused(String why) {
    return Future.failedFuture(
        new RegistryException(RegistryException.INVALID_SCHEMA, "The schema " + why + "."));
  }
}
