package io.gofka.dashboard.web;

import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Meaning;
import io.gofka.dashboard.cluster.RecordJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fields of an answer of the HTTP API, from the record that its {@link Call} names, or else
 * from the resource {@code answers.txt}.
 *
 * <p>Each paragraph there begins with a line of operation ids. Its other lines are {@code NAME,NAME
 * TYPE MEANING} with a type of JSON Schema, or {@code = SUMMARY}. An operation has the fields of
 * all paragraphs that name it.
 */
record AnswerDescription(Optional<String> summary, List<Property> properties) {
  private static final String SUMMARY = "= ";
  private static final Map<String, List<String>> LINES_BY_OPERATION = read();

  record Property(String name, String type, String meaning) {}

  static Optional<AnswerDescription> of(Call call) {
    return call.answerType().map(AnswerDescription::of).or(() -> of(call.name()));
  }

  private static AnswerDescription of(Class<? extends Record> answer) {
    return new AnswerDescription(
        Optional.empty(),
        Stream.of(answer.getRecordComponents())
            .map(
                field ->
                    new Property(
                        field.getName(),
                        RecordJson.schemaType(field.getGenericType()),
                        field.getAnnotation(Meaning.class).value()))
            .toList());
  }

  static Optional<AnswerDescription> of(String operationId) {
    return Optional.ofNullable(LINES_BY_OPERATION.get(operationId)).map(AnswerDescription::parse);
  }

  private static AnswerDescription parse(List<String> lines) {
    Optional<String> summary = Optional.empty();
    List<Property> properties = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith(SUMMARY)) {
        summary = Optional.of(line.substring(SUMMARY.length()));
      } else {
        String[] parts = line.split(" ", 3);
        for (String name : parts[0].split(",", -1)) {
          properties.add(new Property(name, parts[1], parts[2]));
        }
      }
    }
    return new AnswerDescription(summary, List.copyOf(properties));
  }

  private static Map<String, List<String>> read() {
    Map<String, List<String>> byOperation = new HashMap<>();
    try (InputStream stream = AnswerDescription.class.getResourceAsStream("answers.txt")) {
      String text = new String(stream.readAllBytes(), StandardCharsets.UTF_8);
      for (String paragraph : text.split("\n\r?\n", -1)) {
        List<String> lines = paragraph.lines().toList();
        for (String id : lines.get(0).split(" ", -1)) {
          byOperation
              .computeIfAbsent(id, first -> new ArrayList<>())
              .addAll(lines.subList(1, lines.size()));
        }
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
    return byOperation;
  }
}
