package io.gofka.protocol.codegen;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the interface of all schemas of the type {@code metadata}, which finds their readers. */
final class MetadataRecordGenerator {
  static final String NAME = "MetadataRecord";

  private final Map<Integer, String> namesByType = new TreeMap<>();

  MetadataRecordGenerator(List<MessageSpec> records) {
    for (MessageSpec record : records) {
      if (record.apiKey() < 0) {
        throw new SchemaException(record.name() + " is a metadata record without an API key");
      }
      if (namesByType.put(record.apiKey(), record.name()) != null) {
        throw new SchemaException("two metadata records with API key " + record.apiKey());
      }
    }
  }

  String generate() {
    CodeWriter out = new CodeWriter();
    out.line("package " + MessageGenerator.PACKAGE + ";").blank();
    out.line("import io.gofka.protocol.ApiMessage;");
    out.line("import io.gofka.protocol.MessageReader;");
    out.line("import java.util.Optional;").blank();
    out.line("/** A record of the metadata log. Generated from the schemas of this type. */");
    out.line("public sealed interface " + NAME + " extends ApiMessage");
    out.line("    permits " + String.join(", ", namesByType.values()) + " {");
    out.line("/** The reader of the record with this API key, if there is one. */");
    out.line("static Optional<MessageReader<" + NAME + ">> reader(short type) {");
    out.line("return switch (type) {");
    namesByType.forEach(
        (type, name) -> out.line("case " + type + " -> Optional.of(" + name + "::read);"));
    out.line("default -> Optional.empty();");
    out.line("};");
    out.line("}");
    out.line("}");
    return out.toString();
  }
}
