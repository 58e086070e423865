package io.gofka.system.kerberos;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.process.Await;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Ports;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * MIT's KDC for the realm SHOP.TEST. Its krb5.conf turns all questions to name servers off. Every
 * process that uses Kerberos must get that file, since the machine's own file names other realms.
 */
final class Kdc implements AutoCloseable {
  static final String REALM = "SHOP.TEST";

  /** With this option, the JDK forgets the krb5.conf that an earlier test has made it read. */
  static final String MODULE =
      "com.sun.security.auth.module.Krb5LoginModule required refreshKrb5Config=true ";

  private static final String PROPERTY = "java.security.krb5.conf";

  private final Path folder = TestFolders.create("kdc").toAbsolutePath();
  private final int port = Ports.free();
  private final String realm;
  private final Path database;
  private final ForkedProcess process;

  /** With an empty database. This JVM's Kerberos uses it from its next refreshKrb5Config on. */
  Kdc() {
    this(REALM);
    System.setProperty(PROPERTY, config().toString());
  }

  private Kdc(String realm) {
    this.realm = realm;
    database = folder;
    configure();
    run("/usr/sbin/kdb5_util", "create", "-s", "-r", realm, "-P", "master");
    process = start(0);
  }

  private Kdc(Path database, int aheadSeconds) {
    this.realm = REALM;
    this.database = database;
    configure();
    process = start(aheadSeconds);
  }

  /** Another KDC with the same principals. */
  Kdc withClockAhead(int seconds) {
    return new Kdc(database, seconds);
  }

  /** The KDC of another realm, whose principals get tickets for the services of SHOP.TEST. */
  Kdc trustedRealm(String name) throws IOException {
    Kdc other = new Kdc(name);
    for (Kdc each : List.of(this, other)) {
      each.admin("addprinc", "-pw", "shared", "krbtgt/" + REALM + "@" + name);
    }
    String section = "[realms]\n  %s = {\n    kdc = 127.0.0.1:%d\n  }\n";
    Files.writeString(config(), section.formatted(name, other.port), StandardOpenOption.APPEND);
    return other;
  }

  private void configure() {
    write(
        "krb5.conf",
        """
        [libdefaults]
          default_realm = %1$s
          dns_lookup_kdc = false
          dns_lookup_realm = false
          dns_canonicalize_hostname = false
          rdns = false
          qualify_shortname = ""
        [realms]
          %1$s = {
            kdc = 127.0.0.1:%2$d
            kdc_listen = 127.0.0.1:%2$d
            kdc_tcp_listen = 127.0.0.1:%2$d
            database_name = %3$s/principals
            key_stash_file = %3$s/stash
            max_life = 10h
            max_renewable_life = 7d
            default_principal_flags = +preauth
          }
        [logging]
          default = STDERR
        """
            .formatted(realm, port, database));
  }

  private ForkedProcess start(int aheadSeconds) {
    ForkedProcess started =
        ForkedProcess.start(
            List.of("/usr/sbin/krb5kdc", "-n", "-T", "" + aheadSeconds), environment(), null);
    Await.until(started::err, () -> started.err().contains("commencing operation"));
    return started;
  }

  Path config() {
    return folder.resolve("krb5.conf");
  }

  String jvmOption() {
    return "-D" + PROPERTY + "=" + config();
  }

  /** The ticket cache of {@link #kinit}. */
  Path cache() {
    return folder.resolve("cache");
  }

  Map<String, String> environment() {
    return Map.of(
        "KRB5_CONFIG", config().toString(),
        "KRB5_KDC_PROFILE", config().toString(),
        "KRB5CCNAME", "FILE:" + cache());
  }

  /** Creates a principal, and returns its keytab. */
  Path add(String principal) {
    admin("addprinc", "-randkey", principal);
    return newKey(principal, principal.replace('/', '-') + ".keytab");
  }

  /** Gives the principal a new key, and adds that key to a keytab. */
  Path newKey(String principal, String keytab) {
    Path file = folder.resolve(keytab);
    admin("ktadd", "-k", file.toString(), principal);
    return file;
  }

  void admin(String... words) {
    run(
        Stream.concat(Stream.of("/usr/sbin/kadmin.local"), Stream.of(words))
            .toArray(String[]::new));
  }

  /** Gets a renewable ticket. */
  void kinit(String principal, Path keytab) {
    run("kinit", "-r", "2d", "-k", "-t", keytab.toString(), principal);
  }

  private void run(String... command) {
    try (ForkedProcess program = ForkedProcess.start(List.of(command), environment(), null)) {
      ForkedProcess.Result result = program.await(LIMIT);
      assertEquals(0, result.exitCode(), result::all);
    }
  }

  /** How many ticket-granting tickets a principal has got by AS_REQ or, as renewals, by TGS_REQ. */
  long issued(String request, String principal) {
    return issued(request, principal, "krbtgt/");
  }

  long serviceTickets(String principal, String service) {
    return issued("TGS_REQ", principal, service);
  }

  private long issued(String request, String principal, String service) {
    String pattern =
        ".* %s .* ISSUE: .* %s@%s for %s.*".formatted(request, principal, REALM, service);
    return process.err().lines().filter(line -> line.matches(pattern)).count();
  }

  /** The KDC answers nothing until it is resumed. */
  void pause() {
    process.signal("STOP");
  }

  void resume() {
    process.signal("CONT");
  }

  Path write(String name, String text) {
    try {
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  static String jaas(String principal, Path keytab) {
    return MODULE
        + "useKeyTab=true storeKey=true keyTab='%s' principal='%s@%s';"
            .formatted(keytab, principal, REALM);
  }

  /** The properties of a client, as Kafka's documentation has them. */
  static Map<String, String> login(String jaas) {
    return Map.of(
        "security.protocol", "SASL_PLAINTEXT",
        "sasl.mechanism", "GSSAPI",
        "sasl.kerberos.service.name", "kafka",
        "sasl.jaas.config", jaas);
  }

  @Override
  public void close() {
    process.kill();
  }
}
