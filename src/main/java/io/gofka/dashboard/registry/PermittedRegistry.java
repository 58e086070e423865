package io.gofka.dashboard.registry;

import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.call.Caller;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.audit.AuditEntry;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.schema.Config;
import io.gofka.schema.Mode;
import io.gofka.schema.Reference;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.Version;
import io.gofka.schema.Warning;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.rest.BodyUse;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A registry as one caller may use it, with changes and denials in the audit log. Lists have only
 * the subjects that the caller sees. Who may read a schema may also read the versions that it
 * refers to; so a new schema may refer only to what its sender may read.
 *
 * <p>Rights are checked, and futures complete, on the loop of the HTTP server.
 */
final class PermittedRegistry implements Registry {
  private final Context loop;
  private final Registry registry;
  private final SubjectRights rights;
  private final AuditLog audit;

  PermittedRegistry(Context loop, Registry registry, SubjectRights rights, AuditLog audit) {
    this.loop = loop;
    this.registry = registry;
    this.rights = rights;
    this.audit = audit;
  }

  /** Fails if the caller lacks the rights, whatever the body says. */
  Future<Void> check(BodyUse use) {
    String name = use.subject().orElse("");
    return switch (use.action()) {
      case COMPARE -> checked("read", name, () -> rights.requireSight(name));
      case REGISTER ->
          resolveAlias(name)
              .compose(
                  subject ->
                      rights.onlyReadsShared(subject) && rights.sees(subject)
                          ? Future.succeededFuture()
                          : checkWrite(subject));
      case SET_CONFIG -> checked("set config", name, () -> rights.requireSetting(use.subject()));
      case SET_MODE -> {
        boolean mayImport = rights.caller().mayOnCluster(Operation.ALTER_CONFIGS);
        Optional<String> scope = mayImport ? Optional.empty() : use.subject();
        yield checked("set mode", name, () -> rights.requireSetting(scope));
      }
    };
  }

  private Future<Void> checkWrite(String subject) {
    return checked("register", subject, () -> rights.requireChange(Operation.WRITE, subject));
  }

  @Override
  public Future<List<String>> subjects(String prefix, boolean deleted) {
    return ask(all -> all.subjects(prefix, deleted)).map(only(rights::sees));
  }

  @Override
  public Future<List<Integer>> versions(String subject, boolean deleted) {
    return read(Optional.of(subject), all -> all.versions(subject, deleted));
  }

  @Override
  public Future<Version> version(String subject, int version, boolean deleted) {
    return readable(subject, version)
        .compose(allowed -> ask(all -> all.version(subject, version, deleted)));
  }

  @Override
  public Future<List<Version>> all(String prefix, boolean deleted, boolean latestOnly) {
    return ask(all -> all.all(prefix, deleted, latestOnly))
        .map(only(version -> rights.sees(version.subject())));
  }

  /** An alias grants nothing: the next call checks the rights for its target. */
  @Override
  public Future<String> resolveAlias(String name) {
    return ask(all -> rights.sees(name) ? all.resolveAlias(name) : Future.succeededFuture(name));
  }

  @Override
  public Future<Schema> schema(int id) {
    return readable(id).compose(allowed -> ask(all -> all.schema(id)));
  }

  /** Only the ids that the caller may read. */
  @Override
  public Future<List<Integer>> idsOf(UUID guid) {
    return ask(all -> all.idsOf(guid))
        .compose(
            ids -> {
              List<Future<Integer>> checks = ids.stream().map(id -> readable(id).map(id)).toList();
              return Future.join(checks)
                  .transform(
                      done -> {
                        List<Integer> allowed =
                            checks.stream().filter(Future::succeeded).map(Future::result).toList();
                        return allowed.isEmpty()
                            ? Future.failedFuture(done.cause())
                            : Future.succeededFuture(allowed);
                      });
            });
  }

  @Override
  public Future<List<SubjectVersion>> usesOf(int id, boolean deleted) {
    return readable(id)
        .compose(allowed -> ask(all -> all.usesOf(id, deleted)))
        .map(only(use -> rights.sees(use.subject())));
  }

  @Override
  public Future<List<Integer>> referencedBy(String subject, int version) {
    return read(Optional.of(subject), all -> all.referencedBy(subject, version));
  }

  @Override
  public Future<Version> lookup(String subject, Schema schema, boolean normalize, boolean deleted) {
    return readableReferences(schema)
        .compose(
            allowed ->
                read(Optional.of(subject), all -> all.lookup(subject, schema, normalize, deleted)));
  }

  /** Serializers also register the shared files that their schema imports, which mostly exist. */
  @Override
  public Future<Version> register(
      String subject, Schema schema, boolean normalize, OptionalInt id, OptionalInt version) {
    Supplier<Future<Version>> write = () -> write(subject, schema, normalize, id, version);
    return ask(
        all ->
            rights.onlyReadsShared(subject)
                    && id.isEmpty()
                    && version.orElse(Version.LATEST) == Version.LATEST
                ? lookup(subject, schema, normalize, false)
                    .recover(cause -> isTemporary(cause) ? Future.failedFuture(cause) : write.get())
                : write.get());
  }

  private static boolean isTemporary(Throwable cause) {
    return cause instanceof RegistryException refusal && refusal.isTemporary();
  }

  /** Producers register their schema at each start; the audit log has only the first time. */
  private Future<Version> write(
      String subject, Schema schema, boolean normalize, OptionalInt id, OptionalInt version) {
    Future<Version> known =
        checkWrite(subject)
            .compose(allowed -> readableReferences(schema))
            .compose(
                allowed ->
                    ask(all -> all.lookup(subject, schema, normalize, false)).otherwiseEmpty());
    return known.compose(
        before ->
            ask(all -> all.register(subject, schema, normalize, id, version))
                .andThen(
                    result -> {
                      Version now = result.result();
                      if (now == null) {
                        record("register", subject, result);
                      } else if (before == null || before.version() != now.version()) {
                        String which = " version=" + now.version() + " id=" + now.id();
                        record("register", subject + which, result);
                      }
                    }));
  }

  @Override
  public Future<List<String>> incompatibilities(
      String subject, OptionalInt version, Schema schema, boolean normalize) {
    return readableReferences(schema)
        .compose(
            allowed ->
                read(
                    Optional.of(subject),
                    all -> all.incompatibilities(subject, version, schema, normalize)));
  }

  @Override
  public Future<List<Integer>> deleteSubject(String subject, boolean permanent) {
    return change(
        "delete",
        subject + " permanent=" + permanent,
        () -> rights.requireChange(Operation.DELETE, subject),
        all -> all.deleteSubject(subject, permanent));
  }

  @Override
  public Future<Integer> deleteVersion(String subject, int version, boolean permanent) {
    String which = version == Version.LATEST ? "latest" : Integer.toString(version);
    return change(
        "delete",
        subject + " version=" + which + " permanent=" + permanent,
        () -> rights.requireChange(Operation.DELETE, subject),
        all -> all.deleteVersion(subject, version, permanent));
  }

  @Override
  public Future<Config> config(Optional<String> subject, boolean defaultToGlobal) {
    return read(subject, all -> all.config(subject, defaultToGlobal));
  }

  @Override
  public Future<Void> setConfig(Optional<String> subject, Config change) {
    return change(
        "set config",
        subject.orElse("") + change.compatibility().map(it -> " compatibility=" + it).orElse(""),
        () -> rights.requireSetting(subject),
        all -> all.setConfig(subject, change));
  }

  @Override
  public Future<Config> deleteConfig(Optional<String> subject) {
    return change(
        "delete config",
        subject.orElse(""),
        () -> rights.requireSetting(subject),
        all -> all.deleteConfig(subject));
  }

  @Override
  public Future<Mode> mode(Optional<String> subject, boolean defaultToGlobal) {
    return read(subject, all -> all.mode(subject, defaultToGlobal));
  }

  /** An import chooses ids, which belong to the whole registry. */
  @Override
  public Future<Void> setMode(Optional<String> subject, Mode mode, boolean force) {
    return change(
        "set mode",
        subject.orElse("") + " mode=" + mode + " force=" + force,
        () -> rights.requireSetting(subject.filter(one -> mode != Mode.IMPORT)),
        all -> all.setMode(subject, mode, force));
  }

  @Override
  public Future<Mode> deleteMode(Optional<String> subject) {
    return change(
        "delete mode",
        subject.orElse(""),
        () -> rights.requireSetting(subject),
        all -> all.deleteMode(subject));
  }

  /** Not filtered, since a part of the list would look like all of it. */
  @Override
  public Future<List<Warning>> warnings() {
    return checked("read", "", rights::requireSightOfAll)
        .compose(allowed -> ask(Registry::warnings));
  }

  private Future<Void> readableReferences(Schema schema) {
    Future<Void> all = Contexts.succeeded(loop);
    if (schema.references().size() > SchemaLimits.MAX_REFERENCES) {
      return all.compose(
          onLoop ->
              Future.failedFuture(
                  new RegistryException(
                      RegistryException.INVALID_SCHEMA,
                      "A schema may have up to " + SchemaLimits.MAX_REFERENCES + " references.")));
    }
    for (Reference one : schema.references()) {
      all = all.compose(before -> readable(one.subject(), one.version()));
    }
    return all;
  }

  private Future<Void> readable(String subject, int version) {
    return ask(all ->
            version == Version.LATEST
                ? Future.succeededFuture(false)
                : reaches(List.of(new SubjectVersion(subject, version))))
        .compose(
            reached ->
                reached
                    ? Future.succeededFuture()
                    : checked("read", subject, () -> rights.requireSight(subject)));
  }

  private Future<Void> readable(int id) {
    return Contexts.succeeded(loop)
        .compose(
            start ->
                rights.seesAll()
                    ? Future.succeededFuture(true)
                    : ask(all -> all.usesOf(id, true)).compose(this::reaches))
        .compose(reached -> checked("read", "", () -> rights.requireId(reached, id)));
  }

  private Future<Boolean> reaches(List<SubjectVersion> used) {
    return new ReferrerSearch(loop, registry, rights::sees).reaches(used);
  }

  private <T> Future<T> read(Optional<String> subject, Function<Registry, Future<T>> call) {
    return checked("read", subject.orElse(""), () -> subject.ifPresent(rights::requireSight))
        .compose(allowed -> ask(call));
  }

  private <T> Future<T> change(
      String action, String target, Runnable check, Function<Registry, Future<T>> call) {
    return checked(action, target, check)
        .compose(allowed -> ask(call).andThen(result -> record(action, target, result)));
  }

  private Future<Void> checked(String action, String target, Runnable check) {
    return Contexts.succeeded(loop)
        .andThen(start -> check.run())
        .onFailure(denial -> record(action, target, Future.failedFuture(denial)));
  }

  /** In a later turn of the loop, so that many references need no deep stack. */
  private <T> Future<T> ask(Function<Registry, Future<T>> call) {
    Promise<Void> turn = Contexts.promise(loop);
    loop.runOnContext(turn::complete);
    return turn.future().compose(now -> call.apply(registry));
  }

  /** Other messages than a denial can quote a schema. */
  private void record(String action, String target, AsyncResult<?> result) {
    String outcome = result.succeeded() ? "done" : "failed";
    boolean refused = false;
    if (result.cause() instanceof RegistryException cause) {
      refused = !cause.isTemporary();
      outcome = cause.status() == 403 ? "denied: " + cause.getMessage() : "error " + cause.code();
    }
    Caller caller = rights.caller();
    AuditEntry entry =
        new AuditEntry(
            caller.principal().toString(),
            caller.host(),
            "Registry " + action,
            target.strip(),
            outcome);
    if (refused) {
      audit.refused(entry);
    } else {
      audit.changed(entry);
    }
  }

  private static <T> Function<List<T>, List<T>> only(Predicate<T> kept) {
    return all -> all.stream().filter(kept).toList();
  }
}
