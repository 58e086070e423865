package io.gofka.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.GroupElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.ranges.IntRange;

/** Makes the descriptor of one file, the same that protoc makes. Used once. */
final class ProtoReader {
  private static final Map<String, FieldDescriptorProto.Type> SCALARS =
      Stream.of(FieldDescriptor.Type.values())
          .filter(
              type -> type.getJavaType() != JavaType.MESSAGE && type.getJavaType() != JavaType.ENUM)
          .collect(
              Collectors.toMap(
                  type -> type.name().toLowerCase(Locale.ROOT), FieldDescriptor.Type::toProto));

  private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
  private final String fileName;
  private final Map<String, FileDescriptor> imports;
  private final Symbols symbols;

  /** What needs the declarations of the whole file: the full names of types, and options. */
  private final List<Runnable> afterDraft = new ArrayList<>();

  private record Member(Location location, Runnable add) {}

  ProtoReader(String fileName, Map<String, FileDescriptor> imports, Symbols symbols) {
    this.fileName = fileName;
    this.imports = imports;
    this.symbols = symbols;
  }

  static boolean isScalar(String type) {
    return SCALARS.containsKey(type);
  }

  FileDescriptor base64(String text) {
    try {
      file.mergeFrom(Base64.getDecoder().decode(text.replaceAll("[\r\n]", "").strip()));
    } catch (IllegalArgumentException | InvalidProtocolBufferException unreadable) {
      file.clear();
    }
    if (file.getAllFields().isEmpty()) {
      throw new IllegalArgumentException(
          "it is neither .proto text nor a FileDescriptorProto in base64");
    }
    Validity.checkSyntax(file.buildPartial());
    return Validity.checked(link());
  }

  FileDescriptor text(String text) {
    ProtoFileElement parsed = parse(ProtoScanner.prepare(text));
    if (parsed.getSyntax() == Syntax.PROTO_3) {
      file.setSyntax("proto3");
    }
    if (parsed.getPackageName() != null) {
      file.setPackage(parsed.getPackageName());
    }
    String scope = file.getPackage();
    parsed.getImports().forEach(name -> file.addDependency(utf8(name)));
    parsed
        .getPublicImports()
        .forEach(
            name -> file.addPublicDependency(file.getDependencyCount()).addDependency(utf8(name)));
    parsed
        .getWeakImports()
        .forEach(
            name -> file.addWeakDependency(file.getDependencyCount()).addDependency(utf8(name)));
    options(parsed.getOptions(), file::getOptionsBuilder, Symbols.join(scope, "file"));
    for (TypeElement type : parsed.getTypes()) {
      type(type, file::addMessageTypeBuilder, file::addEnumTypeBuilder, scope);
    }
    extend(parsed.getExtendDeclarations(), file::addExtensionBuilder, scope);
    parsed.getServices().forEach(this::service);
    link();
    afterDraft.forEach(Runnable::run);
    return Validity.checked(link());
  }

  static List<String> importsOf(String text) {
    ProtoFileElement parsed = parse(ProtoScanner.prepare(text));
    return Stream.of(parsed.getImports(), parsed.getPublicImports(), parsed.getWeakImports())
        .flatMap(List::stream)
        .map(name -> utf8(name))
        .toList();
  }

  private static ProtoFileElement parse(String prepared) {
    try {
      return ProtoParser.Companion.parse(Location.get(""), prepared);
    } catch (RuntimeException invalid) {
      throw new IllegalArgumentException(
          String.valueOf(invalid.getMessage())
              .replaceAll("(?:Syntax error in )?:(\\d+):(\\d+)", "line $1, column $2"),
          invalid);
    }
  }

  private FileDescriptor link() {
    FileDescriptorProto proto = file.setName(fileName).buildPartial();
    Validity.checkNames(proto.getPackage(), proto.getMessageTypeList());
    if (Set.copyOf(proto.getDependencyList()).size() < proto.getDependencyCount()) {
      throw new IllegalArgumentException("it imports a file twice");
    }
    FileDescriptor[] imported =
        proto.getDependencyList().stream().map(this::imported).toArray(FileDescriptor[]::new);
    try {
      FileDescriptor linked = FileDescriptor.buildFrom(proto, imported);
      symbols.add(linked);
      return linked;
    } catch (DescriptorValidationException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    } catch (RuntimeException invalid) {
      // The library trusts a descriptor in places, and fails in any way on one that is made up.
      throw new IllegalArgumentException(
          "its descriptor is incomplete or contradicts itself. Send the .proto text.", invalid);
    }
  }

  private FileDescriptor imported(String name) {
    return Optional.ofNullable(imports.get(name))
        .or(() -> BuiltInFiles.find(name))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "it imports \""
                        + name
                        + "\", but has no reference of that name. Register that file, and add a reference to it."));
  }

  private void type(
      TypeElement type,
      Supplier<DescriptorProto.Builder> messages,
      Supplier<EnumDescriptorProto.Builder> enums,
      String scope) {
    String name = Validity.checkedName(Symbols.join(scope, type.getName()));
    if (type instanceof MessageElement message) {
      message(message, messages.get().setName(type.getName()), name);
    } else {
      enumeration((EnumElement) type, enums.get().setName(type.getName()), name);
    }
  }

  private void message(MessageElement element, DescriptorProto.Builder message, String name) {
    // Maps and groups declare nested messages too, and their order decides the message indexes.
    List<Member> members = new ArrayList<>();
    for (TypeElement type : element.getNestedTypes()) {
      members.add(
          new Member(
              type.getLocation(),
              () -> type(type, message::addNestedTypeBuilder, message::addEnumTypeBuilder, name)));
    }
    members.addAll(
        members(element.getFields(), element.getGroups(), message, name, message::addFieldBuilder));
    for (OneOfElement oneof : element.getOneOfs()) {
      int index = message.getOneofDeclCount();
      options(
          oneof.getOptions(),
          message.addOneofDeclBuilder().setName(oneof.getName())::getOptionsBuilder,
          name + "." + oneof.getName());
      members.addAll(
          members(
              oneof.getFields(),
              oneof.getGroups(),
              message,
              name,
              () -> message.addFieldBuilder().setOneofIndex(index)));
    }
    members.sort(
        Comparator.comparing(
            Member::location,
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn)));
    members.forEach(member -> member.add().run());
    addOneofsOfOptionalFields(message);
    for (ReservedElement reserved : element.getReserveds()) {
      for (Object value : reserved.getValues()) {
        if (value instanceof String field) {
          message.addReservedName(utf8(field));
        } else {
          message
              .addReservedRangeBuilder()
              .setStart(range(value).getFirst())
              .setEnd(range(value).getLast() + 1);
        }
      }
    }
    for (ExtensionsElement extensions : element.getExtensions()) {
      if (extensions.getValues().size() > 1 && !extensions.getOptions().isEmpty()) {
        throw new IllegalArgumentException(
            name + ": give each range of extensions with options its own statement");
      }
      for (Object value : extensions.getValues()) {
        var range =
            message
                .addExtensionRangeBuilder()
                .setStart(range(value).getFirst())
                .setEnd(range(value).getLast() + 1);
        options(extensions.getOptions(), range::getOptionsBuilder, name);
      }
    }
    extend(element.getExtendDeclarations(), message::addExtensionBuilder, name);
    options(element.getOptions(), message::getOptionsBuilder, name);
  }

  private List<Member> members(
      List<FieldElement> fields,
      List<GroupElement> groups,
      DescriptorProto.Builder message,
      String scope,
      Supplier<FieldDescriptorProto.Builder> next) {
    List<Member> members = new ArrayList<>();
    for (FieldElement field : fields) {
      members.add(
          new Member(field.getLocation(), () -> fieldOrMap(field, next.get(), message, scope)));
    }
    for (GroupElement group : groups) {
      members.add(new Member(group.getLocation(), () -> group(group, next.get(), message, scope)));
    }
    return members;
  }

  private static void addOneofsOfOptionalFields(DescriptorProto.Builder message) {
    Set<String> taken = new HashSet<>();
    message.getFieldBuilderList().forEach(field -> taken.add(field.getName()));
    message.getOneofDeclBuilderList().forEach(oneof -> taken.add(oneof.getName()));
    for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
      if (field.getProto3Optional()) {
        String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
        while (!taken.add(name)) {
          name = "X" + name;
        }
        field.setOneofIndex(message.getOneofDeclCount());
        message.addOneofDeclBuilder().setName(name);
      }
    }
  }

  private void group(
      GroupElement group,
      FieldDescriptorProto.Builder field,
      DescriptorProto.Builder message,
      String scope) {
    String name = scope + "." + group.getName();
    declare(field, group.getName().toLowerCase(Locale.ROOT), group.getTag(), group.getLabel());
    field.setType(FieldDescriptorProto.Type.TYPE_GROUP).setTypeName("." + name);
    DescriptorProto.Builder type = message.addNestedTypeBuilder().setName(group.getName());
    group.getFields().forEach(inner -> fieldOrMap(inner, type.addFieldBuilder(), type, name));
  }

  private void fieldOrMap(
      FieldElement element,
      FieldDescriptorProto.Builder field,
      DescriptorProto.Builder message,
      String scope) {
    String type = element.getType();
    if (type.startsWith("map<")) {
      String[] types = type.substring("map<".length(), type.length() - 1).split(",", 2);
      type = Symbols.camelCase("_" + element.getName()) + "Entry";
      DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName(type);
      entry.getOptionsBuilder().setMapEntry(true);
      symbols.foldedEntries.add(scope + "." + type);
      setType(
          declare(entry.addFieldBuilder(), "key", 1, null), types[0].strip(), scope + "." + type);
      setType(
          declare(entry.addFieldBuilder(), "value", 2, null), types[1].strip(), scope + "." + type);
      field(element, field, type, scope).setLabel(FieldDescriptorProto.Label.LABEL_REPEATED);
    } else {
      field(element, field, type, scope);
    }
  }

  private FieldDescriptorProto.Builder field(
      FieldElement element, FieldDescriptorProto.Builder field, String type, String scope) {
    setType(declare(field, element.getName(), element.getTag(), element.getLabel()), type, scope);
    if (element.getLabel() == Field.Label.OPTIONAL && file.hasSyntax()) {
      field.setProto3Optional(true);
    }
    if (element.getJsonName() != null) {
      field.setJsonName(utf8(element.getJsonName()));
    }
    if (element.getDefaultValue() != null) {
      ByteString value = ProtoScanner.bytesOf(element.getDefaultValue());
      field.setDefaultValue(
          type.equals("bytes") ? TextFormat.escapeBytes(value) : value.toStringUtf8());
    }
    options(element.getOptions(), field::getOptionsBuilder, Symbols.join(scope, field.getName()));
    return field;
  }

  /**
   * @param label null where the text has none
   */
  private static FieldDescriptorProto.Builder declare(
      FieldDescriptorProto.Builder field, String name, int number, Field.Label label) {
    return field
        .setName(name)
        .setJsonName(Symbols.camelCase(name))
        .setNumber(number)
        .setLabel(
            FieldDescriptorProto.Label.valueOf(
                "LABEL_" + (label == null ? "OPTIONAL" : label.name())));
  }

  private void setType(FieldDescriptorProto.Builder field, String type, String scope) {
    if (isScalar(type)) {
      field.setType(SCALARS.get(type));
      return;
    }
    field.setTypeName(type);
    afterDraft.add(
        () -> {
          FieldDescriptor linked = linked(field, scope);
          field
              .setType(linked.getType().toProto())
              .setTypeName("." + ProtoPrinter.typeOf(linked).getFullName());
        });
  }

  private FieldDescriptor linked(FieldDescriptorProto.Builder field, String scope) {
    return field.hasExtendee()
        ? symbols.find(Symbols.join(scope, field.getName()), FieldDescriptor.class).orElseThrow()
        : symbols.find(scope, Descriptor.class).orElseThrow().findFieldByNumber(field.getNumber());
  }

  private void extend(
      List<ExtendElement> elements, Supplier<FieldDescriptorProto.Builder> next, String scope) {
    for (ExtendElement extend : elements) {
      for (FieldElement element : extend.getFields()) {
        var field =
            field(element, next.get().setExtendee(extend.getName()), element.getType(), scope);
        afterDraft.add(
            () -> field.setExtendee("." + linked(field, scope).getContainingType().getFullName()));
      }
    }
  }

  private void enumeration(EnumElement element, EnumDescriptorProto.Builder type, String name) {
    options(element.getOptions(), type::getOptionsBuilder, name);
    for (EnumConstantElement constant : element.getConstants()) {
      var value = type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag());
      options(
          constant.getOptions(),
          value::getOptionsBuilder,
          Symbols.join(Symbols.parent(name), constant.getName()));
    }
    for (ReservedElement reserved : element.getReserveds()) {
      for (Object value : reserved.getValues()) {
        if (value instanceof String constant) {
          type.addReservedName(utf8(constant));
        } else {
          int last = range(value).getLast(); // Wire reads "max" as the highest number of a field.
          type.addReservedRangeBuilder()
              .setStart(range(value).getFirst())
              .setEnd(last == Validity.MAX_FIELD_NUMBER ? Integer.MAX_VALUE : last);
        }
      }
    }
  }

  private void service(ServiceElement element) {
    String name = Symbols.join(file.getPackage(), element.getName());
    var service = file.addServiceBuilder().setName(element.getName());
    options(element.getOptions(), service::getOptionsBuilder, name);
    for (RpcElement rpc : element.getRpcs()) {
      int index = service.getMethodCount();
      var method =
          service
              .addMethodBuilder()
              .setName(rpc.getName())
              .setInputType(rpc.getRequestType())
              .setOutputType(rpc.getResponseType());
      if (rpc.getRequestStreaming()) {
        method.setClientStreaming(true);
      }
      if (rpc.getResponseStreaming()) {
        method.setServerStreaming(true);
      }
      options(rpc.getOptions(), method::getOptionsBuilder, name + "." + rpc.getName());
      afterDraft.add(
          () -> {
            MethodDescriptor linked =
                symbols.find(name, ServiceDescriptor.class).orElseThrow().getMethods().get(index);
            method.setInputType("." + linked.getInputType().getFullName());
            method.setOutputType("." + linked.getOutputType().getFullName());
          });
    }
  }

  private void options(
      List<OptionElement> elements, Supplier<Message.Builder> target, String owner) {
    if (!elements.isEmpty()) {
      afterDraft.add(() -> Options.read(elements, target.get(), owner, symbols));
    }
  }

  private static IntRange range(Object value) {
    return value instanceof Integer number ? new IntRange(number, number) : (IntRange) value;
  }

  private static String utf8(String string) {
    return ProtoScanner.bytesOf(string).toStringUtf8();
  }
}
