package io.gofka.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rules of the language that protoc checks, and the library leaves to it. */
final class Validity {
  static final int MAX_FIELD_NUMBER = (1 << 29) - 1;
  static final String NO_EDITIONS = "editions are not supported; use proto2 or proto3";

  /** The library compares each number with each range. */
  private static final int MAX_RESERVED_RANGES = 1_000;

  private static final Set<JavaType> MAP_KEYS =
      Set.of(JavaType.INT, JavaType.LONG, JavaType.BOOLEAN, JavaType.STRING);

  private Validity() {}

  static void checkSyntax(FileDescriptorProto file) {
    if (!List.of("", "proto2", "proto3").contains(file.getSyntax())) {
      throw new IllegalArgumentException(
          "the syntax is \"" + file.getSyntax() + "\": " + NO_EDITIONS);
    }
  }

  static void checkNames(String scope, List<DescriptorProto> messages) {
    checkedName(scope);
    messages.forEach(
        type -> checkNames(Symbols.join(scope, type.getName()), type.getNestedTypeList()));
  }

  static String checkedName(String fullName) {
    if (fullName.length() > ProtoScanner.MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "the full name %.60s… is longer than %s"
              .formatted(fullName, ProtoScanner.MAX_NAME_LENGTH));
    }
    return fullName;
  }

  static FileDescriptor checked(FileDescriptor file) {
    boolean proto3 = file.toProto().getSyntax().equals("proto3");
    for (Descriptor message : Symbols.messages(file)) {
      checkRanges(message.toProto().getReservedRangeCount(), message);
      Map<String, String> jsonNames = new HashMap<>();
      Set<String> reservedNames = new HashSet<>(message.toProto().getReservedNameList());
      for (FieldDescriptor field : message.getFields()) {
        check(field, proto3);
        require(!message.isReservedNumber(field.getNumber()), field, "has a reserved number");
        require(
            !message.isExtensionNumber(field.getNumber()), field, "has a number for extensions");
        require(!reservedNames.contains(field.getName()), field, "has a reserved name");
        String other = jsonNames.put(field.getJsonName(), field.getName());
        require(!proto3 || other == null, field, "has the same name in JSON as " + other);
      }
      message
          .getOneofs()
          .forEach(oneof -> require(oneof.getFieldCount() > 0, oneof, "has no field"));
      if (!Symbols.isDeclared(message)) {
        FieldDescriptor key = message.findFieldByNumber(1);
        require(
            key != null && message.findFieldByNumber(2) != null && message.getFields().size() == 2,
            message,
            "needs a key and a value, and no other field");
        require(MAP_KEYS.contains(key.getJavaType()), key, "must be an integer, bool or string");
      }
    }
    Symbols.extensions(file).forEach(field -> check(field, proto3));
    Symbols.enums(file).forEach(type -> check(type, proto3));
    return file;
  }

  private static void check(FieldDescriptor field, boolean proto3) {
    int number = field.getNumber();
    require(
        number <= MAX_FIELD_NUMBER && (number < 19_000 || number > 19_999),
        field,
        "needs a number up to " + MAX_FIELD_NUMBER + ", and none from 19000 to 19999");
    require(!proto3 || !field.hasDefaultValue(), field, "has a default, which proto3 forbids");
    require(
        !proto3 || field.getType() != FieldDescriptor.Type.GROUP,
        field,
        "is a group, which proto3 forbids");
    require(
        field.getContainingOneof() == null || !field.isRepeated(),
        field,
        "is a map or repeated, and so can't be in a oneof");
  }

  private static void check(EnumDescriptor type, boolean proto3) {
    require(
        !proto3 || type.getValues().get(0).getNumber() == 0, type, "must begin with the value 0");
    checkRanges(type.toProto().getReservedRangeCount(), type);
    Map<Integer, String> names = new HashMap<>();
    Set<String> reservedNames = new HashSet<>(type.toProto().getReservedNameList());
    for (EnumValueDescriptor value : type.getValues()) {
      String other = names.put(value.getNumber(), value.getName());
      require(
          other == null || type.getOptions().getAllowAlias(),
          value,
          "has the same number as " + other + ". Change it, or set the option allow_alias.");
      require(!type.isReservedNumber(value.getNumber()), value, "has a reserved number");
      require(!reservedNames.contains(value.getName()), value, "has a reserved name");
    }
  }

  private static void checkRanges(int count, GenericDescriptor type) {
    require(
        count <= MAX_RESERVED_RANGES,
        type,
        "has more than " + MAX_RESERVED_RANGES + " reserved ranges");
  }

  private static void require(boolean condition, GenericDescriptor place, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(place.getFullName() + " " + problem);
    }
  }
}
