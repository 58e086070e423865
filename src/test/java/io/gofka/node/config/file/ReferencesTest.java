package io.gofka.node.config.file;

import static io.gofka.platform.config.BrokerClusterKeys.BROKER_RACK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.tls.Identity;
import io.gofka.common.tls.TestCertificates;
import io.gofka.node.config.ConfigFiles;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.support.Need;
import io.gofka.support.Needs;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReferencesTest {
  private static final String PROVIDERS =
      """
      config.providers=f,d,e
      config.providers.f.class=org.apache.kafka.common.config.provider.FileConfigProvider
      config.providers.d.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
      config.providers.d.param.allowed.paths=FOLDER/secrets
      config.providers.e.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
      config.providers.e.param.allowlist.pattern=PA.*
      """;

  @TempDir Path folder;

  @BeforeEach
  void writeSecrets() throws IOException {
    Files.writeString(folder.resolve("all.properties"), "a.b = hunter2 #ä\\\n  $1\nloop=${f:x:y}");
    Files.writeString(Files.createDirectory(folder.resolve("secrets")).resolve("key"), "hunter2\n");
  }

  private Optional<Path> file(String name, String text) throws IOException {
    return Optional.of(
        Files.writeString(folder.resolve(name), text.replace("FOLDER", folder.toString())));
  }

  @Test
  void variablesInYamlAreExpandedOnce() throws IOException {
    String yaml =
        """
        login.users:
          ops: "${OPS_PASSWORD}"
          ${NAME}: a${PORT}b${env:PORT}
          text: $${OPS_PASSWORD} $$ $x ${1}
          spare: ${EMPTY:-c:d}
        http.port: ${PORT:-1}
        server.node_id: ${UNSET}
        kafka.ssl.principal.mapping.rules: RULE:CN=(?<cn>.*)/${cn}/
        """;
    Map<String, String> environment =
        Map.of(
            "OPS_PASSWORD", "${PORT} #\\$1",
            "PORT", "81",
            "NAME", "Bob",
            "EMPTY", "",
            "SERVER_NODE_ID", "n");

    NodeConfig config = NodeConfigReader.read(file("n.yaml", yaml), environment);

    assertEquals(
        Map.of(
            "ops", "${PORT} #\\$1",
            "Bob", "a81b81",
            "text", "${OPS_PASSWORD} $$ $x ${1}",
            "spare", "c:d"),
        config.login().firstUsers());
    assertEquals(81, config.http().port().orElseThrow());
    assertEquals(
        Optional.of("RULE:CN=(?<cn>.*)/${cn}/"),
        config.kafka().text("ssl.principal.mapping.rules"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"007", "yes", "1e3", "0x1F", "1_000", "off", "12:30:45", "2001-01-01"})
  void identifiersInYamlAreKeptToTheLetter(String text) {
    NodeConfig config =
        new ConfigFiles(folder)
            .read(
                "n.yaml",
                "login.users:\n  X: X\nkafka:\n  broker.rack: X\n  ssl.key.password: X"
                    .replace("X", text));

    assertEquals(Map.of(text, text), config.login().firstUsers());
    assertEquals(Optional.of(text), config.kafka().find(BROKER_RACK));
    assertEquals(Optional.of(text), config.kafka().text("ssl.key.password"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "${f:FOLDER/all.properties:a.b}",
        "<${f:FOLDER/all.properties:loop}>",
        "${d:FOLDER/secrets:key}",
        "${e:PATH}",
        "${PATH} ${other:a:b} $${e:PATH}"
      })
  void providersGiveWhatKafkasGive(String value) throws IOException {
    Optional<Path> file = file("server.properties", PROVIDERS + "ssl.key.password=" + value);
    Properties properties = new Properties();
    properties.load(new StringReader(Files.readString(file.orElseThrow())));
    Object kafkas =
        new AbstractConfig(new ConfigDef(), properties, false).originals().get("ssl.key.password");

    NodeConfig config = NodeConfigReader.read(file, Map.of("PATH", System.getenv("PATH")));

    assertEquals(Optional.of(kafkas.toString().trim()), config.kafka().text("ssl.key.password"));
  }

  @ParameterizedTest
  @CsvSource({"Q:/no/file:key, Q:/no/file", "Q:\\none:a:b, Q:\\none", "Q:key, Q"})
  void colonOfADriveBelongsToThePath(String target, String file) {
    var provider = new ConfigProvider("file", ConfigProvider.Kind.FILE, Optional.empty());
    assertEquals(
        Path.of(file) + ": the file doesn't exist",
        assertThrows(IllegalArgumentException.class, () -> provider.value(target, Map.of()))
            .getMessage());
  }

  private MirrorReferences ofMirrors() throws IOException {
    Path secrets = folder.resolve("secrets");
    Files.writeString(secrets.resolve("source"), "a\"b\\$1\n");
    Files.writeString(secrets.resolve("pem"), "BEGIN\nhunter3\nEND\n");
    Files.writeString(secrets.resolve("line"), "password=hunter2\n");
    String own = "ssl.key.password=${d:FOLDER/secrets:key}\nssl.keystore.password=hunter4";
    return NodeConfigReader.read(
            file("server.properties", PROVIDERS + own),
            Map.of("PASS", "x", "PASS_OWN", "hunter4", "OTHER", "hunter5"))
        .mirrorReferences();
  }

  @Test
  void mirrorGetsTheCurrentValueOfWhatALimitAllows() throws IOException {
    MirrorReferences references = ofMirrors();
    String file = "${d:" + folder.resolve("secrets") + ":source}";

    assertEquals("x", references.apply("${e:PASS}"));
    assertEquals("a\"b\\$1", references.apply(file));
    Files.writeString(folder.resolve("secrets/source"), "next");
    assertEquals("next", references.apply(file));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "${env:PASS} | set config.providers.env.param.allowlist.pattern",
        "${f:FOLDER/all.properties:a.b} | set config.providers.f.param.allowed.paths",
        "${vault:a} | config.providers has no vault",
        "${e:OTHER} | doesn't allow OTHER",
        "${e:PASS_NONE} | is not set",
        "${d:FOLDER/secrets:../all.properties} | doesn't allow",
        "${d:FOLDER/secrets:../none} | doesn't allow",
        "${d:FOLDER/secrets:FOLDER/all.properties} | doesn't allow",
        "${d:FOLDER/secrets:none} | doesn't exist",
        "${d:FOLDER/secrets:pem} | one line",
        "${d:FOLDER/secrets:key} | a secret of this node",
        "${d:FOLDER/secrets:line} | a secret of this node",
        "${e:PASS_OWN} | a secret of this node"
      })
  void mirrorGetsNothingElse(String reference, String reason) throws IOException {
    assertRefusedToMirrors(reference, reason);
  }

  @Test
  @Needs(Need.UNIX)
  void mirrorFollowsLinksOnlyWithinTheLimit() throws IOException {
    Path secrets = folder.resolve("secrets");
    Files.createSymbolicLink(secrets.resolve("in"), Files.writeString(secrets.resolve("x"), "x"));
    Files.createSymbolicLink(secrets.resolve("out"), Files.writeString(folder.resolve("y"), "y"));

    assertEquals("x", ofMirrors().apply("${d:" + secrets + ":in}"));
    assertRefusedToMirrors("${d:FOLDER/secrets:out}", "doesn't allow");
  }

  @Test
  void mirrorGetsAKeyInPemButNoKeyOfTheNode() throws IOException {
    var ca = new TestCertificates("CA");
    Path secrets = folder.resolve("secrets");
    Identity listener = ca.node("listener");
    Identity inline = ca.node("inline");
    String mirrors = ca.client("CN=mirror").keyPem().strip();
    Files.writeString(folder.resolve("node.pem"), TestCertificates.pem(listener));
    Files.writeString(secrets.resolve("mirror"), mirrors);
    Files.writeString(secrets.resolve("copy"), listener.chainPem() + listener.keyPem());
    Files.writeString(secrets.resolve("inline"), inline.keyPem());
    String own =
        "ssl.keystore.location=FOLDER/node.pem\nlistener.name.ssl.ssl.keystore.key="
            + inline.keyPem().replace('\n', ' ');
    MirrorReferences references =
        NodeConfigReader.read(file("server.properties", PROVIDERS + own), Map.of())
            .mirrorReferences();

    assertEquals(mirrors, references.pem("${d:" + secrets + ":mirror}"));
    Map.of(
            "copy", "a key of this node",
            "inline", "a key of this node",
            "key", "must give text in PEM",
            "../node.pem", "doesn't allow")
        .forEach(
            (name, reason) -> {
              String reference = "${d:" + secrets + ":" + name + "}";
              String message =
                  assertThrows(IllegalArgumentException.class, () -> references.pem(reference))
                      .getMessage();
              assertTrue(message.contains(reason), message);
            });
  }

  private void assertRefusedToMirrors(String reference, String reason) throws IOException {
    MirrorReferences references = ofMirrors();
    String text = reference.replace("FOLDER", folder.toString());
    String message =
        assertThrows(IllegalArgumentException.class, () -> references.apply(text)).getMessage();
    assertTrue(message.contains(reason) && !message.contains("hunter"), message);
  }

  @Test
  void variablesMayDeclareProvidersAndUseThem() {
    NodeConfig config =
        NodeConfigReader.read(
            Optional.empty(),
            Map.of(
                "KAFKA_CONFIG_PROVIDERS", "dir",
                "KAFKA_CONFIG_PROVIDERS_DIR_CLASS",
                    "org.apache.kafka.common.config.provider.DirectoryConfigProvider",
                "LOGIN_USERS_A", "${dir:" + folder + "/secrets:key}",
                "LOGIN_USERS_B", "${file:" + folder + "/all.properties:a.b}",
                "LOGIN_USERS_C", "${env:KAFKA_C_PASSWORD}",
                "KAFKA_C_PASSWORD", "c"));

    assertEquals(
        Map.of("a", "hunter2", "b", "hunter2 #ä$1", "c", "c"), config.login().firstUsers());
    assertFalse(config.notes().toString().contains("KAFKA_C_PASSWORD"), config.notes()::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n.yaml | login.users.ops: hunter2${OPS} | n.yaml:1: login.users.ops is not accepted: the environment variable OPS is not set",
        "n.yaml | http.port: ${EMPTY} | EMPTY is not set",
        "n.yaml | login.users.ops: ${vault:hunter2} | config.providers has no vault",
        "n.yaml | login.users.ops: ${OPS:?needed} | OPS is not set",
        "n.properties | ssl.key.password=${env:OPS} | OPS is not set",
        "n.properties | ssl.key.password=${e:SECRET} | allowlist.pattern doesn't allow SECRET",
        "n.properties | ssl.key.password=${f:FOLDER/none:a} | none: the file doesn't exist",
        "n.properties | ssl.key.password=${f:FOLDER/all.properties:c} | all.properties has no c",
        "n.properties | ssl.key.password=${f:a} | ${f:PATH:NAME}",
        "n.properties | ssl.key.password=${d:FOLDER/secrets/..:all.properties} | allowed.paths doesn't allow",
        "n.properties | ssl.key.password=${d:FOLDER/secrets:../all.properties} | allowed.paths doesn't allow",
        "n.properties | config.providers.e.class=my.Vault | loads no other",
        "n.properties | config.providers.e.param.allowed.paths=/ | has no such parameter",
        "n.properties | config.providers=f,d,e,g | config.providers.g.class"
      })
  void referenceThatLeadsNowhereStopsTheStart(String name, String line, String told)
      throws IOException {
    Optional<Path> file = file(name, (name.endsWith("yaml") ? "" : PROVIDERS) + line);

    List<String> mistakes =
        new ConfigFiles(folder).mistakes(file, Map.of("EMPTY", "", "SECRET", "hunter2"));

    assertEquals(1, mistakes.size(), mistakes::toString);
    assertTrue(mistakes.get(0).contains(told), mistakes::toString);
    assertFalse(mistakes.get(0).contains("hunter2"), mistakes::toString);
  }
}
