package io.gofka.client.registry;

import io.gofka.client.CodecContext;
import io.gofka.client.SchemaCodec;
import io.gofka.client.SchemaRegistry;
import io.gofka.client.value.CodecWaits;
import io.gofka.client.value.PreparingCodec;
import io.gofka.client.value.RecordContext;
import io.gofka.client.value.SchemaIdHeader;
import io.gofka.common.Clock;
import io.gofka.common.OptionalLibrary;
import io.gofka.schema.Envelope;
import io.gofka.schema.SchemaCache.Entry;
import io.gofka.schema.SchemaId;
import io.gofka.schema.WireFormat;
import io.gofka.schema.language.ParsedSchema;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A {@link SchemaCodec}, of any language. */
public final class RegistryCodec<S, T> implements SchemaCodec<T>, PreparingCodec<T> {
  private enum Mode {
    REGISTER,
    LOOK_UP,
    LATEST
  }

  /**
   * What the id depends on.
   *
   * @param ownTopic see {@link RecordContext#ownTopic}
   */
  private record Use<S>(S schema, String topic, boolean isKey, Optional<String> ownTopic) {}

  private final Schemas schemas;
  private final Format<S, T> format;
  private final Subjects naming;
  private final Mode mode;

  /** From a payload to the whole key or value. */
  private final Answers<Use<S>, UnaryOperator<byte[]>> writers =
      new Answers<>(this::writer, Clock.SYSTEM);

  private final Answers<SchemaId, Function<Envelope, T>> readers =
      new Answers<>(this::reader, Clock.SYSTEM);

  public RegistryCodec(SchemaRegistry registry, Format<S, T> format) {
    this(RegistryHandle.schemasOf(registry), format, Subjects.TOPIC, Mode.REGISTER);
  }

  private RegistryCodec(Schemas schemas, Format<S, T> format, Subjects naming, Mode mode) {
    this.schemas = schemas;
    this.format = format;
    this.naming = naming;
    this.mode = mode;
  }

  /**
   * Loads nothing of the library.
   *
   * @throws IllegalStateException when it is missing
   */
  public static void requireLibrary(String codec, String oneOfItsClasses, String artifact) {
    if (!OptionalLibrary.isPresent(oneOfItsClasses)) {
      throw new IllegalStateException(
          codec + " needs a library: add " + artifact + " to the dependencies");
    }
  }

  @Override
  public SchemaCodec<T> subjects(Subjects chosen) {
    return new RegistryCodec<>(schemas, format, Objects.requireNonNull(chosen, "naming"), mode);
  }

  @Override
  public SchemaCodec<T> withoutRegistering() {
    return new RegistryCodec<>(schemas, format, naming, mode == Mode.LATEST ? mode : Mode.LOOK_UP);
  }

  @Override
  public SchemaCodec<T> useLatest() {
    return new RegistryCodec<>(schemas, format, naming, Mode.LATEST);
  }

  @Override
  public byte[] encode(T value) {
    if (naming != Subjects.RECORD) {
      throw new IllegalStateException(
          "the subject is named after the topic: call encodeFor, and pass on its context in a codec"
              + " around this one");
    }
    return encodeFor(CodecContext.ofValue(""), value);
  }

  @Override
  public byte[] encodeFor(CodecContext context, T value) {
    RecordContext ours = context instanceof RecordContext known ? known : null;
    // Readers would prefer a header that was copied from another record to the prefix.
    context.headers().removeIf(SchemaIdHeader.of(context)::matches);
    byte[] payload = format.payload(value);
    var use =
        new Use<>(
            format.schemaOf(value),
            context.topic(),
            context.isKey(),
            ours == null ? Optional.empty() : ours.ownTopic());
    if (ours == null || !ours.allowsDraft()) {
      return writers.await(use).apply(payload);
    }
    CompletableFuture<UnaryOperator<byte[]>> writer = writers.get(use);
    return writer.isDone()
        ? CodecWaits.await(writer).apply(payload)
        : ours.draft(
            WireFormat.write(0, payload),
            writer.thenApplyAsync(found -> found.apply(payload), RemoteSchemas.THREADS));
  }

  private CompletableFuture<UnaryOperator<byte[]>> writer(Use<S> use) {
    return schemas
        .find(wanted(use))
        .thenApplyAsync(
            found -> {
              int id = found.entry().id();
              var fit = format.writer(use.schema, parsed(found.entry()), found.isOwn());
              return payload -> WireFormat.write(id, fit.apply(payload));
            },
            RemoteSchemas.THREADS);
  }

  /**
   * Streams registers in subjects of its own, whatever the mode. They end in the record's name,
   * since one state may hold several types. Only the key of an input is looked for where its
   * producers have it, so that it gets their id, and with that their partition.
   */
  private Schemas.Wanted wanted(Use<S> use) {
    String name = format.name(use.schema);
    Optional<String> own = use.ownTopic.map(topic -> topic + "-" + name);
    boolean isInternal = own.isPresent() && (!use.isKey || use.ownTopic.get().equals(use.topic));
    String subject =
        isInternal
            ? own.get()
            : switch (naming) {
              case TOPIC -> use.topic + (use.isKey ? "-key" : "-value");
              case RECORD -> name;
              case TOPIC_AND_RECORD -> use.topic + "-" + name;
            };
    return new Schemas.Wanted(
        () -> format.text(use.schema),
        subject,
        mode == Mode.LATEST && !isInternal,
        own.or(() -> Optional.of(subject).filter(any -> mode == Mode.REGISTER)));
  }

  @Override
  public T decode(byte[] bytes) {
    return decode(bytes, null);
  }

  @Override
  public T decodeFrom(CodecContext context, byte[] bytes) {
    // In an internal topic of Streams, the headers describe the input record.
    boolean isInternal =
        context instanceof RecordContext ours && ours.ownTopic().equals(Optional.of(ours.topic()));
    return decode(bytes, isInternal ? null : SchemaIdHeader.of(context).valueIn(context.headers()));
  }

  private T decode(byte[] bytes, byte[] header) {
    Optional<Envelope> data = Envelope.of(bytes, header);
    if (data.isEmpty()) {
      throw new IllegalArgumentException(
          header == null
              ? "it doesn't begin with a zero byte and the id of a schema: it was written without a registry"
              : "the header for the id of its schema has neither an id nor a GUID");
    }
    return readers.await(data.get().id()).apply(data.get());
  }

  @Override
  public CompletableFuture<?> prepare(byte[] bytes, byte[] header) {
    Optional<Envelope> data = Envelope.of(bytes, header);
    return data.isEmpty() ? CodecWaits.NONE : readers.get(data.get().id());
  }

  private CompletableFuture<Function<Envelope, T>> reader(SchemaId id) {
    return schemas
        .byId(id, format.type())
        .thenApplyAsync(entry -> format.reader(parsed(entry)), RemoteSchemas.THREADS);
  }

  private ParsedSchema parsed(Entry entry) {
    if (entry.type() != format.type()) {
      throw Schemas.otherLanguage(new SchemaId.Id(entry.id()), entry.type(), format.type());
    }
    return entry.parsed();
  }
}
