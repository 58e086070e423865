package io.gofka.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A schema that was given as .proto text, or as a FileDescriptorProto in base64. */
public final class ProtobufSchema implements ParsedSchema {
  /** A registry knows no name of the file, but its serialized form needs one. */
  private static final String FILE_NAME = "default";

  private final Symbols symbols = Symbols.withConfluentOptions();
  private final FileDescriptor file;
  private final String canonical;

  /**
   * @throws IllegalArgumentException with the place and the cause
   */
  public ProtobufSchema(SchemaSource source) {
    Map<String, FileDescriptor> imports = new HashMap<>();
    for (SchemaSource.Named other : source.referenced()) {
      try {
        // Some clients register these too. JSON and options depend on the library's own.
        if (!BuiltInFiles.isWellKnown(other.name())) {
          imports.put(other.name(), read(other.name(), other.text(), imports));
        }
      } catch (IllegalArgumentException invalid) {
        throw new IllegalArgumentException(
            "in the reference \"" + other.name() + "\": " + invalid.getMessage(), invalid);
      }
    }
    FileDescriptor given = read(FILE_NAME, source.text(), imports);
    canonical = ProtoPrinter.canonical(given, symbols);
    // The canonical text is what gets stored, so it must be readable, and it alone counts.
    SchemaLimits.check("Its canonical text", canonical);
    file = canonical.equals(source.text()) ? given : read(FILE_NAME, canonical, imports);
  }

  private FileDescriptor read(String name, String text, Map<String, FileDescriptor> imports) {
    ProtoReader reader = new ProtoReader(name, imports, symbols);
    return text.contains(";") || text.contains("{") ? reader.text(text) : reader.base64(text);
  }

  /**
   * The canonical text of a generated file, without those that it imports.
   *
   * @throws IllegalArgumentException when it has an edition, or is too large
   */
  public static String textOf(FileDescriptor file) {
    Validity.checkSyntax(file.toProto());
    Symbols symbols = Symbols.withConfluentOptions();
    symbols.add(file);
    return ProtoPrinter.canonical(file, symbols);
  }

  /** Whether a schema may import this file without a reference. */
  public static boolean isBuiltIn(String fileName) {
    return BuiltInFiles.has(fileName);
  }

  public FileDescriptor file() {
    return file;
  }

  @Override
  public String canonical() {
    return canonical;
  }

  @Override
  public String normalized() {
    return ProtoPrinter.normalized(file, symbols);
  }

  @Override
  public String serialized() {
    return Base64.getEncoder().encodeToString(file.toProto().toByteArray());
  }

  @Override
  public Optional<String> name() {
    return file.getMessageTypes().stream().findFirst().map(Descriptor::getFullName);
  }

  @Override
  public List<String> whyItCantRead(ParsedSchema writer) {
    return writer instanceof ProtobufSchema other
        ? new Evolution(symbols, other.symbols).reasons(file, other.file)
        : List.of("The reader's schema is Protobuf, and the writer's schema is not.");
  }

  @Override
  public byte[] toJson(byte[] bytes, int payloadOffset) {
    MessageIndexes.Found found = MessageIndexes.read(file, bytes, payloadOffset);
    return MessageToJson.convert(
        symbols,
        found.type(),
        ByteString.copyFrom(bytes, found.offset(), bytes.length - found.offset()));
  }

  @Override
  public Optional<String> messageIn(byte[] bytes, int payloadOffset) {
    return Optional.of(MessageIndexes.read(file, bytes, payloadOffset).type().getFullName());
  }

  @Override
  public byte[] fromJson(byte[] json, Optional<String> message) {
    Descriptor type = message(message.or(this::name).orElse(""));
    return ByteString.copyFrom(MessageIndexes.of(type))
        .concat(JsonToMessage.convert(symbols, type, json))
        .toByteArray();
  }

  private Descriptor message(String name) {
    List<Descriptor> all = Symbols.messages(file).stream().filter(Symbols::isDeclared).toList();
    return Stream.of(name, Symbols.join(file.getPackage(), name))
        .flatMap(full -> all.stream().filter(type -> type.getFullName().equals(full)))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    all.isEmpty()
                        ? "The schema has no message."
                        : "The schema has no message \"%s\". It has %s."
                            .formatted(name, Symbols.some(all, Descriptor::getFullName))));
  }
}
