package io.gofka.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.InputFormat;
import com.networknt.schema.InvalidSchemaRefException;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.Specification;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.RefValidator;
import com.networknt.schema.path.PathType;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import com.networknt.schema.serialization.NodeReader;
import io.gofka.schema.language.JsonText;
import io.gofka.schema.language.SchemaSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * A schema with its references, compiled, and with every $ref resolved. It is the validator's only
 * source of documents: beside the references, it has the drafts' own schemas from the library.
 */
final class Documents extends SchemaLoader {
  /** What names without a scheme are relative to. */
  private static final String BASE = "reference://schema/";

  /** A base at which "../a.json" and "a.json" have different addresses. */
  private static final String IN_FOLDERS = BASE + "_/".repeat(8);

  /** The library reads digits in a pointer as an int, which loses these names. */
  private static final Pattern DIGITS_AS_NAME = Pattern.compile("/(?=(0\\d++|\\d{10,}+)(/|$))");

  private static final Pattern META_SCHEMA =
      Pattern.compile(
          "https?://json-schema\\.org/draft(-0[467]|/2019-09|/2020-12)/(schema|meta/[a-z-]+)#?");
  private static final List<String> TYPES =
      List.of("null", "boolean", "object", "array", "string", "integer", "number");

  /**
   * Most serializers don't check what is in a string. The library refuses an "id" after draft 4.
   */
  private static final List<String> IGNORED_KEYWORDS =
      List.of("format", "contentEncoding", "contentMediaType", "id", "notAllowed");

  private static final int STEPS_PER_KEYWORD = 200;
  private static final Map<SpecificationVersion, Dialect> DIALECTS = new ConcurrentHashMap<>();

  private static final SchemaRegistryConfig CONFIG =
      SchemaRegistryConfig.builder()
          .regularExpressionFactory(BoundedPattern::new)
          .preloadSchema(false)
          .pathType(PathType.JSON_PATH)
          .locale(Locale.ENGLISH)
          .build();

  private static final NodeReader READER =
      new NodeReader() {
        @Override
        public JsonNode readTree(String text, InputFormat format) {
          return JsonText.schema(text.getBytes(UTF_8));
        }

        @Override
        public JsonNode readTree(InputStream text, InputFormat format) throws IOException {
          return JsonText.schema(text.readAllBytes());
        }
      };

  final Schema root;

  private final List<SchemaSource.Named> referenced;
  private final Map<JsonNode, Schema> compiled =
      Collections.synchronizedMap(new IdentityHashMap<>());
  private final IdentityHashMap<JsonNode, JsonNode> targets = new IdentityHashMap<>();
  private Queue<RefValidator> unresolved = new ArrayDeque<>();

  /** The document of the $ref that is being resolved, as it is written there. */
  private String written = "";

  /**
   * @throws IllegalArgumentException when it is not valid
   */
  Documents(JsonNode tree, List<SchemaSource.Named> referenced) {
    super(List.of(), List.of());
    this.referenced = referenced;
    boolean goesUp = referenced.stream().anyMatch(other -> other.name().startsWith("../"));
    try {
      root =
          SchemaRegistry.builder()
              .defaultDialectId(
                  tree.path("$schema").asText(SpecificationVersion.DRAFT_7.getDialectId()))
              .dialectRegistry((id, registry) -> dialect(id))
              .schemaLoader(this)
              .nodeReader(READER)
              .schemaRegistryConfig(CONFIG)
              .build()
              .getSchema(SchemaLocation.of(goesUp ? IN_FOLDERS : BASE), tree);
      while (!unresolved.isEmpty()) {
        resolve(unresolved.remove());
      }
    } catch (SchemaException e) {
      throw new IllegalArgumentException(e.getMessage().replaceAll(BASE + "(_/)*", ""), e);
    }
    unresolved = null;
  }

  private void resolve(RefValidator ref) {
    JsonNode text = ref.getParentSchema().getSchemaNode().path("$ref");
    written = text.asText().split("#", 2)[0];
    String place = "The $ref " + text + " at " + ref.getSchemaLocation();
    Schema target;
    try {
      target = ref.getSchemaRef().getSchema();
    } catch (InvalidSchemaRefException e) {
      target = null;
    }
    if (target == null) {
      throw new SchemaException(place + " points to nothing.");
    }
    JsonNode from = ref.getParentSchema().getSchemaNode();
    Set<JsonNode> passed = Collections.newSetFromMap(new IdentityHashMap<>());
    targets.put(from, target.getSchemaNode());
    for (JsonNode at = from; at != null; at = targets.get(at)) {
      Effort.current().spend(10);
      if (!passed.add(at)) {
        throw new SchemaException(place + " leads back to itself.");
      }
    }
  }

  /** Null for a boolean, and for an object without keywords. */
  Schema compiled(JsonNode node) {
    return node.isObject() ? compiled.get(node) : null;
  }

  /** Of its $ref; null if it has none. */
  JsonNode target(JsonNode node) {
    return targets.get(node);
  }

  @Override
  public InputStreamSource getSchemaResource(AbsoluteIri iri) {
    String address = iri.toString();
    Optional<SchemaSource.Named> found = find(address);
    if (found.isPresent()) {
      Effort.current().spend(10L * found.get().text().length());
      return () -> new ByteArrayInputStream(found.get().text().getBytes(UTF_8));
    }
    InputStreamSource draft =
        META_SCHEMA.matcher(address).matches() ? super.getSchemaResource(iri) : null;
    if (draft == null) {
      throw new SchemaException(
          "It refers to "
              + address
              + ", which is not among its references. No file or URL is opened:"
              + " register that schema, and add a reference with this name.");
    }
    return draft;
  }

  /** An $id counts where no name fits, and among references with the same file name. */
  private Optional<SchemaSource.Named> find(String address) {
    Optional<SchemaSource.Named> byName =
        referenced.stream()
            .filter(other -> address.equals(other.name()) || address.endsWith("/" + tail(other)))
            .max(
                Comparator.comparingInt((SchemaSource.Named other) -> tail(other).length())
                    .thenComparing(other -> other.name().equals(written)));
    String file = address.substring(Math.max(0, address.lastIndexOf('/')));
    List<SchemaSource.Named> others =
        referenced.stream()
            .filter(other -> byName.isEmpty() || ("/" + other.name()).endsWith(file))
            .toList();
    return byName.isPresent() && others.size() < 2
        ? byName
        : Stream.concat(byName.stream(), others.stream())
            .filter(other -> address.equals(id(other)))
            .findFirst()
            .or(() -> byName);
  }

  private static String tail(SchemaSource.Named document) {
    return document.name().replaceFirst("^[./]*/", "");
  }

  private static String id(SchemaSource.Named document) {
    Effort.current().spend(document.text().length());
    JsonNode tree = JsonText.schema(document.text().getBytes(UTF_8));
    return tree.path(tree.has("$id") ? "$id" : "id").asText().replaceFirst("#$", "");
  }

  /** Other registries also take an unknown $schema for draft 7. */
  private static Dialect dialect(String id) {
    return DIALECTS.computeIfAbsent(
        SpecificationVersion.fromDialectId(id).orElse(SpecificationVersion.DRAFT_7),
        version -> {
          Dialect draft = Specification.getDialect(version);
          return Dialect.builder(draft)
              .vocabularies(Map::clear)
              .keywords(
                  keywords -> {
                    keywords.clear();
                    draft
                        .getKeywords()
                        .forEach((name, keyword) -> keywords.put(name, new Observed(keyword)));
                    keywords.keySet().removeAll(IGNORED_KEYWORDS);
                  })
              .unknownKeywordFactory((name, context) -> null)
              .build();
        });
  }

  /** Checks the form of a keyword while it is compiled, and notes its schema. */
  private record Observed(Keyword keyword) implements Keyword {
    @Override
    public String getValue() {
      return keyword.getValue();
    }

    @Override
    public KeywordValidator newValidator(
        SchemaLocation at, JsonNode value, Schema schema, SchemaContext context) {
      Effort.current().spend(STEPS_PER_KEYWORD);
      String expected = expected(getValue(), value);
      if (expected != null) {
        throw new SchemaException(
            at + " must be " + expected + ", but is " + JsonText.quoted(value) + ".");
      }
      Documents documents = (Documents) context.getSchemaRegistry().getSchemaLoader();
      documents.compiled.putIfAbsent(schema.getSchemaNode(), schema);
      try {
        KeywordValidator validator =
            keyword.newValidator(
                at, ByValue.argument(getValue(), respelled(value)), schema, context);
        if (validator instanceof RefValidator ref && documents.unresolved != null) {
          documents.unresolved.add(ref);
        }
        return ByValue.around(validator, getValue(), value);
      } catch (PatternSyntaxException e) {
        throw new SchemaException(at + " has an invalid pattern: " + e.getDescription() + ".");
      } catch (SchemaException e) {
        throw e;
      } catch (Exception e) {
        throw new SchemaException(at + " is not valid: " + e.getMessage());
      }
    }

    /** The library finds nothing at "other.json#". */
    private JsonNode respelled(JsonNode value) {
      if (!getValue().equals("$ref")) {
        return value;
      }
      String[] parts = value.asText().replaceFirst("(?<=.)#$", "").split("#", 2);
      if (parts.length == 2) {
        parts[1] = DIGITS_AS_NAME.matcher(parts[1]).replaceAll("/%3"); // The digit 7 is %37.
      }
      return TextNode.valueOf(String.join("#", parts));
    }
  }

  /**
   * Null if the value has the right form. A draft's own schema also refuses what is harmless, such
   * as a name that is required twice, and other registries hold such schemas.
   */
  private static String expected(String keyword, JsonNode value) {
    return switch (keyword) {
      case "type" ->
          (value.isArray() ? Rules.texts(value) : List.of(value.asText()))
                  .stream().allMatch(TYPES::contains)
              ? null
              : "one or more of " + String.join(", ", TYPES);
      case "required", "enum", "allOf", "anyOf", "oneOf", "prefixItems" ->
          value.isArray() ? null : "an array";
      case "properties",
          "patternProperties",
          "dependencies",
          "dependentRequired",
          "dependentSchemas" ->
          value.isObject() ? null : "an object";
      case "additionalProperties", "additionalItems" ->
          value.isObject() || value.isBoolean() ? null : "a schema";
      case "pattern", "$ref" -> value.isTextual() ? null : "a string";
      case "multipleOf" -> value.decimalValue().signum() > 0 ? null : "a number above 0";
      case "minimum",
          "maximum",
          "minLength",
          "maxLength",
          "minItems",
          "maxItems",
          "minProperties",
          "maxProperties" ->
          value.isNumber() ? null : "a number";
      default -> null;
    };
  }
}
