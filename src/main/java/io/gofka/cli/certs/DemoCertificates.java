package io.gofka.cli.certs;

import io.gofka.common.OwnerOnlyFiles;
import io.gofka.common.Printable;
import io.gofka.common.ShellCommand;
import io.gofka.common.tls.CertificateAuthority;
import io.gofka.common.tls.Identity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of {@code certs demo}. */
final class DemoCertificates {
  /** Clocks of other machines may be behind. */
  private static final Duration EARLIER = Duration.ofHours(1);

  private static final String CA = "ca.pem";

  private final Path folder;
  private final List<String> hosts;
  private final String firstClient;
  private final Map<String, String> files = new LinkedHashMap<>();

  /**
   * @param folder absolute
   * @param hosts besides those of this machine's loopback
   */
  DemoCertificates(
      Path folder, List<String> hosts, List<String> clients, Instant now, Duration validity) {
    this.folder = folder;
    this.hosts =
        Stream.concat(Stream.of("localhost", "127.0.0.1", "::1"), hosts.stream())
            .distinct()
            .toList();
    this.firstClient = clients.get(0);
    Instant from = now.minus(EARLIER);
    Instant until = now.plus(validity);
    CertificateAuthority authority = new CertificateAuthority("CN=Gofka demo CA", from, until);
    files.put(CA, authority.identity().chainPem());
    files.put("ca.key", authority.identity().keyPem());
    add("node", authority.issue("CN=node", this.hosts, from, until));
    files.put("node.yaml", nodeSettings(hosts.isEmpty() ? "127.0.0.1" : "0.0.0.0"));
    for (String client : clients) {
      add(client, authority.issue("CN=" + client, List.of(), from, until));
      files.put(client + ".properties", toolSettings(client));
      files.put(client + ".kcat.conf", kcatSettings(client));
    }
  }

  private void add(String name, Identity identity) {
    files.put(name + ".pem", identity.keyPem() + identity.chainPem());
  }

  private String nodeSettings(String address) {
    return """
        kafka:
          listeners: SSL://%s:9092
          ssl.keystore.location: '%s'
          ssl.truststore.location: '%s'
          ssl.client.auth: required
          # The certificate of CN=alice stands for User:alice.
          ssl.principal.mapping.rules: 'RULE:^CN=([^,]+).*$/$1/,DEFAULT'
        """
        .formatted(address, path("node.pem").replace("'", "''"), path(CA).replace("'", "''"));
  }

  private String toolSettings(String client) {
    return """
        security.protocol=SSL
        ssl.keystore.type=PEM
        ssl.keystore.location=%s
        ssl.truststore.type=PEM
        ssl.truststore.location=%s
        """
        .formatted(asProperty(path(client + ".pem")), asProperty(path(CA)));
  }

  private String kcatSettings(String client) {
    return """
        security.protocol=SSL
        ssl.key.location=%1$s
        ssl.certificate.location=%1$s
        ssl.ca.location=%2$s
        ssl.endpoint.identification.algorithm=https
        """
        .formatted(path(client + ".pem"), path(CA));
  }

  private String path(String file) {
    return folder.resolve(file).toString();
  }

  /** Kafka's tools read properties as ISO 8859-1. */
  private static String asProperty(String text) {
    return text.chars()
        .mapToObj(
            c ->
                c > '~' || c == '\\'
                    ? String.format(Locale.ROOT, "\\u%04x", c)
                    : Character.toString(c))
        .collect(Collectors.joining());
  }

  /**
   * @throws FileAlreadyExistsException before anything is written
   */
  void write(PrintWriter warnings) throws IOException {
    Files.createDirectories(folder);
    for (String name : files.keySet()) {
      if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
        throw new FileAlreadyExistsException(path(name));
      }
    }
    for (Map.Entry<String, String> entry : files.entrySet()) {
      Path file = folder.resolve(entry.getKey());
      boolean secret = entry.getValue().contains("PRIVATE KEY");
      Files.writeString(
          secret ? OwnerOnlyFiles.create(file) : Files.createFile(file), entry.getValue());
      if (secret) {
        OwnerOnlyFiles.warning(file).ifPresent(warnings::println);
      }
    }
  }

  /**
   * @param shown the folder as the user has written it
   */
  List<String> instructions(Path shown) {
    return Printable.lines(
        """
        Wrote to %s: %s.
        The node's certificate is for %s.

        Start a node:
          %s
        Connect:
          %s
          %s

        Whoever has ca.key can make certificates that the node accepts. No node needs it.
        """,
        shown,
        String.join(", ", files.keySet()),
        String.join(", ", hosts),
        ShellCommand.of("gofka server --config %s", shown.resolve("node.yaml")),
        ShellCommand.of(
            "kafka-topics.sh --bootstrap-server localhost:9092 --command-config %s --list",
            shown.resolve(firstClient + ".properties")),
        ShellCommand.of(
            "kcat -b localhost:9092 -F %s -L", shown.resolve(firstClient + ".kcat.conf")));
  }
}
