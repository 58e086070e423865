package io.gofka.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.util.Base64;

/** A file with two messages behind a map, in the forms in which Confluent's clients send it. */
public final class OrderFile {
  /** In the layout that release 0.2.0 stored for every form. */
  public static final String WITH_MAP =
      """
      syntax = "proto3";
      package shop;

      message Order {
        map<string, string> tags = 1;
        message Paid {
          string receipt = 1;
        }
        message Cancelled {
          string reason = 1;
        }
      }
      """;

  public static final String FROM_JAVA =
      WITH_MAP.replace(
          "map<string, string> tags = 1;",
          """
          repeated .shop.Order.TagsEntry tags = 1;

            message TagsEntry {
              option map_entry = true;

              string key = 1;
              string value = 2;
            }""");

  private OrderFile() {}

  public static FileDescriptor descriptor() {
    return ProtobufSchemaTest.parse(WITH_MAP).file();
  }

  /** As the REST API passes it on. */
  public static String fromNodeJs() {
    return NodeJsDescriptor.marked(fromBuf());
  }

  /** A descriptor in which every field has its JSON name. */
  public static String fromBuf() {
    return ProtobufSchemaTest.parse(WITH_MAP).serialized();
  }

  /** A descriptor as protoc embeds it in generated code. */
  public static String fromPython() {
    var file = descriptor().toProto().toBuilder();
    file.getMessageTypeBuilderList().forEach(OrderFile::clearJsonNames);
    return Base64.getEncoder().encodeToString(file.build().toByteArray());
  }

  private static void clearJsonNames(DescriptorProto.Builder message) {
    message.getFieldBuilderList().forEach(FieldDescriptorProto.Builder::clearJsonName);
    message.getNestedTypeBuilderList().forEach(OrderFile::clearJsonNames);
  }
}
