package io.gofka.platform.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteConfigTest {
  private static final String ENABLE = "remote.log.storage.system.enable";
  private static final String BUCKET = "gofka.remote.bucket";

  private final Map<String, String> settings =
      new HashMap<>(Map.of(ENABLE, "true", BUCKET, "archive"));

  @Test
  void switchAndBucketAreEnough() {
    long cacheBytes = Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 4);
    assertEquals(
        new RemoteConfig(
            "archive",
            "",
            Optional.empty(),
            "",
            "",
            false,
            RemoteRequests.DEFAULT,
            cacheBytes,
            Long.MAX_VALUE,
            10,
            500),
        read().orElseThrow());
  }

  @Test
  void everySettingIsRead() {
    settings.put("gofka.remote.region", "eu-central-1");
    settings.put("gofka.remote.endpoint", "https://[::1]:9000");
    settings.put(RemoteConfig.TRUSTSTORE, "ca.pem");
    settings.put("gofka.remote.prefix", "a+b/.größe");
    settings.put("gofka.remote.credentials", "aws");
    settings.put("gofka.remote.cache.bytes", "33554432");
    settings.put("remote.log.manager.copy.max.bytes.per.second", "1000");
    settings.put("remote.log.reader.threads", "3");
    settings.put("remote.fetch.max.wait.ms", "70");
    Optional<URI> endpoint = Optional.of(URI.create("https://[::1]:9000"));
    assertEquals(
        new RemoteConfig(
            "archive",
            "eu-central-1",
            endpoint,
            "ca.pem",
            "a+b/.größe/",
            true,
            RemoteRequests.DEFAULT,
            32 << 20,
            1000,
            3,
            70),
        read().orElseThrow());
    settings.put("gofka.remote.prefix", "a/");
    assertEquals("a/", read().orElseThrow().prefix());
  }

  @Test
  void bucketWithoutTheSwitchIsRefusedUnlessThatIsSetToOff() {
    settings.remove(ENABLE);
    assertEquals(List.of(BUCKET), refused());
    settings.put(ENABLE, "false");
    assertEquals(Optional.empty(), read());
  }

  @ParameterizedTest
  @CsvSource({
    "gofka.remote.bucket,s3://archive",
    "gofka.remote.bucket,archive/kafka",
    "gofka.remote.region,EU (Frankfurt)",
    "gofka.remote.endpoint,localhost:9000",
    "gofka.remote.endpoint,http://localhost/archive",
    "gofka.remote.endpoint,http://user@localhost",
    "gofka.remote.endpoint,http://localhost:99999",
    "gofka.remote.prefix,/a",
    "gofka.remote.prefix,a//b",
    "gofka.remote.prefix,a/..",
    "gofka.remote.prefix,./a",
    "gofka.remote.addressing,host",
    "gofka.remote.encryption,true",
    "gofka.remote.kms.key.id,my key",
    "gofka.remote.credentials,profile",
    "remote.log.reader.threads,0",
    "remote.log.storage.manager.class.name,some.Storage",
    "remote.log.metadata.manager.class.path,/plugins"
  })
  void whatCannotWorkIsRefusedByName(String name, String value) {
    settings.put(name, value);
    assertEquals(List.of(name), refused());
  }

  @ParameterizedTest
  @CsvSource({
    "gofka.remote.addressing,virtual,gofka.remote.endpoint,http://127.0.0.1",
    "gofka.remote.addressing,virtual,gofka.remote.bucket,with.dot",
    "gofka.remote.encryption,AES256,gofka.remote.kms.key.id,alias/k"
  })
  void settingThatAnotherContradictsIsRefused(
      String name, String value, String other, String otherValue) {
    settings.put(name, value);
    assertEquals(List.of(), refused());
    settings.put(other, otherValue);
    assertEquals(List.of(name), refused());
  }

  @Test
  void caIsRefusedWithoutTls() {
    settings.put("gofka.remote.endpoint", "http://localhost");
    settings.put(RemoteConfig.TRUSTSTORE, "ca.pem");
    assertEquals(List.of(RemoteConfig.TRUSTSTORE), refused());
  }

  @ParameterizedTest
  @CsvSource({
    "rsm.config.storage.s3.endpoint.url,replaced by gofka.remote.endpoint",
    "rsm.config.storage.aws.secret.access.key,replaced by the variable AWS_SECRET_ACCESS_KEY",
    "rsm.config.chunk.size,built in",
    "gofka.remote.endpoint,without user and path"
  })
  void refusalHasTheRemedyAndNoSecret(String name, String remedy) {
    settings.put(name, "https://id:hush@localhost");
    ConfigError error = BrokerConfigs.validate(settings).get(0);
    assertTrue(error.message().endsWith(remedy), error.message());
    assertFalse(error.toString().contains("hush"), error.toString());
  }

  @Test
  void settingsOfPlugInsAreAcceptedWhileTieredStorageIsOff() {
    settings.put(ENABLE, "false");
    settings.put("rsm.config.chunk.size", "4194304");
    assertEquals(Optional.empty(), read());
  }

  private Optional<RemoteConfig> read() {
    assertEquals(List.of(), refused());
    return RemoteConfig.of(BrokerConfig.of(settings));
  }

  private List<String> refused() {
    return BrokerConfigs.validate(settings).stream().map(ConfigError::key).toList();
  }
}
