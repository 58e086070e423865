package io.gofka.schema;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Names all that one schema refers to, directly or not. Of two references with one name, the first
 * counts. But a JSON Schema's names are relative: if {@code types.json} is another version already,
 * the {@code types.json} of {@code b/part.json} is named {@code b/types.json}.
 */
public final class ReferenceNames {
  /** Two references of a JSON Schema that no {@code $ref} can tell apart. */
  public record Clash(String name, Reference first, Reference second) {}

  private final boolean areRelative;
  private final Map<String, Reference> owners = new HashMap<>();
  private final Map<String, Reference> given = new HashMap<>();
  private final Map<String, Reference> byPath = new HashMap<>();
  private final Set<Clash> clashes = new LinkedHashSet<>();

  public ReferenceNames(Schema root) {
    areRelative = root.type() == SchemaType.JSON;
    root.references().forEach(each -> owners.putIfAbsent(each.name(), each));
  }

  /**
   * Empty if the name was given before.
   *
   * @param referrer the {@link #path} of the schema that has the reference; empty for the root
   */
  public Optional<String> add(String referrer, Reference reference) {
    Reference owner = owners.computeIfAbsent(reference.name(), name -> reference);
    String name =
        areRelative && !owner.equals(reference) ? path(referrer, reference) : reference.name();
    Reference earlier = given.putIfAbsent(name, reference);
    if (areRelative) {
      String path = path(referrer, reference);
      noteClash(name, earlier, reference);
      noteClash(path, byPath.putIfAbsent(path, reference), reference);
    }
    return earlier == null ? Optional.of(name) : Optional.empty();
  }

  private void noteClash(String name, Reference earlier, Reference reference) {
    if (earlier != null && !earlier.equals(reference)) {
      clashes.add(new Clash(name, earlier, reference));
    }
  }

  public List<Clash> clashes() {
    return List.copyOf(clashes);
  }

  public int size() {
    return given.size();
  }

  /** The name of a reference, as seen from the root. */
  public static String path(String referrer, Reference reference) {
    try {
      return new URI(referrer).resolve(new URI(reference.name())).toString();
    } catch (URISyntaxException noPath) {
      return reference.name();
    }
  }
}
