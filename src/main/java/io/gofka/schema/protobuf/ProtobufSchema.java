package io.gofka.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.gofka.schema.language.AmbiguousMessageException;
import io.gofka.schema.language.BareReader;
import io.gofka.schema.language.JsonKind;
import io.gofka.schema.language.Match;
import io.gofka.schema.language.Normalization;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A schema that was given as .proto text, or as a FileDescriptorProto in base64. */
public final class ProtobufSchema implements ParsedSchema {
  /** A registry knows no name of the file, but its serialized form needs one. */
  private static final String FILE_NAME = "default";

  /** In an entry that Confluent's registry has written out for a descriptor with all JSON names. */
  private static final String NAMED_KEY = "key = 1 [json_name = \"key\"]";

  /** What the given text tells about who wrote it. */
  private enum Origin {
    /** The canonical text. */
    GOFKA,
    /** Release 0.2.0 stored it, with a message behind a map that may have been written out. */
    LEGACY,
    /** A {@link NodeJsDescriptor}. */
    NODE_JS,
    /** A person, a client or another registry. */
    OTHER
  }

  private final Symbols symbols = Symbols.withConfluentOptions();
  private final ProtobufChecker checker = new ProtobufChecker(symbols);
  private final FileDescriptor file;
  private final String canonical;
  private final MapForm form = entry -> !symbols.foldedEntries.contains(entry.getFullName());
  private final MessageIndexes indexes;
  private final Origin origin;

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
    boolean isText = isText(source.text());
    boolean isOfNodeJs = !isText && NodeJsDescriptor.isMarked(source.text());
    MapForm ofDescriptor = isOfNodeJs ? MapForm.FOLDED : MapForm.WRITTEN_OUT;
    canonical =
        ProtoPrinter.canonical(given, symbols, (isText ? form : ofDescriptor).foldedIfEqual(given));
    // The canonical text is what gets stored, so it must be readable, and it alone counts.
    SchemaLimits.check("Its canonical text", canonical);
    file = canonical.equals(source.text()) ? given : read(FILE_NAME, canonical, imports);
    // Other registries store a descriptor from Node.js, which has all JSON names, with its entries.
    boolean mayBeOfNodeJs =
        isText ? source.text().contains(NAMED_KEY) : MapForm.hasAllJsonNames(given);
    indexes = new MessageIndexes(fileOfRecords(), symbols, form, !mayBeOfNodeJs);
    if (canonical.equals(source.text())) {
      origin = Origin.GOFKA;
    } else if (ProtoPrinter.inLegacyLayout(canonical).equals(source.text())) {
      origin = Origin.LEGACY;
    } else {
      origin = isOfNodeJs ? Origin.NODE_JS : Origin.OTHER;
    }
  }

  /** For Confluent's clients, a file with only a public import stands for the imported file. */
  private FileDescriptor fileOfRecords() {
    return file.getMessageTypes().isEmpty()
            && file.getEnumTypes().isEmpty()
            && file.getPublicDependencies().size() == 1
        ? file.getPublicDependencies().get(0)
        : file;
  }

  private static boolean isText(String schema) {
    return schema.contains(";") || schema.contains("{");
  }

  private FileDescriptor read(String name, String text, Map<String, FileDescriptor> imports) {
    ProtoReader reader = new ProtoReader(name, imports, symbols);
    return isText(text) ? reader.text(text) : reader.base64(text);
  }

  /**
   * The canonical text of a generated file, without those that it imports.
   *
   * @throws IllegalArgumentException when it has an edition, or is too large
   */
  public static String textOf(FileDescriptor file) {
    return textOf(file, MapForm.FOLDED);
  }

  private static String textOf(FileDescriptor file, MapForm form) {
    Validity.checkSyntax(file.toProto());
    Symbols symbols = Symbols.withConfluentOptions();
    symbols.add(file);
    return ProtoPrinter.canonical(file, symbols, form);
  }

  /** Like {@link #textOf}, with the entries of maps written out if an index depends on them. */
  public static String textWithEntries(FileDescriptor file) {
    return textOf(file, MapForm.WRITTEN_OUT.foldedIfEqual(file));
  }

  /** Whether a schema may import this file without a reference. */
  public static boolean isBuiltIn(String fileName) {
    return BuiltInFiles.has(fileName);
  }

  public FileDescriptor file() {
    return file;
  }

  public MessageIndexes indexes() {
    return indexes;
  }

  /** Whether release 0.2.0 stored this text, and it has a message behind a map. */
  public boolean isLegacy() {
    return origin == Origin.LEGACY;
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
  public String outline(Normalization normalization) {
    return ProtoPrinter.outline(file, symbols);
  }

  @Override
  public Optional<String> legacyText(Normalization normalization) {
    return Optional.of(ProtoPrinter.inLegacyLayout(toStore(normalization)));
  }

  @Override
  public Match match(Supplier<ParsedSchema> stored, Normalization normalization) {
    ProtobufSchema other = (ProtobufSchema) stored.get();
    boolean isOurLayout = other.origin == Origin.GOFKA || other.origin == Origin.LEGACY;
    if (isOurLayout && !folded(normalization).equals(other.folded(normalization))) {
      return Match.NONE;
    }
    MapForm counting = normalization == Normalization.NONE ? form : MapForm.FOLDED;
    Map<String, Integer> storedIndexes = other.form.indexes(other.file);
    if (counting.indexes(file).equals(storedIndexes)) {
      return toStore(normalization).equals(other.toStore(normalization))
          ? Match.SAME
          : Match.EQUIVALENT;
    }
    if (other.isLegacy()) {
      return Match.LEGACY;
    }
    // A client that hasn't asked for normalization goes on counting as its own text does.
    if (normalization == Normalization.CONFIGURED && form.indexes(file).equals(storedIndexes)) {
      return Match.EQUIVALENT;
    }
    return origin == Origin.NODE_JS && !isOurLayout ? Match.TOLERATED : Match.OTHER_INDEXES;
  }

  /** The canonical text with {@code map<…>} for every map. It compiles to the same descriptor. */
  public String folded() {
    return ProtoPrinter.canonical(file, symbols, MapForm.FOLDED);
  }

  private String folded(Normalization normalization) {
    return normalization == Normalization.NONE ? folded() : normalized();
  }

  @Override
  public String serialized() {
    return Base64.getEncoder().encodeToString(file.toProto().toByteArray());
  }

  @Override
  public Optional<String> name() {
    return fileOfRecords().getMessageTypes().stream().findFirst().map(Descriptor::getFullName);
  }

  @Override
  public List<String> whyItCantRead(ParsedSchema writer, Sides sides) {
    return writer instanceof ProtobufSchema other
        ? new Evolution(symbols, other.symbols, sides).reasons(file, other.file)
        : List.of(sides.reader() + " is Protobuf, and " + sides.writer() + " is not.");
  }

  @Override
  public byte[] toJson(byte[] bytes, int payloadOffset) {
    MessageIndexes.Found found = indexes.read(bytes, payloadOffset);
    return MessageToJson.convert(symbols, found.type(), found.in(bytes));
  }

  @Override
  public Optional<String> messageIn(byte[] bytes, int payloadOffset) {
    return Optional.of(indexes.read(bytes, payloadOffset).type().getFullName());
  }

  @Override
  public int indexBytes(byte[] payload) {
    return indexes().candidates(payload, 0).get(0).offset();
  }

  @Override
  public Set<JsonKind> kindsAt(List<String> path, Optional<String> message) {
    return ProtobufKinds.at(message(message.or(this::name).orElse("")), path);
  }

  @Override
  public byte[] fromJson(byte[] json, Optional<String> message) {
    Descriptor type = message(message.or(this::name).orElse(""));
    return ByteString.copyFrom(indexes.of(type))
        .concat(JsonToMessage.convert(symbols, type, json))
        .toByteArray();
  }

  private Descriptor message(String name) {
    List<Descriptor> all =
        Symbols.messages(fileOfRecords()).stream().filter(Symbols::isDeclared).toList();
    return Stream.of(name, Symbols.join(fileOfRecords().getPackage(), name))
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

  @Override
  public void check(byte[] bytes, int payloadOffset) {
    checker.check(indexes.strictCandidates(bytes, payloadOffset), bytes);
  }

  @Override
  public boolean hasRecordName(String fullName) {
    return symbols
        .find(fullName, Descriptor.class)
        .filter(type -> type.getFile().getName().equals(FILE_NAME))
        .isPresent();
  }

  @Override
  public BareReader bareReader(Optional<String> message) {
    List<Descriptor> all = fileOfRecords().getMessageTypes();
    if (message.isEmpty() && all.size() > 1) {
      throw new AmbiguousMessageException(
          "The schema has the messages %s. Name the message of the records."
              .formatted(Symbols.some(all, Descriptor::getFullName)));
    }
    Descriptor type = message(message.or(this::name).orElse(""));
    return new BareReader(
        Optional.of(type.getFullName()),
        data -> {
          checker.checkBare(type, data);
          return MessageToJson.convert(symbols, type, ByteString.copyFrom(data));
        });
  }

  /**
   * The names of the files that a .proto text imports.
   *
   * @throws IllegalArgumentException with the place and the cause
   */
  public static List<String> importsOf(String text) {
    SchemaLimits.check("It", text);
    return ProtoReader.importsOf(text);
  }
}
