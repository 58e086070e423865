package io.gofka.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.ParsedSchema.Sides;
import io.gofka.schema.language.SchemaLimits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows that a reader's schema allows every value of a writer's, or says where it can't. The writer
 * is a set of rules that all hold. The package's description lists the rules, and where they are as
 * lenient as those of other registries.
 */
final class JsonCompatibility {
  private static final List<String> TYPES =
      List.of("object", "array", "string", "number", "integer", "boolean", "null");

  /** Each pair is remembered, so this bounds the memory too. */
  private static final int STEPS_PER_PAIR = 400;

  private record Reason(String path, String text) {
    Reason in(String part) {
      return new Reason(part + (path.isEmpty() || path.startsWith("[") ? "" : ".") + path, text);
    }
  }

  private record Pair(Rules reader, Set<Rules> writer, List<String> types) {}

  /** A pair that is being compared counts as compatible, which ends recursion. */
  private final Map<Pair, List<Reason>> results = new HashMap<>();

  /** The compatible pairs in their order. They are forgotten when one that they rest on fails. */
  private final List<Pair> assumed = new ArrayList<>();

  private final Sameness sameness = new Sameness();

  private final Sides sides;
  private final String inReader;
  private final String inWriter;

  private JsonCompatibility(Sides sides) {
    this.sides = sides;
    inReader = " in " + sides.reader();
    inWriter = " in " + sides.writer();
  }

  static List<String> reasons(Rules reader, Rules writer, Sides sides) {
    return new JsonCompatibility(sides)
        .compare(reader, List.of(writer)).stream()
            .map(reason -> JsonText.place(reason.path()) + " " + reason.text() + ".")
            .toList();
  }

  private List<Reason> compare(Rules reader, Collection<Rules> writer) {
    return compare(reader, and(Set.of(), writer), TYPES);
  }

  private static Set<Rules> and(Set<Rules> writer, Collection<Rules> more) {
    Set<Rules> all = new LinkedHashSet<>(writer);
    more.forEach(rules -> rules.addTo(all));
    return all;
  }

  private List<Reason> compare(Rules reader, Set<Rules> writer, List<String> types) {
    Effort.current().spend(STEPS_PER_PAIR + 40L * writer.size());
    Pair pair = new Pair(reader, writer, types);
    List<Reason> known = results.putIfAbsent(pair, List.of());
    if (known != null) {
      return known;
    }
    int before = assumed.size();
    List<Reason> reasons =
        judge(reader, writer, types).stream().distinct().limit(SchemaLimits.MAX_REASONS).toList();
    if (reasons.isEmpty()) {
      assumed.add(pair);
    } else {
      List<Pair> doubtful = assumed.subList(before, assumed.size());
      doubtful.forEach(results::remove);
      doubtful.clear();
      results.put(pair, reasons);
    }
    return reasons;
  }

  private List<Reason> judge(Rules reader, Set<Rules> writer, List<String> types) {
    List<Reason> reasons = new ArrayList<>();
    if (any(writer, Rules::allowsNothing) || any(writer, rules -> sameness.holds(reader, rules))) {
      return reasons;
    }
    if (reader.allowsNothing()) {
      return List.of(new Reason("", "is allowed" + inWriter + ", but not" + inReader));
    }
    for (Rules rules : writer) {
      if (rules.values() != null) {
        return rules.values().stream()
            .filter(
                value ->
                    !reader.accepts(value) && writer.stream().allMatch(all -> all.accepts(value)))
            .map(
                value ->
                    new Reason(
                        "", "can be " + JsonText.quoted(value) + inWriter + ", but not" + inReader))
            .limit(SchemaLimits.MAX_REASONS)
            .toList();
      }
    }
    for (Rules choice : writer) {
      if (choice.isChoice()) {
        Set<Rules> rest = new LinkedHashSet<>(writer);
        rest.remove(choice);
        choice
            .each(choice.node)
            .forEach(branch -> reasons.addAll(compare(reader, and(rest, List.of(branch)), types)));
        return reasons;
      }
    }
    List<String> written =
        types.stream()
            .filter(type -> writer.stream().allMatch(rules -> rules.allowsType(type)))
            .toList();
    List<String> lost = written.stream().filter(type -> !allowsType(reader, type)).toList();
    if (!lost.isEmpty()) {
      String kinds =
          written.size() == TYPES.size()
              ? "any type"
              : "the type " + String.join(" or ", lost).replace("number or integer", "number");
      reasons.add(new Reason("", "can have " + kinds + inWriter + ", but not" + inReader));
    }
    written.stream()
        .filter(type -> !lost.contains(type))
        .forEach(type -> ofType(reader, writer, type, reasons));
    return reasons;
  }

  private static boolean allowsType(Rules reader, String type) {
    Effort.current().spend(20);
    return reader.isChoice()
        ? any(reader.each(reader.node), branch -> allowsType(branch, type))
        : !reader.allowsNothing()
            && reader.allowsType(type)
            && reader.parts().stream().allMatch(part -> allowsType(part, type));
  }

  private void ofType(Rules reader, Set<Rules> writer, String type, List<Reason> reasons) {
    if (any(writer, rules -> sameness.holds(reader, rules))) {
      return;
    }
    if (reader.isChoice()) {
      choice(reader, writer, type, reasons);
      return;
    }
    reader.parts().forEach(part -> ofType(part, writer, type, reasons));
    if (reader.values() != null && !listsAll(reader.values(), type)) {
      reasons.add(
          new Reason("", "is limited to a list of values" + inReader + ", but not" + inWriter));
    }
    List<String> unproven = new ArrayList<>(Limits.unproven(reader, writer, type));
    if (type.equals("object")) {
      properties(reader, writer, reasons);
      required(reader, writer, reasons);
      dependencies(reader, writer, unproven);
    } else if (type.equals("array")) {
      items(reader, writer, reasons, unproven);
    }
    if (reader.has("not")
        && allowsType(reader.sub("not"), type)
        && !any(
            writer,
            rules ->
                rules.has("not")
                    && compare(rules.sub("not"), List.of(reader.sub("not"))).isEmpty())) {
      unproven.add("not");
    }
    if (reader.has("if")) {
      for (String branch : List.of("then", "else")) {
        List<Rules> alike =
            writer.stream()
                .filter(
                    rules -> rules.has("if") && sameness.holds(reader.sub("if"), rules.sub("if")))
                .map(rules -> rules.at(rules.node.path(branch)))
                .toList();
        if (!compare(reader.at(reader.node.path(branch)), and(writer, alike), List.of(type))
            .isEmpty()) {
          unproven.add(branch);
        }
      }
    }
    Stream.of("$dynamicRef", "$recursiveRef").filter(reader::has).forEach(unproven::add);
    for (String keyword : unproven) {
      JsonNode value = reader.node.path(keyword);
      reasons.add(
          new Reason(
              "",
              "has "
                  + (value.isValueNode()
                      ? keyword + " " + JsonText.quoted(value)
                      : "a rule \"" + keyword + "\"")
                  + inReader
                  + ", which "
                  + sides.writer()
                  + " doesn't guarantee"));
    }
  }

  private static boolean listsAll(List<JsonNode> values, String type) {
    return type.equals("null")
        ? any(values, JsonNode::isNull)
        : type.equals("boolean")
            && values.stream().filter(JsonNode::isBoolean).distinct().count() == 2;
  }

  private void choice(Rules reader, Set<Rules> writer, String type, List<Reason> reasons) {
    List<Rules> branches = reader.each(reader.node);
    if (any(branches, branch -> any(writer, rules -> sameness.holds(branch, rules)))) {
      return;
    }
    List<List<Reason>> failures = new ArrayList<>();
    for (Rules branch : branches) {
      if (allowsType(branch, type)) {
        List<Reason> found = compare(branch, writer, List.of(type));
        if (found.isEmpty()) {
          return;
        }
        failures.add(found);
      }
    }
    if (failures.size() != 1) {
      reasons.add(new Reason("", "has an alternative" + inWriter + " that fits none" + inReader));
    }
    failures.stream().min(Comparator.comparingInt(List::size)).ifPresent(reasons::addAll);
  }

  private static List<Rules> property(Set<Rules> writer, String name) {
    return writer.stream()
        .flatMap(
            rules ->
                rules
                    .property(name, rules.has("unevaluatedProperties") && !rules.isConditional())
                    .stream())
        .toList();
  }

  private void properties(Rules reader, Set<Rules> writer, List<Reason> reasons) {
    Set<String> names = new LinkedHashSet<>();
    Stream.concat(Stream.of(reader), writer.stream())
        .forEach(rules -> rules.get("properties").fieldNames().forEachRemaining(names::add));
    for (String name : names) {
      for (Rules asked : reader.property(name, true)) {
        List<Rules> written = property(writer, name);
        List<Reason> found = compare(asked, written);
        if (!found.isEmpty()
            && written.stream()
                .allMatch(rules -> rules.node.asBoolean() || rules.node.toString().equals("{}"))
            && !any(writer, rules -> rules.get("properties").has(name))) {
          found =
              List.of(
                  new Reason(
                      "",
                      "is declared only"
                          + inReader
                          + ", and can be anything"
                          + inWriter
                          + ", which lacks \"additionalProperties\": false"));
        }
        found.forEach(reason -> reasons.add(reason.in(name)));
      }
    }
    JsonNode patterns = reader.get("patternProperties");
    for (Map.Entry<String, JsonNode> pattern : patterns.properties()) {
      List<Rules> alike =
          writer.stream()
              .filter(rules -> rules.get("patternProperties").has(pattern.getKey()))
              .map(rules -> rules.at(rules.get("patternProperties").get(pattern.getKey())))
              .toList();
      Rules asked = reader.at(pattern.getValue());
      if (!(alike.isEmpty()
          ? coversOthers(asked, writer, any -> true)
          : compare(asked, alike).isEmpty())) {
        reasons.add(
            new Reason(
                "",
                "is stricter about properties that match "
                    + pattern.getKey()
                    + inReader
                    + " than"
                    + inWriter));
      }
    }
    Rules others =
        reader.sub(
            reader.has("additionalProperties") ? "additionalProperties" : "unevaluatedProperties");
    if (!coversOthers(others, writer, pattern -> !patterns.has(pattern))) {
      reasons.add(
          new Reason(
              "", "is stricter about additional properties" + inReader + " than" + inWriter));
    }
  }

  /** Whether it allows the writer's properties without a declared name. */
  private boolean coversOthers(Rules asked, Set<Rules> writer, Predicate<String> ofPattern) {
    return compare(asked, List.of()).isEmpty()
        || any(
            writer,
            rules ->
                others(rules, ofPattern)
                    .allMatch(other -> compare(asked, List.of(other)).isEmpty()));
  }

  private static Stream<Rules> others(Rules writer, Predicate<String> ofPattern) {
    boolean unevaluated =
        !writer.has("additionalProperties")
            && writer.has("unevaluatedProperties")
            && !writer.isConditional();
    return (unevaluated ? writer.withParts() : Set.of(writer))
        .stream()
            .flatMap(
                part ->
                    Stream.concat(
                        part.get("patternProperties")
                            .propertyStream()
                            .filter(pattern -> ofPattern.test(pattern.getKey()))
                            .map(pattern -> part.at(pattern.getValue())),
                        unevaluated
                            ? Stream.of("additionalProperties", "unevaluatedProperties")
                                .filter(part::has)
                                .map(part::sub)
                            : Stream.of(part.sub("additionalProperties"))));
  }

  private static Set<String> required(Set<Rules> writer) {
    return writer.stream()
        .flatMap(rules -> Rules.texts(rules.get("required")).stream())
        .collect(Collectors.toCollection(HashSet::new));
  }

  private void required(Rules reader, Set<Rules> writer, List<Reason> reasons) {
    Set<String> always = required(writer);
    for (String name : Rules.texts(reader.get("required"))) {
      Effort.current().spend(20);
      if (!always.contains(name)
          && !any(
              reader.at(reader.get("properties").path(name)).withParts(),
              rules -> rules.node.has("default"))) {
        reasons.add(
            new Reason(
                name,
                "is required without a default" + inReader + ", but can be missing" + inWriter));
      }
    }
  }

  private void dependencies(Rules reader, Set<Rules> writer, List<String> unproven) {
    List<String> keywords = List.of("dependencies", "dependentRequired", "dependentSchemas");
    for (String keyword : keywords) {
      for (Map.Entry<String, JsonNode> asked : reader.get(keyword).properties()) {
        Set<String> present = required(writer);
        Effort.current().spend(20L * present.size());
        List<Rules> schemas = new ArrayList<>();
        for (Rules rules : writer) {
          for (String any : keywords) {
            JsonNode given = rules.get(any).path(asked.getKey());
            if (given.isArray()) {
              present.addAll(Rules.texts(given));
            } else {
              schemas.add(rules.at(given));
            }
          }
        }
        boolean holds =
            asked.getValue().isArray()
                ? present.containsAll(Rules.texts(asked.getValue()))
                : compare(reader.at(asked.getValue()), and(writer, schemas), List.of("object"))
                    .isEmpty();
        if (!holds && !any(and(Set.of(), property(writer, asked.getKey())), Rules::allowsNothing)) {
          unproven.add(keyword);
        }
      }
    }
    if (reader.has("propertyNames")
        && !compare(
                reader.sub("propertyNames"),
                and(Set.of(), subs(writer, "propertyNames")),
                List.of("string"))
            .isEmpty()) {
      unproven.add("propertyNames");
    }
  }

  private void items(Rules reader, Set<Rules> writer, List<Reason> reasons, List<String> unproven) {
    int listed =
        Stream.concat(Stream.of(reader), writer.stream())
            .mapToInt(rules -> rules.tuple().size())
            .max()
            .orElseThrow();
    int most =
        writer.stream()
            .mapToInt(
                rules ->
                    rules.get("maxItems").canConvertToInt()
                        ? rules.get("maxItems").asInt()
                        : Integer.MAX_VALUE)
            .min()
            .orElse(Integer.MAX_VALUE);
    for (int i = 0; i <= listed && i < most; i++) {
      int index = i;
      List<Rules> written =
          writer.stream()
              .map(
                  rules ->
                      rules.item(
                          index,
                          rules.parts().isEmpty()
                              && !rules.isConditional()
                              && !rules.has("contains")))
              .toList();
      compare(reader.item(index, true), written)
          .forEach(reason -> reasons.add(reason.in(index < listed ? "[" + index + "]" : "[]")));
    }
    if (reader.has("contains")
        && !any(writer, rules -> rules.has("contains") && contains(reader, rules))) {
      unproven.add("contains");
    }
  }

  private boolean contains(Rules reader, Rules writer) {
    return compare(reader.sub("contains"), List.of(writer.sub("contains"))).isEmpty()
        && reader.get("minContains").asLong(1) <= writer.get("minContains").asLong(1)
        && (!reader.has("maxContains")
            || (reader.get("maxContains").asLong()
                    >= writer.get("maxContains").asLong(Long.MAX_VALUE)
                && compare(writer.sub("contains"), List.of(reader.sub("contains"))).isEmpty()));
  }

  private static List<Rules> subs(Set<Rules> writer, String keyword) {
    return writer.stream().map(rules -> rules.sub(keyword)).toList();
  }

  private static <T> boolean any(Collection<T> all, Predicate<T> test) {
    return all.stream().anyMatch(test);
  }
}
