package io.gofka.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TypeRegistry;
import com.squareup.wire.schema.internal.parser.OptionElement;
import io.gofka.schema.language.SchemaLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Options between .proto text and descriptors, by way of Protobuf's text format. */
final class Options {
  private static final TextFormat.Printer PRINTER =
      TextFormat.printer().escapingNonAscii(false).emittingSingleLine(true);

  private static final Pattern TYPE_URL_END = Pattern.compile("/[\\w.]++]: ");

  private Options() {}

  /**
   * @param owner the full name of what has the options
   */
  static void read(
      List<OptionElement> elements, Message.Builder target, String owner, Symbols symbols) {
    Function<String, String> resolve = name -> symbols.resolve(name, Symbols.parent(owner));
    Set<String> given = new HashSet<>();
    for (OptionElement option : elements) {
      String name = option.isParenthesized() ? "(" + option.getName() + ")" : option.getName();
      String place = "the option " + name + " of " + owner;
      FieldDescriptor field =
          option.isParenthesized()
              ? symbols.find(resolve.apply(option.getName()), FieldDescriptor.class).orElse(null)
              : target.getDescriptorForType().findFieldByName(name.split("\\.", 2)[0]);
      if (field == null) {
        throw new IllegalArgumentException(
            place + " is unknown. Import the file that declares it.");
      }
      if (!given.add(name) && !field.isRepeated() && field.getJavaType() != JavaType.MESSAGE) {
        throw new IllegalArgumentException(place + " is set twice");
      }
      try {
        DynamicMessage.Builder one = DynamicMessage.newBuilder(target.getDescriptorForType());
        String text = text(option, resolve, 0);
        TextFormat.Parser.newBuilder()
            .setTypeRegistry(
                TYPE_URL_END.matcher(text).find()
                    ? symbols.types()
                    : TypeRegistry.getEmptyTypeRegistry())
            .build()
            .merge(text, symbols.extensions, one);
        target.mergeFrom(one.buildPartial().toByteString());
      } catch (IOException | RuntimeException invalid) {
        throw new IllegalArgumentException(
            place + ": " + String.valueOf(invalid.getMessage()).replaceAll("\\d+:\\d+:\\s", ""),
            invalid);
      }
    }
  }

  private static String text(Object value, Function<String, String> resolve, int depth) {
    if (depth > SchemaLimits.MAX_DEPTH) {
      throw new IllegalArgumentException("it is nested deeper than " + SchemaLimits.MAX_DEPTH);
    }
    Function<Object, String> inner = part -> text(part, resolve, depth + 1);
    return switch (value) {
      case OptionElement option -> {
        String text =
            inner.apply(new OptionElement.OptionPrimitive(option.getKind(), option.getValue()));
        text = option.getKind() == OptionElement.Kind.OPTION ? "{" + text + "}" : text;
        if (option.isParenthesized()) {
          yield "[" + resolve.apply(option.getName()) + "]: " + text;
        }
        String[] path = option.getName().split("\\.", -1);
        yield String.join(" {", path) + ": " + text + "}".repeat(path.length - 1);
      }
      case OptionElement.OptionPrimitive primitive ->
          primitive.getKind() != OptionElement.Kind.STRING
                  && primitive.getValue() instanceof String word
              ? word
              : text(primitive.getValue(), resolve, depth);
      case Map<?, ?> fields ->
          fields.entrySet().stream()
              .map(
                  field ->
                      key(field.getKey().toString(), resolve)
                          + ": "
                          + inner.apply(field.getValue()))
              .collect(Collectors.joining(" ", "{", "}"));
      case List<?> items -> items.stream().map(inner).collect(Collectors.joining(", ", "[", "]"));
      case null, default -> quoted(ProtoScanner.bytesOf(value.toString()));
    };
  }

  private static String key(String key, Function<String, String> resolve) {
    if (key.contains(OptionSpelling.SLASH)) {
      return key.replace(OptionSpelling.SLASH, "/");
    }
    return key.startsWith("[")
        ? "[" + resolve.apply(key.substring(1, key.length() - 1)) + "]"
        : key;
  }

  /** Each as "name = value", in the order of their numbers. */
  static List<String> print(Message options, String owner, Symbols symbols) {
    List<String> printed = new ArrayList<>();
    if (options.getSerializedSize() == 0) {
      return printed;
    }
    Message known;
    try {
      known =
          DynamicMessage.newBuilder(options.getDescriptorForType())
              .mergeFrom(options.toByteString(), symbols.extensions)
              .buildPartial();
    } catch (InvalidProtocolBufferException invalid) {
      throw new IllegalArgumentException(
          "the options of " + owner + ": " + invalid.getMessage(), invalid);
    }
    Set<Integer> unknown = known.getUnknownFields().asMap().keySet();
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException(
          "no import declares the options " + unknown + " of " + owner);
    }
    known
        .getAllFields()
        .forEach(
            (field, value) -> {
              String name =
                  field.isExtension()
                      ? "(" + symbols.unambiguous(field.getFullName(), Symbols.parent(owner)) + ")"
                      : field.getName();
              for (Object one : field.isRepeated() ? (List<?>) value : List.of(value)) {
                printed.add(name + " = " + value(field, one));
              }
            });
    return printed;
  }

  static String value(FieldDescriptor field, Object value) {
    return switch (field.getType()) {
      case MESSAGE, GROUP -> ("{ " + PRINTER.printToString((Message) value)).strip() + " }";
      case STRING -> quoted((String) value);
      case BYTES -> quoted((ByteString) value);
      case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
      case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
      case FLOAT, DOUBLE -> value.toString().replace("Infinity", "inf").replace("NaN", "nan");
      default -> value.toString();
    };
  }

  static String quoted(String text) {
    return text.codePoints()
        .mapToObj(
            c -> c > 0x7f ? Character.toString(c) : TextFormat.escapeBytes(new byte[] {(byte) c}))
        .collect(Collectors.joining("", "\"", "\""));
  }

  private static String quoted(ByteString bytes) {
    return "\"" + TextFormat.escapeBytes(bytes) + "\"";
  }
}
