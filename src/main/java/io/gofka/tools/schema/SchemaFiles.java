package io.gofka.tools.schema;

import io.gofka.schema.RegistryException;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.schema.language.SchemaSource;
import io.gofka.schema.language.SchemaSource.Named;
import io.gofka.schema.protobuf.ProtobufSchema;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Parses a schema that is in no registry: a .proto or an .avsc, with the files that it uses. */
public final class SchemaFiles {
  private final List<Named> others;
  private final Function<String, Optional<String>> importPath;
  private final Map<String, Named> imported = new LinkedHashMap<>();
  private final Set<String> visited = new HashSet<>();

  private SchemaFiles(List<Named> others, Function<String, Optional<String>> importPath) {
    this.others = others;
    this.importPath = importPath;
  }

  /**
   * May compute for a while.
   *
   * @param files the schema, and then the files that it uses, in any order
   * @param importPath finds the text of a Protobuf import that isn't among the files
   * @throws IllegalArgumentException that names the file and the mistake
   */
  public static ParsedSchema parse(
      List<Named> files, Function<String, Optional<String>> importPath) {
    Named main = files.get(0);
    List<Named> others = files.subList(1, files.size());
    SchemaType type = new Draft(main.name(), main.text(), Optional.empty(), List.of()).language();
    List<Named> referenced =
        switch (type) {
          case PROTOBUF -> new SchemaFiles(others, importPath).allImportsOf(main);
          case AVRO -> others.size() > 1 ? List.of(joined(others)) : others;
          case JSON -> others;
        };
    try {
      return Languages.parse(new SchemaSource(type, main.text(), referenced));
    } catch (RegistryException invalid) {
      throw invalid(main, invalid);
    }
  }

  /** Only within one text, Avro finds a type that is defined after its use. */
  private static Named joined(List<Named> files) {
    return new Named(
        files.stream().map(Named::name).collect(Collectors.joining(" or ")),
        IntStream.range(0, files.size())
            .mapToObj(i -> "{\"name\":\"file" + i + "\",\"type\":" + files.get(i).text() + "\n}")
            .collect(
                Collectors.joining(
                    ",", "{\"type\":\"record\",\"name\":\"_Files\",\"fields\":[", "]}")));
  }

  private List<Named> allImportsOf(Named main) {
    addImports(main);
    return List.copyOf(imported.values());
  }

  private void addImports(Named file) {
    for (String name : importsOf(file)) {
      if (ProtobufSchema.isBuiltIn(name) || imported.containsKey(name)) {
        continue;
      }
      if (!visited.add(name)) {
        throw new IllegalArgumentException(name + " imports itself, through " + file.name() + ".");
      }
      if (visited.size() > SchemaLimits.MAX_REFERENCES) {
        throw new IllegalArgumentException(
            "A schema may import up to " + SchemaLimits.MAX_REFERENCES + " files.");
      }
      String text =
          find(name)
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "%s imports \"%s\", which is missing. Add that file."
                              .formatted(file.name(), name)));
      var found = new Named(name, text);
      addImports(found);
      imported.put(name, found);
    }
  }

  /** A browser tells only the last part of a file's path. */
  private Optional<String> find(String path) {
    return given(path)
        .or(() -> importPath.apply(path))
        .or(() -> given(path.substring(path.lastIndexOf('/') + 1)));
  }

  private Optional<String> given(String path) {
    return others.stream()
        .filter(file -> ("/" + file.name().replace('\\', '/')).endsWith("/" + path))
        .map(Named::text)
        .findFirst();
  }

  private static List<String> importsOf(Named file) {
    try {
      return ProtobufSchema.importsOf(file.text());
    } catch (IllegalArgumentException invalid) {
      throw invalid(file, invalid);
    }
  }

  private static IllegalArgumentException invalid(Named file, RuntimeException cause) {
    return new IllegalArgumentException(
        file.name() + " can't be used. " + cause.getMessage(), cause);
  }
}
