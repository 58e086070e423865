package io.gofka.platform.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketAddressTest {
  private final Map<String, String> environment = new HashMap<>();

  @ParameterizedTest
  @CsvSource({
    "'','',archive/P/,archive/P/",
    "https://S3.example:443/,'',S3.example:443/archive/P/,s3.example/archive/P/",
    "http://s3.example:8080,http://other,s3.example:8080/archive/P/,s3.example:8080/archive/P/",
    "'',https://s3.example,archive/P/,s3.example/archive/P/",
    "'',https://s3.eu-west-1.amazonaws.com,archive/P/,archive/P/",
    "'',https://bucket.vpce-1a-2b.s3.eu-west-1.vpce.amazonaws.com,archive/P/,archive/P/",
    "https://b.s3.amazonaws.com,'',b.s3.amazonaws.com/archive/P/,b.s3.amazonaws.com/archive/P/"
  })
  void onlyTheResolvedLocationIgnoresSpellingAndSeesTheEnvironment(
      String setting, String variable, String configured, String resolved) {
    environment.put("AWS_ENDPOINT_URL_S3", variable);
    assertEquals(configured, address(setting).configuredLocation());
    assertEquals(resolved, address(setting).resolvedLocation());
  }

  @Test
  void endpointFromTheEnvironmentIsUsedAsByTheSdk() {
    environment.put("AWS_ENDPOINT_URL", "http://s3.example");
    assertEquals(Optional.of(URI.create("http://s3.example")), address("").endpoint());
    assertFalse(address("").isPathStyle());

    environment.put("AWS_ENDPOINT_URL_S3", "s3.example");
    String message = assertThrows(BucketException.class, address("")::endpoint).getMessage();
    assertTrue(message.startsWith("AWS_ENDPOINT_URL_S3 is no address"), message);

    environment.put("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS", "true");
    assertEquals(Optional.empty(), address("").endpoint());
  }

  private BucketAddress address(String endpoint) {
    var settings =
        Map.of(
            "remote.log.storage.system.enable", "true",
            "gofka.remote.bucket", "archive",
            "gofka.remote.prefix", "P",
            "gofka.remote.endpoint", endpoint);
    return new BucketAddress(RemoteConfig.of(BrokerConfig.of(settings)).orElseThrow(), environment);
  }
}
