package io.gofka.client.registry;

import io.gofka.schema.SchemaType;
import io.gofka.schema.language.Languages;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A codec's own schema.
 *
 * @param imports by their names, which are their subjects too; in the order of the text
 * @param alternative another spelling, which a codec that doesn't register looks up second
 */
public record SchemaText(
    SchemaType type, String text, Map<String, SchemaText> imports, Optional<String> alternative) {
  SchemaText(SchemaType type, String text, Map<String, SchemaText> imports) {
    this(type, text, imports, Optional.empty());
  }

  SchemaSource source() {
    Set<SchemaSource.Named> all = new LinkedHashSet<>();
    addImportsTo(all);
    return new SchemaSource(type, text, List.copyOf(all));
  }

  private void addImportsTo(Set<SchemaSource.Named> all) {
    imports.forEach(
        (name, imported) -> {
          var named = new SchemaSource.Named(name, imported.text);
          if (!all.contains(named)) {
            imported.addImportsTo(all);
            all.add(named);
          }
        });
  }

  /**
   * @throws IllegalArgumentException with the reasons
   */
  void requireToRead(ParsedSchema writer) {
    require(Languages.parse(source()).whyItCantRead(writer), "the codec's schema can't read it");
  }

  /**
   * @throws IllegalArgumentException with the reasons
   */
  void requireToBeReadBy(ParsedSchema latest) {
    require(
        latest.whyItCantRead(Languages.parse(source())),
        "the latest version can't read what the codec's schema writes");
  }

  private static void require(List<String> reasonsAgainst, String problem) {
    if (!reasonsAgainst.isEmpty()) {
      throw new IllegalArgumentException(problem + ": " + String.join(" ", reasonsAgainst));
    }
  }
}
