package io.gofka.tools.inspect;

import io.gofka.client.Header;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.common.Clock;
import io.gofka.common.internals.Contexts;
import io.gofka.schema.Envelope;
import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.SchemaId;
import io.gofka.schema.SubjectVersion;
import io.gofka.schema.language.AmbiguousMessageException;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.tools.inspect.SchemaText.Problem;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The schemas that one reader of records has met. Thread-safe.
 *
 * <p>Other data begins with a zero byte too. So eight bytes, which may be an int64, are only read
 * with a schema of the subject TOPIC-key or TOPIC-value. They, and data that begins with a very
 * large id or a GUID, are doubtful: few such ids are looked up in vain, and none is called unknown.
 */
public final class RecordSchemas {
  static final int MAX_MISSES = 100;
  static final int MAX_DOUBTFUL_MISSES = 10;

  /** Misses are counted and remembered for this long. */
  static final long MISSES_MS = 30_000;

  static final long MIN_PAUSE_MS = 2_000;

  /** The pause after a failure is so many times the wait for it. */
  private static final int PAUSE_FACTOR = 10;

  private static final long DEFAULT_WAIT_MS = 10_000;
  private static final int MAX_USUAL_ID = 1 << 24;
  private static final int MAX_IDS = 10_000;

  /**
   * A key or value that has the id of a schema, or seems to.
   *
   * @param part key or value
   */
  record Candidate(String topic, String part, Envelope envelope) {
    static Optional<Candidate> of(String topic, String part, byte[] data, List<Header> headers) {
      return Envelope.of(data, SchemaIdHeader.of(part).valueIn(headers))
          .filter(found -> !topic.startsWith("__") && !found.id().equals(new SchemaId.Id(0)))
          .map(found -> new Candidate(topic, part, found));
    }

    SchemaId id() {
      return envelope.id();
    }

    boolean mayBeNumber() {
      return !envelope.inHeader() && envelope.bytes().length == Long.BYTES;
    }

    boolean isDoubtful() {
      boolean isUsual =
          envelope.inHeader() || (id() instanceof SchemaId.Id number && number.id() < MAX_USUAL_ID);
      return mayBeNumber() || !isUsual;
    }

    /** Of its own subject if that has the id, and there the last version. */
    Optional<SubjectVersion> nameAmong(List<SubjectVersion> uses) {
      String own = topic + "-" + part;
      return uses.stream()
          .filter(use -> use.subject().equals(own))
          .reduce((first, later) -> later)
          .or(() -> mayBeNumber() ? Optional.empty() : uses.stream().findFirst());
    }
  }

  private record Kind(String part, boolean isDoubtful) {}

  private final Supplier<Future<SchemaCache>> source;
  private final Clock clock;
  private final long waitMs;
  private final Map<SchemaId, List<SubjectVersion>> uses = new HashMap<>();
  private final Map<SchemaId, Problem> unparsable = new HashMap<>();
  private final Map<Kind, Set<SchemaId>> misses = new HashMap<>();
  private long missesSinceMs;
  private long pausedUntilMs = Long.MIN_VALUE;
  private volatile Future<SchemaCache> cache;
  private volatile Consumer<SchemaText> ambiguities = text -> {};
  private volatile Optional<Throwable> trouble = Optional.empty();

  /**
   * @param source asked when the first schema is needed, and again after it has failed
   */
  public RecordSchemas(Supplier<Future<SchemaCache>> source, Clock clock) {
    this(source, clock, DEFAULT_WAIT_MS);
  }

  /** The same, with the longest wait for a schema. */
  public RecordSchemas(Supplier<Future<SchemaCache>> source, Clock clock, long waitMs) {
    this.source = source;
    this.clock = clock;
    this.waitMs = waitMs;
  }

  /**
   * The listener hears of each key or value that can be several Protobuf messages, as it is read.
   */
  public void onAmbiguous(Consumer<SchemaText> listener) {
    ambiguities = listener;
  }

  /** The last reason why a schema could not be fetched, other than that there is none. */
  public Optional<Throwable> trouble() {
    return trouble;
  }

  /** Whether {@link #fetch} would make no difference. */
  synchronized boolean isReady(Candidate data) {
    if (entry(data).isPresent() || clock.nowMs() < pausedUntilMs) {
      return true;
    }
    Set<SchemaId> missed = missed(data);
    return missed.contains(data.id())
        || missed.size() >= (data.isDoubtful() ? MAX_DOUBTFUL_MISSES : MAX_MISSES);
  }

  private Set<SchemaId> missed(Candidate data) {
    if (misses.isEmpty() || clock.nowMs() - missesSinceMs >= MISSES_MS) {
      misses.clear();
      unparsable.clear();
      missesSinceMs = clock.nowMs();
    }
    return misses.computeIfAbsent(new Kind(data.part(), data.isDoubtful()), no -> new HashSet<>());
  }

  private synchronized Optional<SchemaCache.Entry> entry(Candidate data) {
    List<SubjectVersion> known = uses.get(data.id());
    return known == null || (data.mayBeNumber() && data.nameAmong(known).isEmpty())
        ? Optional.empty()
        : cache.result().known(data.id());
  }

  /** Never fails. */
  Future<Void> fetch(Candidate data) {
    if (isReady(data)) {
      return Future.succeededFuture();
    }
    long begunMs = clock.nowMs();
    return Contexts.timeout(
            cache().compose(schemas -> lookUp(schemas, data)),
            data.isDoubtful() ? Math.min(waitMs, DEFAULT_WAIT_MS) : waitMs)
        .andThen(done -> onAnswer(data, done.result(), done.cause(), begunMs))
        .<Void>mapEmpty()
        .otherwiseEmpty();
  }

  private synchronized Future<SchemaCache> cache() {
    if (cache == null || cache.failed()) {
      cache = Future.succeededFuture().compose(start -> source.get());
    }
    return cache;
  }

  /** Not every registry tells the subjects of an id. */
  private static Future<List<SubjectVersion>> lookUp(SchemaCache schemas, Candidate data) {
    Future<Integer> id =
        data.id() instanceof SchemaId.Id number
            ? Future.succeededFuture(number.id())
            : schemas.byId(data.id()).map(SchemaCache.Entry::id);
    return id.compose(schemas::usesOf)
        .recover(
            cause ->
                isMissing(cause) ? Future.succeededFuture(List.of()) : Future.failedFuture(cause))
        .compose(
            names ->
                data.mayBeNumber() && data.nameAmong(names).isEmpty()
                    ? Future.succeededFuture(names)
                    : schemas.byId(data.id()).map(names));
  }

  private static boolean isMissing(Throwable cause) {
    return cause instanceof RegistryException e && (e.status() == 404 || e.status() == 405);
  }

  private synchronized void onAnswer(
      Candidate data, List<SubjectVersion> names, Throwable failure, long begunMs) {
    if (failure == null) {
      if (uses.size() >= MAX_IDS) {
        uses.clear();
      }
      uses.put(data.id(), names);
    } else if (!isMissing(failure) && !data.isDoubtful()) {
      trouble = Optional.of(failure instanceof TimeoutException ? late() : failure);
    }
    boolean isAboutThisId =
        failure == null
            || isMissing(failure)
            || (failure instanceof RegistryException e && (e.status() == 403 || e.status() == 422));
    if (!isAboutThisId) {
      long nowMs = clock.nowMs();
      pausedUntilMs = nowMs + Math.max(MIN_PAUSE_MS, PAUSE_FACTOR * (nowMs - begunMs));
    }
    if (entry(data).isEmpty() && (isAboutThisId || data.isDoubtful())) {
      missed(data).add(data.id());
      if (failure instanceof RegistryException e && e.status() == 422) {
        unparsable.put(data.id(), new Problem("can't be parsed", e.getMessage()));
      }
    }
  }

  private RegistryException late() {
    return new RegistryException(
        RegistryException.UNREACHABLE,
        "The schema registry has not answered within " + waitMs / 1_000 + " s.");
  }

  /** Empty for what is probably other data. */
  Optional<SchemaText> read(Candidate data) {
    Optional<SchemaCache.Entry> entry;
    Optional<SubjectVersion> name;
    Optional<Problem> problem;
    synchronized (this) {
      problem = Optional.ofNullable(unparsable.get(data.id()));
      entry = entry(data);
      name = entry.flatMap(known -> data.nameAmong(uses.get(data.id())));
    }
    SchemaId id = entry.<SchemaId>map(known -> new SchemaId.Id(known.id())).orElse(data.id());
    Envelope envelope = data.envelope();
    try {
      if (entry.isPresent()) {
        ParsedSchema schema = entry.get().parsed();
        String json = line(schema.toJson(envelope.bytes(), envelope.payloadOffset()));
        Optional<String> message = schema.messageIn(envelope.bytes(), envelope.payloadOffset());
        return Optional.of(new SchemaText(id, name, Optional.of(json), message, Optional.empty()));
      }
    } catch (AmbiguousMessageException several) {
      var text =
          new SchemaText(
              id,
              name,
              Optional.empty(),
              Optional.empty(),
              Optional.of(new Problem("ambiguous", several.getMessage())));
      ambiguities.accept(text);
      return Optional.of(text);
    } catch (IllegalArgumentException | BadDataException other) {
      problem = Optional.of(Problem.misfit(other));
    }
    return Optional.of(new SchemaText(id, name, Optional.empty(), Optional.empty(), problem))
        .filter(unread -> !data.isDoubtful());
  }

  private static String line(byte[] json) throws BadDataException {
    String text = new String(json, StandardCharsets.UTF_8);
    return text.indexOf('\n') < 0 && text.indexOf('\r') < 0 ? text : JsonText.compact(json);
  }
}
