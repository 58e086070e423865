package io.gofka.broker.api;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * Messages of the protocol as YAML: the fields that differ from their defaults, with error codes by
 * their names. Messages with bytes in them can't be read.
 */
public final class MessageText {
  private static final ObjectMapper YAML =
      new ObjectMapper(new YAMLFactory())
          .setVisibility(PropertyAccessor.ALL, Visibility.NONE)
          .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
          .setAnnotationIntrospector(new WithoutDefaults())
          .registerModule(
              new SimpleModule()
                  .addSerializer(new PayloadSize())
                  .addSerializer(ByteBuf.class, ToStringSerializer.instance));

  private MessageText() {}

  private static final class WithoutDefaults extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated any) {
      return JsonInclude.Value.construct(JsonInclude.Include.NON_DEFAULT, null);
    }
  }

  private static final class PayloadSize extends StdSerializer<Payload> {
    private static final long serialVersionUID = 1L;

    PayloadSize() {
      super(Payload.class);
    }

    @Override
    public void serialize(Payload payload, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      out.writeNumber(payload.size());
    }

    @Override
    public boolean isEmpty(SerializerProvider provider, Payload payload) {
      return payload.size() == 0;
    }
  }

  public static JsonNode tree(InputStream yaml) throws IOException {
    return YAML.readTree(yaml);
  }

  public static JsonNode tree(String yaml) throws IOException {
    return YAML.readTree(yaml);
  }

  /** The request of an API; fields that the text doesn't name have their defaults. */
  public static ApiMessage request(ApiKey key, JsonNode text) throws Exception {
    Class<?> type = Class.forName("io.gofka.protocol.message." + key.apiName() + "Request");
    return (ApiMessage) YAML.treeToValue(text, type);
  }

  /**
   * @param without fields to leave out, however deep they stand
   */
  public static String write(ApiMessage message, List<String> without) {
    JsonNode text = YAML.valueToTree(message);
    for (String field : without) {
      text.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
    }
    text.findParents("errorCode").forEach(parent -> nameError((ObjectNode) parent));
    return text.toPrettyString();
  }

  private static void nameError(ObjectNode parent) {
    parent.put("errorCode", ErrorCode.of((short) parent.get("errorCode").intValue()).name());
  }
}
