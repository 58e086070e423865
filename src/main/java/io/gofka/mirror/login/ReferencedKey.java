package io.gofka.mirror.login;

import static io.gofka.mirror.login.SecretReferences.CHAIN;
import static io.gofka.mirror.login.SecretReferences.KEY;
import static io.gofka.mirror.login.SecretReferences.KEY_PASSWORD;

import io.gofka.client.connection.ClientTls;
import io.gofka.client.security.SslProperties;
import io.gofka.client.security.WrongSetting;
import io.gofka.common.Loggers;
import io.gofka.common.tls.TlsException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * TLS with a client certificate whose key is a reference. The reference is resolved for each new
 * connection. While the result is unusable, as between the changes of a key and its certificate,
 * the previous key serves. For any thread.
 */
public final class ReferencedKey {
  private static final Logger LOG = Loggers.of(ReferencedKey.class);

  private final Map<String, String> properties;
  private final LoginMachine machine;
  private Map<String, String> resolved = Map.of();
  private Optional<ClientTls.Stores> stores = Optional.empty();
  private String lastProblem = "";

  private ReferencedKey(Map<String, String> properties, LoginMachine machine) {
    this.properties = properties;
    this.machine = machine;
  }

  public static boolean isIn(Map<String, String> properties) {
    return SecretReferences.isReference(properties.getOrDefault(KEY, ""));
  }

  /** Resolves nothing yet. */
  public static ClientTls tls(Map<String, String> properties, LoginMachine machine) {
    Map<String, String> ssl = new HashMap<>(properties);
    ssl.keySet().removeIf(name -> !name.startsWith("ssl."));
    for (String name : ssl.keySet()) {
      if (!SslProperties.names().contains(name)) {
        throw new WrongSetting(name, "is not supported");
      }
    }
    return new ClientTls.Latest(new ReferencedKey(ssl, machine)::stores);
  }

  /**
   * The {@code ssl.*} values for any machine, like {@link SslProperties#withoutFiles}. If the key
   * is a reference, it stays as it is written, with its chain and password.
   */
  public static Map<String, String> withoutFiles(Map<String, String> values) {
    Map<String, String> others = new HashMap<>(values);
    Map<String, String> all = new HashMap<>();
    if (isIn(values)) {
      if (values.containsKey("ssl.keystore.location") || !values.containsKey(CHAIN)) {
        throw new WrongSetting(
            KEY, "is a reference, so it needs " + CHAIN + ", and no ssl.keystore.location");
      }
      for (String name : List.of(KEY, CHAIN, KEY_PASSWORD)) {
        Optional.ofNullable(others.remove(name)).ifPresent(text -> all.put(name, text));
      }
    }
    all.putAll(new SslProperties(others).withoutFiles());
    return all;
  }

  /** Blocks. */
  private synchronized ClientTls.Stores stores() {
    try {
      Map<String, String> now = new HashMap<>(properties);
      now.replaceAll(machine::value);
      if (!now.equals(resolved)) {
        ClientTls.Stores next = new SslProperties(now).stores();
        var _ = next.load();
        stores = Optional.of(next);
        resolved = now;
      }
      lastProblem = "";
    } catch (IllegalArgumentException | TlsException unusable) {
      String problem = "the key's reference on " + machine.name() + ": " + unusable.getMessage();
      if (stores.isEmpty()) {
        throw new TlsException(problem);
      }
      if (!problem.equals(lastProblem)) {
        lastProblem = problem;
        LOG.warn("A mirror keeps its previous key and certificate, because of {}.", problem);
      }
    }
    return stores.orElseThrow();
  }
}
