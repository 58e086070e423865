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

/** What {@code kubectl apply -k} would send: typed, without any field that its type lacks. */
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
  public static Manifests of(Path folder) {
    var result =
        ForkedProcess.run(List.of("kubectl", "kustomize", folder.toAbsolutePath() + ""), LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    try (var documents =
        STRICT
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(new YAMLFactory().createParser(result.out()))) {
      List<HasMetadata> all = new ArrayList<>();
      while (documents.hasNextValue()) {
        all.add(typed(documents.nextValue()));
      }
      return new Manifests(all);
    } catch (IOException mistake) {
      throw new UncheckedIOException(folder + ": " + mistake.getMessage(), mistake);
    }
  }

  /** The base with one component, as a user combines them. */
  public static Manifests with(String component) {
    return with("base", component);
  }

  static Manifests with(String base, String component) {
    Path folder = TestFolders.create("kustomize");
    String yaml =
        """
        resources: [%s]
        components: [%s]
        """
            .formatted(
                folder.relativize(FOLDER.resolve(base)),
                folder.relativize(FOLDER.resolve("components").resolve(component)));
    try {
      Files.writeString(folder.resolve("kustomization.yaml"), yaml);
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
    return of(folder);
  }

  private static HasMetadata typed(JsonNode document) throws IOException {
    String type = document.path("apiVersion").asText() + "/" + document.path("kind").asText();
    if (!TYPES.containsKey(type)) {
      throw new IOException("no type is known for " + type);
    }
    return STRICT.treeToValue(document, TYPES.get(type));
  }

  <T extends HasMetadata> List<T> all(Class<T> type) {
    return all.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The pods of all StatefulSets. */
  public List<Pod> pods() {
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
