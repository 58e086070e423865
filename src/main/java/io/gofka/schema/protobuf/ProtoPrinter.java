package io.gofka.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.gofka.schema.language.SchemaLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes a descriptor as .proto text. Each message keeps its index, which records contain. */
final class ProtoPrinter {
  /** A type whose name begins with one of these needs the leading dot. */
  private static final Set<String> KEYWORDS =
      Set.of(
          "enum extend extensions group map message oneof option optional repeated required reserved stream"
              .split(" "));

  private enum Order {
    /** As in the descriptor. */
    DECLARED,
    /** Everything is sorted, except the messages and the places of maps among them. */
    SORTED,
    /** Sorted, with all maps before the nested messages. */
    MAPS_FIRST
  }

  private final FileDescriptor file;
  private final Symbols symbols;
  private final MapForm form;
  private final Order order;
  private final boolean proto3;
  private final StringBuilder out = new StringBuilder();
  private final Set<Descriptor> withPrintedMap = new HashSet<>();
  private int depth;

  private ProtoPrinter(FileDescriptor file, Symbols symbols, MapForm form, Order order) {
    this.file = file;
    this.symbols = symbols;
    this.form = form;
    this.order = order;
    proto3 = file.toProto().getSyntax().equals("proto3");
  }

  static String canonical(FileDescriptor file, Symbols symbols, MapForm form) {
    return new ProtoPrinter(file, symbols, form, Order.DECLARED).file();
  }

  static String normalized(FileDescriptor file, Symbols symbols) {
    return new ProtoPrinter(file, symbols, MapForm.FOLDED, Order.SORTED).file();
  }

  /** Only for comparisons: other registries move maps and oneofs when they store a text. */
  static String outline(FileDescriptor file, Symbols symbols) {
    return new ProtoPrinter(file, symbols, MapForm.FOLDED, Order.MAPS_FIRST).file();
  }

  /**
   * A printed text as release 0.2.0 laid it out: without the empty line before a message that is
   * nested behind a {@code map<…>}. That release folded written-out entries, so the empty line
   * shows that a stored text has the form in which it was registered.
   */
  static String inLegacyLayout(String printed) {
    return printed.replace("\n\n ", "\n ");
  }

  /** Of a field that is no scalar. */
  static GenericDescriptor typeOf(FieldDescriptor field) {
    return field.getJavaType() == JavaType.ENUM ? field.getEnumType() : field.getMessageType();
  }

  private String file() {
    String scope = file.getPackage();
    line("syntax = \"" + (proto3 ? "proto3" : "proto2") + "\";");
    if (!scope.isEmpty()) {
      line("package " + scope + ";");
    }
    gap();
    FileDescriptorProto proto = file.toProto();
    Map<Integer, String> kinds = new HashMap<>();
    proto.getPublicDependencyList().forEach(index -> kinds.put(index, "public "));
    proto.getWeakDependencyList().forEach(index -> kinds.put(index, "weak "));
    List<Integer> imports = IntStream.range(0, proto.getDependencyCount()).boxed().toList();
    ordered(imports, proto::getDependency).stream()
        .sorted(Comparator.comparing(index -> kinds.getOrDefault(index, "")))
        .forEach(
            index ->
                line(
                    "import "
                        + kinds.getOrDefault(index, "")
                        + Options.quoted(proto.getDependency(index))
                        + ";"));
    gap();
    options(proto.getOptions(), Symbols.join(scope, "file"));
    file.getMessageTypes().forEach(this::message);
    ordered(file.getEnumTypes(), EnumDescriptor::getName).forEach(this::enumeration);
    extensions(file.getExtensions(), scope);
    ordered(file.getServices(), ServiceDescriptor::getName).forEach(this::service);
    return out.toString().strip() + "\n";
  }

  private void message(Descriptor message) {
    if (withPrintedMap.contains(message.getContainingType())) {
      gap(); // See inLegacyLayout.
    }
    block("message " + message.getName(), () -> body(message));
  }

  private void body(Descriptor message) {
    String name = message.getFullName();
    DescriptorProto proto = message.toProto();
    options(proto.getOptions(), name);
    reserved(
        ordered(proto.getReservedRangeList(), range -> range.getStart()).stream()
            .map(range -> range(range.getStart(), range.getEnd() - 1, Validity.MAX_FIELD_NUMBER)),
        proto.getReservedNameList());
    Set<Descriptor> inline = new HashSet<>();
    message.getFields().stream()
        .filter(this::declaresItsType)
        .forEach(field -> inline.add(field.getMessageType()));
    Deque<Descriptor> nested = new ArrayDeque<>(message.getNestedTypes());
    if (order == Order.MAPS_FIRST) {
      nested.removeAll(inline);
    }
    Consumer<FieldDescriptor> makeRoom =
        field -> {
          // A map or a group takes the next index among the nested messages.
          while (order != Order.MAPS_FIRST && declaresItsType(field) && !nested.isEmpty()) {
            Descriptor next = nested.remove();
            if (inline.contains(next)) {
              break;
            }
            message(next);
          }
        };
    Set<OneofDescriptor> printed = new HashSet<>();
    for (FieldDescriptor field : ordered(message.getFields(), FieldDescriptor::getNumber)) {
      OneofDescriptor oneof = field.getRealContainingOneof();
      if (oneof == null) {
        makeRoom.accept(field);
        field(field, name);
      } else if (printed.add(oneof)) {
        oneof.getFields().forEach(makeRoom);
        block(
            "oneof " + oneof.getName(),
            () -> {
              options(oneof.toProto().getOptions(), oneof.getFullName());
              ordered(oneof.getFields(), FieldDescriptor::getNumber)
                  .forEach(one -> field(one, name));
            });
      }
    }
    for (var range : ordered(proto.getExtensionRangeList(), one -> one.getStart())) {
      line(
          "extensions "
              + range(range.getStart(), range.getEnd() - 1, Validity.MAX_FIELD_NUMBER)
              + brackets(Options.print(range.getOptions(), name, symbols))
              + ";");
    }
    nested.forEach(this::message);
    ordered(message.getEnumTypes(), EnumDescriptor::getName).forEach(this::enumeration);
    extensions(message.getExtensions(), name);
  }

  private boolean isFolded(FieldDescriptor field) {
    return field.isMapField() && !form.writesOut(field.getMessageType());
  }

  private boolean declaresItsType(FieldDescriptor field) {
    return isFolded(field) || field.getType() == FieldDescriptor.Type.GROUP;
  }

  private void field(FieldDescriptor field, String scope) {
    List<String> options = new ArrayList<>();
    if (field.hasDefaultValue()) {
      options.add("default = " + Options.value(field, field.getDefaultValue()));
    }
    if (!field.getJsonName().equals(Symbols.camelCase(field.getName()))) {
      options.add("json_name = " + Options.quoted(field.getJsonName()));
    }
    options.addAll(Options.print(field.toProto().getOptions(), field.getFullName(), symbols));
    String end = " = " + field.getNumber() + brackets(options);
    if (isFolded(field)) {
      withPrintedMap.add(field.getContainingType());
      Descriptor entry = field.getMessageType();
      line(
          "map<%s, %s> %s%s;"
              .formatted(
                  type(entry.findFieldByNumber(1), scope),
                  type(entry.findFieldByNumber(2), scope),
                  field.getName(),
                  end));
    } else if (field.getType() == FieldDescriptor.Type.GROUP) {
      block(
          label(field) + "group " + field.getMessageType().getName() + end,
          () -> body(field.getMessageType()));
    } else {
      line(label(field) + type(field, scope) + " " + field.getName() + end + ";");
    }
  }

  private String label(FieldDescriptor field) {
    if (field.isRepeated() || field.isRequired()) {
      return field.isRepeated() ? "repeated " : "required ";
    }
    return (proto3 ? field.toProto().getProto3Optional() : field.getContainingOneof() == null)
        ? "optional "
        : "";
  }

  private String type(FieldDescriptor field, String scope) {
    return field.getJavaType() == JavaType.MESSAGE || field.getJavaType() == JavaType.ENUM
        ? name(typeOf(field), scope)
        : field.getType().name().toLowerCase(Locale.ROOT);
  }

  /** Without the part that it has in common with the scope, where that means the same. */
  private String name(GenericDescriptor type, String scope) {
    String full = type.getFullName();
    String common = Symbols.parent(full);
    while (!common.isEmpty() && !(scope + ".").startsWith(common + ".")) {
      common = Symbols.parent(common);
    }
    String name = common.isEmpty() ? full : full.substring(common.length() + 1);
    if (common.length() < type.getFile().getPackage().length()
        || !symbols.resolve(name, scope).equals(full)) {
      name = symbols.unambiguous(full, scope);
    }
    return ProtoReader.isScalar(name) || KEYWORDS.contains(name.split("\\.", 2)[0])
        ? "." + full
        : name;
  }

  private void enumeration(EnumDescriptor type) {
    EnumDescriptorProto proto = type.toProto();
    block(
        "enum " + type.getName(),
        () -> {
          options(proto.getOptions(), type.getFullName());
          reserved(
              ordered(proto.getReservedRangeList(), range -> range.getStart()).stream()
                  .map(range -> range(range.getStart(), range.getEnd(), Integer.MAX_VALUE)),
              proto.getReservedNameList());
          // The first value is the default, and the first of several aliases is the one in JSON.
          for (EnumValueDescriptor value :
              ordered(
                  type.getValues(),
                  one -> one.getIndex() == 0 ? Long.MIN_VALUE : one.getNumber())) {
            String owner = Symbols.join(Symbols.parent(type.getFullName()), value.getName());
            line(
                value.getName()
                    + " = "
                    + value.getNumber()
                    + brackets(Options.print(value.toProto().getOptions(), owner, symbols))
                    + ";");
          }
        });
  }

  private void extensions(List<FieldDescriptor> fields, String scope) {
    Map<String, List<FieldDescriptor>> byType =
        order == Order.DECLARED ? new LinkedHashMap<>() : new TreeMap<>();
    for (FieldDescriptor field : ordered(fields, FieldDescriptor::getNumber)) {
      byType
          .computeIfAbsent(name(field.getContainingType(), scope), type -> new ArrayList<>())
          .add(field);
    }
    byType.forEach(
        (type, own) -> block("extend " + type, () -> own.forEach(field -> field(field, scope))));
  }

  private void service(ServiceDescriptor service) {
    String scope = service.getFullName();
    block(
        "service " + service.getName(),
        () -> {
          options(service.toProto().getOptions(), scope);
          for (MethodDescriptor method : ordered(service.getMethods(), MethodDescriptor::getName)) {
            // With the dot, since protoc would take a method of the same name for the type.
            String head =
                "rpc %s(%s.%s) returns (%s.%s)"
                    .formatted(
                        method.getName(),
                        method.isClientStreaming() ? "stream " : "",
                        method.getInputType().getFullName(),
                        method.isServerStreaming() ? "stream " : "",
                        method.getOutputType().getFullName());
            Message options = method.toProto().getOptions();
            if (options.getSerializedSize() == 0) {
              line(head + ";");
            } else {
              block(head, () -> options(options, method.getFullName()));
            }
          }
        });
  }

  private void reserved(Stream<String> ranges, List<String> names) {
    for (Stream<String> items :
        List.of(ranges, ordered(names, name -> name).stream().map(Options::quoted))) {
      String all = items.collect(Collectors.joining(", "));
      if (!all.isEmpty()) {
        line("reserved " + all + ";");
      }
    }
  }

  private static String range(int first, int last, int max) {
    return first == last ? Integer.toString(first) : first + " to " + (last >= max ? "max" : last);
  }

  private void options(Message options, String owner) {
    Options.print(options, owner, symbols).forEach(option -> line("option " + option + ";"));
  }

  private static String brackets(List<String> options) {
    return options.isEmpty() ? "" : " [" + String.join(", ", options) + "]";
  }

  private <T, K extends Comparable<K>> List<T> ordered(List<T> items, Function<T, K> key) {
    return order == Order.DECLARED
        ? items
        : items.stream().sorted(Comparator.comparing(key)).toList();
  }

  private void block(String head, Runnable content) {
    if (depth == 0) {
      gap();
    }
    line(head + " {");
    depth++;
    content.run();
    depth--;
    line("}");
  }

  private void gap() {
    if (out.charAt(out.length() - 2) != '\n') {
      out.append('\n');
    }
  }

  private void line(String text) {
    out.append("  ".repeat(depth)).append(text).append('\n');
    if (out.length() > SchemaLimits.MAX_BYTES) {
      throw new IllegalArgumentException(
          "its canonical text has more than " + SchemaLimits.MAX_BYTES + " bytes");
    }
  }
}
