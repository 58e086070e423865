package io.gofka.client.registry;

import io.gofka.client.Codec;
import io.gofka.schema.Envelope;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.ParsedSchema;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** JSON of one class, with one schema. */
public final class JsonFormat<T> implements Format<String, T> {
  private final Codec<T> json;
  private final String schema;
  private final String name;

  public JsonFormat(Class<T> type, Codec<T> json, String schema) {
    this.json = json;
    this.schema = Objects.requireNonNull(schema, "schema");
    try {
      this.name =
          Json.decodeValue(schema) instanceof JsonObject object
                  && object.getValue("title") instanceof String title
              ? title
              : type.getName();
    } catch (DecodeException noJson) {
      throw new IllegalArgumentException("the schema is no JSON: " + noJson.getMessage(), noJson);
    }
  }

  @Override
  public SchemaType type() {
    return SchemaType.JSON;
  }

  @Override
  public String schemaOf(T value) {
    return schema;
  }

  @Override
  public String name(String own) {
    return name;
  }

  @Override
  public SchemaText text(String own) {
    return new SchemaText(type(), own, Map.of());
  }

  @Override
  public byte[] payload(T value) {
    return json.encode(value);
  }

  @Override
  public UnaryOperator<byte[]> writer(String own, ParsedSchema registered, boolean isOwn) {
    return payload -> registered.fromJson(payload, Optional.empty());
  }

  @Override
  public Function<Envelope, T> reader(ParsedSchema writer) {
    return data ->
        json.decode(Arrays.copyOfRange(data.bytes(), data.payloadOffset(), data.bytes().length));
  }
}
