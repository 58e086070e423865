package io.gofka.tools.schema;

import io.gofka.schema.Compatibility;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;

/** Questions and changes that take several calls of a registry. */
public final class Subjects {
  /** In place of a level or a mode: a subject follows the registry again. */
  private static final String DEFAULT = "DEFAULT";

  /** Schemas that refer to a version and are named with it. */
  private static final int MAX_NAMED_REFERRERS = 100;

  /** A subject in a list, with its latest version. */
  public record Row(String subject, int version, int id, SchemaType type) {
    public static Row of(Version it) {
      return new Row(it.subject(), it.version(), it.id(), it.schema().type());
    }
  }

  /** What is in force for a subject or for the whole registry. */
  public record Settings(Compatibility compatibility, Mode mode) {}

  /**
   * A version with all that belongs to it.
   *
   * @param referrers how many schemas refer to it; {@code referencedBy} names the first ones
   */
  public record Details(
      Version shown,
      List<Integer> versions,
      Settings settings,
      int referrers,
      List<SubjectVersion> referencedBy) {}

  private Subjects() {}

  /** A version that is deleted softly is found by its number, since records still have its id. */
  public static Future<Version> version(Registry registry, String subject, int version) {
    return registry.version(subject, version, version != Version.LATEST);
  }

  public static Future<Details> details(Registry registry, Version shown) {
    var versions =
        orEmpty(registry.versions(shown.subject(), false)).map(it -> it.orElse(List.of()));
    var settings = settings(registry, Optional.of(shown.subject()));
    var ids =
        orEmpty(registry.referencedBy(shown.subject(), shown.version()))
            .map(it -> it.orElse(List.of()));
    var named = ids.compose(all -> names(registry, all));
    return Future.all(versions, settings, named)
        .map(
            all ->
                new Details(
                    shown,
                    versions.result(),
                    settings.result(),
                    ids.result().size(),
                    named.result()));
  }

  /** Leaves out those that the caller may not see. */
  private static Future<List<SubjectVersion>> names(Registry registry, List<Integer> ids) {
    var uses =
        ids.stream()
            .limit(MAX_NAMED_REFERRERS)
            .map(id -> orEmpty(registry.usesOf(id, false), 403))
            .toList();
    return Future.all(uses)
        .map(
            all ->
                uses.stream()
                    .flatMap(it -> it.result().orElse(List.of()).stream())
                    .limit(MAX_NAMED_REFERRERS)
                    .toList());
  }

  /** Not every registry has modes. */
  public static Future<Settings> settings(Registry registry, Optional<String> subject) {
    var mode = orEmpty(registry.mode(subject, true)).map(it -> it.orElse(Mode.READWRITE));
    return level(registry, subject).compose(level -> mode.map(it -> new Settings(level, it)));
  }

  static Future<Compatibility> level(Registry registry, Optional<String> subject) {
    return orEmpty(registry.config(subject, true))
        .map(config -> config.flatMap(Config::compatibility))
        .compose(
            own ->
                own.isEmpty() && subject.isPresent()
                    ? level(registry, Optional.empty())
                    : Future.succeededFuture(own.orElse(Compatibility.BACKWARD)));
  }

  /**
   * Sets what is given: the mode first, unless it forbids the change of the level.
   *
   * @param force as in {@link Registry#setMode}
   */
  public static Future<Settings> configure(
      Registry registry,
      Optional<String> subject,
      Optional<String> level,
      Optional<String> mode,
      boolean force) {
    var newLevel =
        level
            .filter(it -> !DEFAULT.equalsIgnoreCase(it))
            .map(it -> constant(Compatibility.values(), "level", it));
    var newMode =
        mode.filter(it -> !DEFAULT.equalsIgnoreCase(it))
            .map(it -> constant(Mode.values(), "mode", it));
    List<Supplier<Future<?>>> steps = new ArrayList<>();
    if (mode.isPresent()) {
      steps.add(
          () ->
              newMode.isPresent()
                  ? registry.setMode(subject, newMode.get(), force)
                  : orEmpty(registry.deleteMode(subject)));
    }
    if (level.isPresent()) {
      Config change = new Config(newLevel, Optional.empty(), Optional.empty());
      steps.add(
          newMode.filter(it -> it.name().startsWith("READONLY")).isPresent() ? 0 : steps.size(),
          () ->
              newLevel.isPresent()
                  ? registry.setConfig(subject, change)
                  : orEmpty(registry.deleteConfig(subject)));
    }
    Future<?> done = Future.succeededFuture();
    for (Supplier<Future<?>> step : steps) {
      done = done.compose(before -> step.get());
    }
    return done.compose(all -> settings(registry, subject));
  }

  /**
   * The versions that {@link #delete} would delete. Refuses an alias, which a registry follows when
   * it reads, but not when it deletes.
   */
  public static Future<List<Integer>> toDelete(
      Registry registry, String subject, OptionalInt version, boolean permanent) {
    Future<List<Integer>> numbers =
        version.isPresent()
            ? Future.succeededFuture(List.of(version.getAsInt()))
            : registry.versions(subject, permanent);
    return numbers
        .compose(
            all ->
                registry.version(subject, all.isEmpty() ? Version.LATEST : all.get(0), permanent))
        .map(
            first -> {
              if (!withoutContext(first.subject()).equals(withoutContext(subject))) {
                throw new RegistryException(
                    RegistryException.NOT_PERMITTED,
                    "Subject '%s' is an alias of '%s'. Name that subject to delete its versions, or delete the config of '%1$s' to end the alias."
                        .formatted(subject, first.subject()));
              }
              return version.isPresent() ? List.of(first.version()) : numbers.result();
            });
  }

  private static String withoutContext(String subject) {
    return subject.replaceFirst("^:\\.[^:]*:", "");
  }

  /** A registry deletes for good only what is deleted softly, so this does both. */
  public static Future<?> delete(
      Registry registry, String subject, OptionalInt version, boolean permanent) {
    Function<Boolean, Future<?>> delete =
        forGood ->
            version.isPresent()
                ? registry.deleteVersion(subject, version.getAsInt(), forGood)
                : registry.deleteSubject(subject, forGood);
    Future<?> softly = delete.apply(false);
    return permanent ? orEmpty(softly).compose(done -> delete.apply(true)) : softly;
  }

  /**
   * @throws IllegalArgumentException that lists the constants
   */
  public static <E extends Enum<E>> E constant(E[] all, String what, String name) {
    String refusal = "The " + what + " is one of " + Arrays.toString(all) + ", not '" + name + "'.";
    return Arrays.stream(all)
        .filter(each -> each.name().equalsIgnoreCase(name.replace('-', '_')))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(refusal.replaceAll("[\\[\\]]", "")));
  }

  /** Empty for what the registry doesn't have. */
  public static <T> Future<Optional<T>> orEmpty(Future<T> answer) {
    return orEmpty(answer, 404);
  }

  private static <T> Future<Optional<T>> orEmpty(Future<T> answer, int status) {
    return answer
        .map(Optional::ofNullable)
        .recover(
            cause ->
                cause instanceof RegistryException refusal && refusal.status() == status
                    ? Future.succeededFuture(Optional.empty())
                    : Future.failedFuture(cause));
  }
}
