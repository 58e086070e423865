package io.gofka.client.registry;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.gofka.schema.Envelope;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.protobuf.MessageIndexes;
import io.gofka.schema.protobuf.ProtobufSchema;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The indexes of a message in its file, and the message. */
public final class ProtobufFormat<T extends Message> implements Format<Descriptor, T> {
  /** From the type that was written. */
  private final Function<Descriptor, Parser<T>> parsers;

  /** The name of the codec's message; empty if it reads any. */
  private final Optional<String> ownName;

  private ProtobufFormat(Optional<String> ownName, Function<Descriptor, Parser<T>> parsers) {
    this.ownName = ownName;
    this.parsers = parsers;
  }

  /** Almost any bytes are valid for any type, so it goes by the name, without the package. */
  @SuppressWarnings("unchecked") // A message's parser makes messages of its class.
  public static <T extends Message> ProtobufFormat<T> of(T example) {
    Descriptor own = example.getDescriptorForType();
    var parser = (Parser<T>) example.getParserForType();
    return new ProtobufFormat<>(
        Optional.of(own.getName()),
        written -> {
          if (!written.getName().equals(own.getName())) {
            throw new IllegalArgumentException(
                "it is a %s, and the codec reads %s"
                    .formatted(written.getFullName(), own.getFullName()));
          }
          return parser;
        });
  }

  public static ProtobufFormat<DynamicMessage> dynamic() {
    return new ProtobufFormat<>(
        Optional.empty(), written -> DynamicMessage.getDefaultInstance(written).getParserForType());
  }

  @Override
  public SchemaType type() {
    return SchemaType.PROTOBUF;
  }

  @Override
  public Descriptor schemaOf(T value) {
    return value.getDescriptorForType();
  }

  @Override
  public String name(Descriptor schema) {
    return schema.getFullName();
  }

  @Override
  public SchemaText text(Descriptor schema) {
    SchemaText usual = text(schema.getFile(), new HashMap<>());
    // Written-out entries leave no doubt about the indexes.
    return MessageIndexes.isBehindMap(schema)
        ? new SchemaText(
            type(), usual.alternative().orElseThrow(), usual.imports(), Optional.of(usual.text()))
        : usual;
  }

  private static SchemaText text(FileDescriptor file, Map<String, SchemaText> known) {
    Map<String, SchemaText> imports = new LinkedHashMap<>();
    for (FileDescriptor imported : file.getDependencies()) {
      String name = imported.getName();
      if (!ProtobufSchema.isBuiltIn(name)) {
        if (!known.containsKey(name)) {
          known.put(name, text(imported, known));
        }
        imports.put(name, known.get(name));
      }
    }
    String folded = ProtobufSchema.textOf(file);
    return new SchemaText(
        SchemaType.PROTOBUF,
        folded,
        imports,
        Optional.of(ProtobufSchema.textWithEntries(file)).filter(text -> !text.equals(folded)));
  }

  /** Without the indexes, which depend on the schema that is registered. */
  @Override
  public byte[] payload(T value) {
    return value.toByteArray();
  }

  @Override
  public UnaryOperator<byte[]> writer(Descriptor own, ParsedSchema registered, boolean isOwn) {
    if (!isOwn) {
      text(own).requireToBeReadBy(registered);
    }
    var schema = (ProtobufSchema) registered;
    Descriptor type =
        find(schema.file().getMessageTypes(), own.getFullName())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "the latest version has no message " + own.getFullName()));
    // A key keeps the bytes that release 0.2.0 gave it, and so its partition and its state.
    byte[] indexes =
        schema.isLegacy() ? MessageIndexes.countingEntries(type) : schema.indexes().of(type);
    return message ->
        ByteBuffer.allocate(indexes.length + message.length).put(indexes).put(message).array();
  }

  private static Optional<Descriptor> find(List<Descriptor> types, String fullName) {
    return types.stream()
        .flatMap(
            type ->
                type.getFullName().equals(fullName)
                    ? Optional.of(type).stream()
                    : find(type.getNestedTypes(), fullName).stream())
        .findFirst();
  }

  @Override
  public Function<Envelope, T> reader(ParsedSchema writer) {
    MessageIndexes indexes = ((ProtobufSchema) writer).indexes();
    return data -> {
      MessageIndexes.Found found = messageIn(indexes, data.bytes(), data.payloadOffset());
      try {
        return parsers
            .apply(found.type())
            .parseFrom(data.bytes(), found.offset(), data.bytes().length - found.offset());
      } catch (InvalidProtocolBufferException failure) {
        throw new IllegalArgumentException(
            "the bytes are no " + found.type().getFullName() + ": " + failure.getMessage(),
            failure);
      }
    };
  }

  /** Where the indexes are ambiguous, the application has chosen by its codec's type. */
  private MessageIndexes.Found messageIn(MessageIndexes indexes, byte[] bytes, int offset) {
    List<MessageIndexes.Found> likely = indexes.likely(bytes, offset);
    return likely.size() == 1
        ? likely.get(0)
        : likely.stream()
            .filter(found -> ownName.equals(Optional.of(found.type().getName())))
            .findFirst()
            .orElseGet(() -> indexes.read(bytes, offset));
  }
}
