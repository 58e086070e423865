package io.gofka.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.rest.RegistryAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegistryKeysTest {
  private static final String PREFIX = "VISUALIZER_REGISTRY_";

  @Test
  void loginBelongsToEachUrl() {
    String urls = "http://127.0.0.1:1,http://127.0.0.1:2";
    Map<String, String> variables =
        Map.of(PREFIX + "URL", urls, PREFIX + "USER", "ann", PREFIX + "PASSWORD", "pw");

    assertEquals(
        Optional.of(RegistryAddress.of(urls.replace("//", "//ann:pw@"))),
        RegistryKeys.other(NodeConfigReader.read(Optional.empty(), variables)));
  }

  @ParameterizedTest
  @CsvSource({
    "URL, ann:hidden@127.0.0.1, a list of URLs",
    "TOKEN, hidden, it needs visualizer.registry.url",
    "PASSWORD, hidden, it needs visualizer.registry.user"
  })
  void mistakeIsNamedWithoutTheSecret(String name, String value, String expected) {
    String message =
        assertThrows(
                ConfigMistakesException.class,
                () -> NodeConfigReader.read(Optional.empty(), Map.of(PREFIX + name, value)))
            .getMessage();

    assertTrue(message.contains(expected), message);
    assertFalse(message.contains("hidden"), message);
  }
}
