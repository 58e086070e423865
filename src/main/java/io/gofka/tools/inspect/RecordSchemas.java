package io.gofka.tools.inspect;

import io.gofka.client.Header;
import io.gofka.client.KafkaRecord;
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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The schemas that one reader of records has met. Thread-safe.
 *
 * <p>Other data begins with a zero byte too. So eight bytes, which may be an int64, are only read
 * with a schema of the subject TOPIC-key or TOPIC-value, or with a schema that other records of the
 * topic have. If another schema fits them, they are ambiguous. They, and data that begins with a
 * very large id or a GUID, are doubtful: few such ids are looked up in vain, and none is called
 * unknown.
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
  private static final String AMBIGUOUS = "ambiguous";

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

    /** The last version with the id in the subject TOPIC-key or TOPIC-value. */
    Optional<SubjectVersion> ownAmong(List<SubjectVersion> uses) {
      String own = topic + "-" + part;
      return uses.stream().filter(use -> use.subject().equals(own)).reduce((first, later) -> later);
    }

    private Use use() {
      return new Use(topic, part, id());
    }
  }

  private record Use(String topic, String part, SchemaId id) {}

  /** Hears of each key or value that its schema doesn't turn into JSON, as it is read. */
  @FunctionalInterface
  public interface ProblemListener {
    void onProblem(KafkaRecord<?, ?> record, String part, SchemaText text);
  }

  private record Kind(String part, boolean isDoubtful) {}

  private final Supplier<Future<SchemaCache>> source;
  private final Clock clock;
  private final long waitMs;
  private final Map<SchemaId, List<SubjectVersion>> uses = new HashMap<>();
  private final Set<Use> certainUses = new HashSet<>();
  private final Map<SchemaId, Problem> unparsable = new HashMap<>();
  private final Map<Kind, Set<SchemaId>> misses = new HashMap<>();
  private long missesSinceMs;
  private long pausedUntilMs = Long.MIN_VALUE;
  private volatile Future<SchemaCache> cache;
  private volatile ProblemListener listener = (record, part, text) -> {};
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

  public void onProblem(ProblemListener listener) {
    this.listener = listener;
  }

  void noteProblem(KafkaRecord<?, ?> record, String part, SchemaText text) {
    listener.onProblem(record, part, text);
  }

  /** The last reason why a schema could not be fetched, other than that there is none. */
  public Optional<Throwable> trouble() {
    return trouble;
  }

  /**
   * What a key or value says by the schema of its id; empty if that can't be told. Never fails.
   *
   * @param part key or value
   */
  public Future<Optional<String>> json(
      String topic, String part, byte[] data, List<Header> headers) {
    return Candidate.of(topic, part, data, headers)
        .map(found -> fetch(found).map(_ -> read(found).flatMap(SchemaText::json)))
        .orElse(Future.succeededFuture(Optional.empty()));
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
    return known == null
            || (data.mayBeNumber() && known.isEmpty() && !certainUses.contains(data.use()))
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
                data.mayBeNumber() && names.isEmpty()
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
    SchemaCache.Entry entry;
    Optional<SubjectVersion> name;
    boolean mayBeNumber;
    synchronized (this) {
      Optional<SchemaCache.Entry> known = entry(data);
      if (known.isEmpty()) {
        Optional<Problem> problem = Optional.ofNullable(unparsable.get(data.id()));
        return Optional.of(
                new SchemaText(
                    data.id(), Optional.empty(), Optional.empty(), Optional.empty(), problem))
            .filter(unread -> problem.isPresent() || !data.isDoubtful());
      }
      entry = known.get();
      List<SubjectVersion> names = uses.get(data.id());
      Optional<SubjectVersion> own = data.ownAmong(names);
      name = own.or(() -> names.stream().findFirst());
      mayBeNumber = own.isEmpty() && data.mayBeNumber() && !certainUses.contains(data.use());
    }
    SchemaText text = read(data.envelope(), entry, name);
    if (!data.mayBeNumber() && text.json().isPresent()) {
      noteCertainUse(data);
    }
    return mayBeNumber
        ? text.json().map(json -> unread(entry, name, numberOr(data, json)))
        : Optional.of(text);
  }

  /** The data fits its schema and is no number, so later data in its place is no number either. */
  private synchronized void noteCertainUse(Candidate data) {
    if (certainUses.size() >= MAX_IDS) {
      certainUses.clear();
    }
    certainUses.add(data.use());
  }

  private static Problem numberOr(Candidate data, String json) {
    return new Problem(
        AMBIGUOUS,
        "It is the int64 %s or %.200s: it has eight bytes, and the schema is not in the subject %s-%s."
            .formatted(
                ByteBuffer.wrap(data.envelope().bytes()).getLong(),
                json,
                data.topic(),
                data.part()));
  }

  private static SchemaText read(
      Envelope data, SchemaCache.Entry entry, Optional<SubjectVersion> name) {
    try {
      ParsedSchema schema = entry.parsed();
      String json = line(schema.toJson(data.bytes(), data.payloadOffset()));
      Optional<String> message = schema.messageIn(data.bytes(), data.payloadOffset());
      return new SchemaText(
          new SchemaId.Id(entry.id()), name, Optional.of(json), message, Optional.empty());
    } catch (AmbiguousMessageException several) {
      return unread(entry, name, new Problem(AMBIGUOUS, several.getMessage()));
    } catch (IllegalArgumentException | BadDataException other) {
      return unread(entry, name, Problem.misfit(other));
    }
  }

  private static SchemaText unread(
      SchemaCache.Entry entry, Optional<SubjectVersion> name, Problem problem) {
    return new SchemaText(
        new SchemaId.Id(entry.id()),
        name,
        Optional.empty(),
        Optional.empty(),
        Optional.of(problem));
  }

  private static String line(byte[] json) throws BadDataException {
    String text = new String(json, StandardCharsets.UTF_8);
    return text.indexOf('\n') < 0 && text.indexOf('\r') < 0 ? text : JsonText.compact(json);
  }
}
