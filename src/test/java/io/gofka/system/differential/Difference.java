package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A field or a list's element in which the two answers differ.
 *
 * @param exchange with Kafka
 * @param path field names without indexes, such as {@code topics.partitions.errorCode}
 * @param kafka a missing node if only Gofka has the element, and the other way round
 * @param parent the same for the enclosing structure; null for the whole answer
 */
record Difference(
    Exchange exchange, String path, JsonNode kafka, JsonNode gofka, Difference parent) {
  boolean at(ApiKeys api, String fieldPath) {
    return exchange.api() == api && path.equals(fieldPath);
  }

  /** Whether this is an error code of the API, at any depth, with these two values. */
  boolean isError(ApiKeys api, Errors ofKafka, Errors ofGofka) {
    return exchange.api() == api
        && kafka.asText().equals(ofKafka.name())
        && gofka.asText().equals(ofGofka.name());
  }

  boolean isExpected(String quote) {
    return exchange.expected().contains(quote);
  }

  boolean isOf(ApiKeys... apis) {
    return List.of(apis).contains(exchange.api());
  }

  /** Whether Kafka's answer has this error code anywhere. */
  boolean kafkaHas(Errors error) {
    return exchange.answer().findValuesAsText("errorCode").contains(error.name());
  }

  boolean gofkaHas(Errors error) {
    return parent == null
        ? gofka.findValuesAsText("errorCode").contains(error.name())
        : parent.gofkaHas(error);
  }

  /** Whether Gofka refuses the request or a part of it. */
  boolean gofkaHasError() {
    return Stream.of(Errors.values()).anyMatch(error -> error != Errors.NONE && gofkaHas(error));
  }

  /** Gofka's error message next to this field. */
  String gofkaMessage() {
    return parent == null ? "" : parent.gofka.path("errorMessage").asText();
  }

  /** Whether Gofka's answer has an error message with these words anywhere. */
  boolean gofkaSays(String words) {
    return parent == null
        ? Stream.of("errorMessage", "acknowledgeErrorMessage")
            .flatMap(field -> gofka.findValuesAsText(field).stream())
            .anyMatch(it -> it.contains(words))
        : parent.gofkaSays(words);
  }

  JsonNode request() {
    return exchange.request();
  }

  /** Returns the field's text in the innermost structure that has the field, or else "". */
  String nearest(String field) {
    JsonNode value = kafka.has(field) ? kafka.get(field) : gofka.path(field);
    return value.isMissingNode() && parent != null ? parent.nearest(field) : value.asText();
  }

  /** Is equal for differences that probably have the same cause. */
  String kind() {
    return "%s %s: %s / %s".formatted(exchange.api().name, path, kindOf(kafka), kindOf(gofka))
        + (path.endsWith("rrorCode") ? "" : " with " + nearest("errorCode"))
        + (path.contains(".configs") ? " for " + nearest("name") : "");
  }

  private static String kindOf(JsonNode value) {
    return value.asText().matches("[A-Z_]+|-1|true|false")
        ? value.asText()
        : value.getNodeType().name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String toString() {
    Difference shown = parent == null || kafka.isObject() || gofka.isObject() ? this : parent;
    return "%s\n  %s\n  Kafka: %s\n  Gofka: %s"
        .formatted(
            kind(),
            exchange.describeRequest(),
            Exchange.brief(shown.kafka),
            Exchange.brief(shown.gofka));
  }
}
