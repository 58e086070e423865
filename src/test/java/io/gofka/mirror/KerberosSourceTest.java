package io.gofka.mirror;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.mirror.login.LoginMachine;
import io.gofka.mirror.login.LoginMachine.AwsKeys;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.file.MirrorReferences;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which keytabs and ticket caches a request can make a node use. No KDC is asked. */
class KerberosSourceTest {
  private static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule required ";

  @TempDir Path folder;

  private static void assertRefused(String told, Executable call) {
    String message = assertThrows(IllegalArgumentException.class, call).getMessage();
    assertTrue(message.contains(told), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sasl.mechanism | GSSAPI | sasl.jaas.config is missing",
        "sasl.mechanism | ' gssapi ' | sasl.jaas.config is missing",
        "sasl.kerberos.service.name | kafka | sasl.jaas.config is missing",
        "sasl.jaas.config | MODULE useTicketCache=true; | no default ticket cache",
        "sasl.jaas.config | ' MODULE useKeyTab=true principal=a; ' | no default keytab",
        "sasl.jaas.config | MODULE useKeyTab=true keyTab=k principal=a useTicketCache=true; | no default ticket",
        "sasl.jaas.config | MODULE useKeyTab=true keyTab=k principal=a debug=true; | option debug",
        "sasl.jaas.config | MODULE useKeyTab=true keyTab=k principal=a; | sasl.mechanism must be GSSAPI"
      })
  void mirrorGetsNoDefaultOfTheMachine(String name, String value, String told) {
    Map<String, String> properties = new HashMap<>(Map.of("sasl.mechanism", ""));
    properties.put(name, value.replace("MODULE ", MODULE));
    var clients = new SourceClients(LoginMachine.ofUser(any -> "", AwsKeys.ENVIRONMENT));

    assertRefused(told, () -> clients.builder("old", "127.0.0.1:9092", properties));
  }

  @Test
  @Needs(Need.UNIX)
  void fileMustBeWithinALimitAndNotTheNodesKeytab() throws IOException {
    Path allowed = Files.createDirectory(folder.resolve("allowed"));
    Path own = Files.writeString(allowed.resolve("node.keytab"), "node");
    Path outside = Files.writeString(folder.resolve("other.keytab"), "other");
    String settings =
        """
        listeners=SASL_PLAINTEXT://127.0.0.1:9092
        sasl.jaas.config=%s useKeyTab=true keyTab="%s" principal="kafka/n@SHOP.TEST";
        config.providers=directory,env
        config.providers.directory.param.allowed.paths=%s
        config.providers.env.param.allowlist.pattern=%s
        """
            .formatted(MODULE, own, allowed, folder);
    Path file = Files.writeString(folder.resolve("server.properties"), settings);
    MirrorReferences node = NodeConfigReader.read(Optional.of(file), Map.of()).mirrorReferences();

    Path ofMirror = Files.writeString(allowed.resolve("mirror.keytab"), "mirror");
    assertDoesNotThrow(() -> node.checkKerberosFile(ofMirror));
    Path linkOut = Files.createSymbolicLink(allowed.resolve("out"), outside);
    for (Path refused : new Path[] {outside, linkOut, allowed.resolve("../other.keytab")}) {
      assertRefused("param.allowed.paths", () -> node.checkKerberosFile(refused));
    }
    for (Path refused : new Path[] {own, Files.copy(own, allowed.resolve("copy"))}) {
      assertRefused("is this node's keytab", () -> node.checkKerberosFile(refused));
    }
  }
}
