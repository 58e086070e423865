package io.gofka.schema.protobuf;

import com.google.protobuf.Any;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.FloatValue;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UInt64Value;
import com.google.protobuf.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Draws a file in proto2 or proto3, and builds it with protobuf-java alone. */
final class RandomFile {
  private static final List<Descriptor> WELL_KNOWN =
      List.of(
          Any.getDescriptor(),
          BytesValue.getDescriptor(),
          Duration.getDescriptor(),
          FieldMask.getDescriptor(),
          FloatValue.getDescriptor(),
          ListValue.getDescriptor(),
          Struct.getDescriptor(),
          Timestamp.getDescriptor(),
          UInt64Value.getDescriptor(),
          Value.getDescriptor());
  private static final List<FieldDescriptorProto.Type> SCALARS =
      Stream.of(FieldDescriptorProto.Type.values())
          .filter(type -> !type.name().matches(".*(GROUP|MESSAGE|ENUM)"))
          .toList();
  private static final List<FieldDescriptorProto.Type> KEYS =
      SCALARS.stream().filter(type -> !type.name().matches(".*(FLOAT|DOUBLE|BYTES)")).toList();

  private final Random random;
  private final boolean proto3;
  private final List<String> messages = new ArrayList<>();

  RandomFile(Random random) {
    this.random = random;
    proto3 = random.nextInt(3) > 0;
  }

  FileDescriptor draw() throws DescriptorValidationException {
    var file = FileDescriptorProto.newBuilder().setName("random.proto").setPackage("p.q");
    file.setSyntax(proto3 ? "proto3" : "proto2");
    var imports = WELL_KNOWN.stream().map(Descriptor::getFile).distinct().toList();
    imports.forEach(imported -> file.addDependency(imported.getName()));
    var color = file.addEnumTypeBuilder().setName("Color");
    List.of(0, 1, -7)
        .forEach(
            number -> color.addValueBuilder().setName("C" + number * number).setNumber(number));
    for (int i = random.nextInt(3); i >= 0; i--) {
      message(file.addMessageTypeBuilder().setName("M" + i), ".p.q", 0);
    }
    return FileDescriptor.buildFrom(file.build(), imports.toArray(FileDescriptor[]::new));
  }

  /** Nested messages take the names of outer messages, and so hide them. */
  private void message(DescriptorProto.Builder message, String scope, int depth) {
    String name = scope + "." + message.getName();
    messages.add(name);
    for (int i = random.nextInt(8); i > 0; i--) {
      if (depth < 2 && random.nextInt(4) == 0) {
        message(message.addNestedTypeBuilder().setName("M" + i), name, depth + 1);
      }
      var field = field(message, "f_x" + i, i + 100 * random.nextInt(50));
      switch (random.nextInt(7)) {
        case 0 -> {
          var entry = message.addNestedTypeBuilder().setName("FX" + i + "Entry");
          entry.getOptionsBuilder().setMapEntry(true);
          field(entry, "key", 1).setType(any(KEYS));
          withType(field(entry, "value", 2));
          field
              .setLabel(Label.LABEL_REPEATED)
              .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
              .setTypeName(name + "." + entry.getName());
        }
        case 1 -> withType(field).setLabel(Label.LABEL_REPEATED);
        case 2 ->
            field
                .setType(FieldDescriptorProto.Type.TYPE_SINT64)
                .setLabel(Label.LABEL_REPEATED)
                .getOptionsBuilder()
                .setPacked(!proto3);
        case 3 -> {
          withType(field).setOneofIndex(message.getOneofDeclCount());
          withType(field(message, "other" + i, i + 10)).setOneofIndex(message.getOneofDeclCount());
          message.addOneofDeclBuilder().setName("choice" + i);
        }
        default -> withType(field);
      }
    }
    if (random.nextBoolean()) {
      addFieldOfSyntax(message, name);
    }
  }

  private void addFieldOfSyntax(DescriptorProto.Builder message, String name) {
    var field = field(message, "last", 20);
    if (proto3) {
      withType(field).setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
      message.addOneofDeclBuilder().setName("_last");
    } else {
      field.setType(FieldDescriptorProto.Type.TYPE_GROUP).setTypeName(name + ".Last");
      field(message.addNestedTypeBuilder().setName("Last"), "needed", 1)
          .setType(any(SCALARS))
          .setLabel(Label.LABEL_REQUIRED);
    }
  }

  private static FieldDescriptorProto.Builder field(
      DescriptorProto.Builder message, String name, int number) {
    return message.addFieldBuilder().setName(name).setNumber(number).setLabel(Label.LABEL_OPTIONAL);
  }

  private FieldDescriptorProto.Builder withType(FieldDescriptorProto.Builder field) {
    return switch (random.nextInt(8)) {
      case 0 -> field.setType(FieldDescriptorProto.Type.TYPE_ENUM).setTypeName(".p.q.Color");
      case 1 -> field.setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(any(messages));
      case 2, 3 ->
          field
              .setType(FieldDescriptorProto.Type.TYPE_MESSAGE)
              .setTypeName("." + any(WELL_KNOWN).getFullName());
      default -> field.setType(any(SCALARS));
    };
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
