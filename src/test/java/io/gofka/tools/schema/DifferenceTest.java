package io.gofka.tools.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.schema.Reference;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DifferenceTest {
  private static Schema avro(String text, Reference... references) {
    return Schema.of(SchemaType.AVRO, text.replace('\'', '"'), List.of(references));
  }

  private static Schema lines(List<String> lines) {
    return Schema.of(SchemaType.PROTOBUF, String.join("\n", lines), List.of());
  }

  private static List<String> marked(String mark, List<String> difference) {
    return difference.stream()
        .filter(it -> it.startsWith(mark))
        .map(it -> it.substring(2))
        .toList();
  }

  @Test
  void newLastFieldIsOneLineWithItsNumbersAndTextsAsWritten() {
    String start = "{'type':'record','name':'O','fields':[{'name':'a','type':'int'}";
    assertEquals(
        """
        …
            "name": "O",
            "fields": [
              {"name": "a", "type": "int"},
        +     {"name": "b", "doc": "ń\\n\\"", "default": 1.10}
            ]
          }""",
        String.join(
            "\n",
            Difference.of(
                avro(start + "]}"),
                avro(start + ",{'name':'b','doc':'ń\\n\\'','default':1.10}]}"))));
  }

  @Test
  void layoutIsNoDifferenceButAReferenceIs() {
    assertEquals(List.of(), Difference.of(avro("[ 'null',\n'A' ]"), avro("['null','A']")));
    assertEquals(
        List.of("  type: AVRO", "- reference: A=a:1", "+ reference: A=a:2", "  \"A\""),
        Difference.of(
            avro("'A'", new Reference("A", "a", 1)), avro("'A'", new Reference("A", "a", 2))));
  }

  @Test
  void exactlyTheRemovedAndAddedLinesAreMarked() {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      List<String> from = some(random);
      List<String> to = some(random);
      List<String> difference = Difference.of(lines(from), lines(to));
      assertEquals(from.stream().filter(it -> !to.contains(it)).toList(), marked("-", difference));
      assertEquals(to.stream().filter(it -> !from.contains(it)).toList(), marked("+", difference));
    }
  }

  private static List<String> some(Random random) {
    return IntStream.range(0, random.nextInt(12))
        .filter(i -> random.nextBoolean())
        .mapToObj(i -> "f" + i)
        .toList();
  }

  @Test
  void longTextsShowTheirFewChangesOrAreReplacedAsAWhole() {
    List<String> from = IntStream.range(0, 20_000).mapToObj(i -> "f" + i).toList();
    List<String> to = new ArrayList<>(from);
    to.set(0, "first");
    to.set(19_999, "last");
    assertEquals(List.of("first", "last"), marked("+", Difference.of(lines(from), lines(to))));

    to.replaceAll("other "::concat);
    assertEquals(20_001, marked("+", Difference.of(lines(from), lines(to))).size());
  }
}
