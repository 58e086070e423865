package io.gofka.tools.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.config.NodeKeys;
import io.gofka.platform.config.ConfigKey;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretValuesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "login.users.admin | hush | (hidden)",
        "server.cluster.secret | hush | (hidden)",
        "visualizer.registry.token | hush | (hidden)",
        "listener.name.a.ssl.keystore.key | hush | (hidden)",
        "plugin.options | user=a password = hush | (hidden)",
        "plugin.pem | -----BEGIN PRIVATE KEY----- | (hidden)",
        "a.url | https://me:hu@sh@host/path | https://(hidden)@host/path",
        "a.url | https://me:hush@one,https://me:hush@two | https://(hidden)@two",
        "a.url | me:hush@host:8081 | (hidden)@host:8081",
        "a.url | me:hush@one,https://two | (hidden)",
        "a.url | https://me:hu?sh@host | (hidden)",
        "a.endpoint | https://host/keys?signature=hush | https://host/keys?(hidden)",
        "listeners | SSL://host:9093 | SSL://host:9093",
        "controller.quorum.voters | 1@host:9093 | 1@host:9093",
        "delegation.token.max.lifetime.ms | 1000 | 1000",
        "server.cluster.secret_required | false | false"
      })
  void secretsAreHiddenAndOtherValuesStay(String name, String value, String shown) {
    assertEquals(shown, SecretValues.shown(name, value));
  }

  @Test
  void everySecretOfANodesOwnSettingsIsHidden() {
    List<String> hidden =
        NodeKeys.ALL.stream()
            .map(ConfigKey::name)
            .filter(name -> SecretValues.shown(name, "x").equals(SecretValues.HIDDEN))
            .toList();
    List<String> suspects =
        NodeKeys.ALL.stream()
            .filter(
                key ->
                    key.documentation()
                        .matches("(The first )?(?i)(secret|password|bearer token|key)\\b.*"))
            .map(ConfigKey::name)
            .toList();
    assertTrue(suspects.size() >= 5 && hidden.containsAll(suspects), suspects + " " + hidden);
  }
}
