package io.gofka.system.kubernetes;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What kustomize or Helm would send: typed, without any field that its type lacks. */
public final class Manifests {
  /** Folder of all kustomizations. */
  public static final Path FOLDER = Path.of("k8s").toAbsolutePath();

  private static final Map<String, Class<? extends HasMetadata>> TYPES =
      Map.of(
          "v1/ConfigMap", ConfigMap.class,
          "v1/Service", Service.class,
          "apps/v1/StatefulSet", StatefulSet.class,
          "policy/v1/PodDisruptionBudget", PodDisruptionBudget.class,
          "networking.k8s.io/v1/NetworkPolicy", NetworkPolicy.class);

  private static final ObjectMapper STRICT =
      YAMLMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .annotationIntrospector(new WithoutRoomForOthers())
          .build();

  /** The types would otherwise keep fields that they don't know. */
  private static final class WithoutRoomForOthers extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public Boolean hasAnySetter(Annotated member) {
      return false;
    }
  }

  private final List<HasMetadata> all;

  private Manifests(List<HasMetadata> all) {
    this.all = all;
  }

  /** Renders the kustomization in a folder. */
  static Manifests of(Path folder) {
    var result =
        ForkedProcess.run(List.of("kubectl", "kustomize", folder.toAbsolutePath() + ""), LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return typed(documents(result.out()));
  }

  /** Renders the chart, and keeps the kinds that the kustomize files have too. */
  static Manifests ofChart(String release, String values) {
    List<JsonNode> documents = Chart.render(release, values);
    return typed(documents.stream().filter(each -> TYPES.containsKey(type(each))).toList());
  }

  static List<JsonNode> documents(String yaml) {
    try (var documents =
        STRICT
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(new YAMLFactory().createParser(yaml))) {
      return documents.readAll().stream().filter(JsonNode::isObject).toList();
    } catch (IOException mistake) {
      throw new UncheckedIOException(mistake);
    }
  }

  /** The base with one component, as a user combines them. */
  static Manifests with(String component) {
    return with("base", component);
  }

  static Manifests with(String base, String component) {
    return of(overlay(base, component));
  }

  /** A folder with a kustomization as a user writes it. */
  public static Path overlay(String base, String... components) {
    Path folder = TestFolders.create("kustomize");
    String yaml =
        """
        resources: [%s]
        components: %s
        """
            .formatted(
                folder.relativize(FOLDER.resolve(base)),
                Stream.of(components)
                    .map(name -> folder.relativize(FOLDER.resolve("components").resolve(name)))
                    .toList());
    try {
      Files.writeString(folder.resolve("kustomization.yaml"), yaml);
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
    return folder;
  }

  private static String type(JsonNode document) {
    return document.path("apiVersion").asText() + "/" + document.path("kind").asText();
  }

  private static Manifests typed(List<JsonNode> documents) {
    List<HasMetadata> all = new ArrayList<>();
    for (JsonNode document : documents) {
      if (!TYPES.containsKey(type(document))) {
        throw new AssertionError("no type is known for " + type(document));
      }
      try {
        all.add(STRICT.treeToValue(document, TYPES.get(type(document))));
      } catch (IOException mistake) {
        throw new UncheckedIOException(mistake.getMessage(), mistake);
      }
    }
    return new Manifests(all);
  }

  <T extends HasMetadata> List<T> all(Class<T> type) {
    return all.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The pods of all StatefulSets. */
  List<Pod> pods() {
    return all(StatefulSet.class).stream()
        .flatMap(
            set ->
                Stream.iterate(0, ordinal -> ordinal + 1)
                    .limit(set.getSpec().getReplicas())
                    .map(ordinal -> pod(set, ordinal)))
        .toList();
  }

  Pod pod(StatefulSet set, int ordinal) {
    return new Pod(set, ordinal, all(ConfigMap.class));
  }
}
