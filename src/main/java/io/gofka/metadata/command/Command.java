package io.gofka.metadata.command;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.VersionRange;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.MessageReader;
import io.gofka.protocol.Wire;
import io.gofka.protocol.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A type of request to the active controller, with the encoding of request and reply between nodes.
 * Both use the same version.
 *
 * <p>Thread-safe. Returned buffers are on the heap and need no release. Buffers passed in are read
 * from their reader index to their end and not modified.
 *
 * @param <Q> the request: a generated message, or a record that is converted to one
 * @param <R> the reply; {@link Void} when it has no content
 */
public final class Command<Q, R> {
  /** Timeout of commands that don't specify one; the default of Kafka's own requests. */
  public static final int DEFAULT_TIMEOUT_MS = 60_000;

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  private final short id;
  private final String name;
  private final VersionRange versions;
  private final Supplier<Form<Q, ?>> request;
  private final Supplier<Form<R, ?>> reply;

  /**
   * Converts values to messages of a schema, and back.
   *
   * @param <T> value
   * @param <M> message
   */
  record Form<T, M extends ApiMessage>(
      MessageReader<M> reader, Function<T, M> toMessage, Function<M, T> toContent) {
    /** For values that are messages themselves. */
    static <M extends ApiMessage> Form<M, M> of(MessageReader<M> reader) {
      return new Form<>(reader, message -> message, message -> message);
    }

    /** The same for the request or the response of a Kafka API. */
    @SuppressWarnings("unchecked") // The generated readers of an API give its own messages.
    private static <M extends ApiMessage> Form<M, ApiMessage> ofApi(
        MessageReader<ApiMessage> reader) {
      return new Form<>(reader, message -> message, message -> (M) message);
    }

    private ByteBuf write(T content, short version) {
      ByteBuf written = Wire.toByteBuf(HEAP, toMessage.apply(content), version);
      if (written.hasArray()) {
        return written;
      }
      try { // Large unknown tagged fields still refer to the buffer of the client's request.
        return Unpooled.copiedBuffer(written);
      } finally {
        written.release();
      }
    }

    private T read(ByteBuf bytes, short version) {
      return toContent.apply(Wire.readFully(bytes.slice(), version, reader));
    }
  }

  private Command(
      int id,
      String name,
      VersionRange versions,
      Supplier<Form<Q, ?>> request,
      Supplier<Form<R, ?>> reply) {
    this.id = (short) id;
    this.name = name;
    this.versions = versions;
    this.request = request;
    this.reply = reply;
  }

  /**
   * A command that clients may send, with Kafka's own messages.
   *
   * <p>Their classes are loaded on first use, because commands are already sent while a node
   * starts.
   *
   * @param firstVersion the API's latest version when the command was added here; requests always
   *     use that version or a later one
   */
  static <Q extends ApiMessage, R extends ApiMessage> Command<Q, R> ofClients(
      ApiKey api, int firstVersion) {
    return new Command<>(
        api.id(),
        api.apiName(),
        new VersionRange((short) firstVersion, api.highestVersion()),
        () -> Form.ofApi(api::readRequest),
        () -> Form.ofApi(api::readResponse));
  }

  /**
   * A command that only nodes send, with schemas in {@code src/main/resources/schemas}.
   *
   * @param latestVersion the latest version in the schemas
   */
  static <Q, R> Command<Q, R> ofNodes(
      int id,
      String name,
      int latestVersion,
      Supplier<Form<Q, ?>> request,
      Supplier<Form<R, ?>> reply) {
    return new Command<>(
        id, name, new VersionRange((short) 0, (short) latestVersion), request, reply);
  }

  /**
   * Its number between nodes: the Kafka API key, or a number from {@link Commands#FIRST_OWN} on.
   */
  public short id() {
    return id;
  }

  /** The versions that this node supports, as sender and as active controller. */
  public VersionRange versions() {
    return versions;
  }

  /** The latest version that this node and another one support; empty when there is none. */
  public Optional<Short> versionWith(VersionRange other) {
    short version = (short) Math.min(versions.max(), other.max());
    return versions.contains(version) && other.contains(version)
        ? Optional.of(version)
        : Optional.empty();
  }

  /**
   * Encodes a request.
   *
   * @throws ApiException UNSUPPORTED_VERSION when the request uses a field that this version
   *     doesn't have
   */
  public ByteBuf encode(Q asked, short version) {
    try {
      return request.get().write(asked, version);
    } catch (WireException noForm) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION,
          String.format(
              Locale.ROOT,
              "this %s request can't be sent in version %d, the latest one that the active"
                  + " controller supports: %s",
              name,
              version,
              noForm.getMessage()));
    }
  }

  /**
   * Decodes a request.
   *
   * @throws ApiException INVALID_REQUEST when it is invalid, UNSUPPORTED_VERSION when this node
   *     doesn't support the version
   */
  public Q decode(ByteBuf bytes, short version) {
    if (!versions.contains(version)) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_VERSION,
          String.format(
              Locale.ROOT,
              "this node supports %s in versions %s, not in %d",
              name,
              versions,
              version));
    }
    try {
      return request.get().read(bytes, version);
    } catch (WireException | IndexOutOfBoundsException | IllegalArgumentException unreadable) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "a command can't be read: " + unreadable.getMessage());
    }
  }

  /** Encodes a reply. */
  public ByteBuf encodeReply(R answer, short version) {
    return answer == null ? Unpooled.EMPTY_BUFFER : reply.get().write(answer, version);
  }

  /**
   * Decodes a reply; null for {@link Void}.
   *
   * @throws ApiException UNKNOWN_SERVER_ERROR when it is invalid: then the result of the command is
   *     unknown
   */
  public R decodeReply(ByteBuf bytes, short version) {
    Form<R, ?> form = reply.get();
    if (form == null) {
      return null;
    }
    try {
      return form.read(bytes, version);
    } catch (WireException | IndexOutOfBoundsException | IllegalArgumentException unreadable) {
      throw new ApiException(
          ErrorCode.UNKNOWN_SERVER_ERROR,
          "the answer to " + name + " can't be read: " + unreadable.getMessage());
    }
  }

  /** The name of the Kafka API or of the schema. */
  @Override
  public String toString() {
    return name;
  }
}
