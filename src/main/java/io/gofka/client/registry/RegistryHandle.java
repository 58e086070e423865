package io.gofka.client.registry;

import io.gofka.client.SchemaRegistry;
import io.gofka.client.connection.Login;
import io.gofka.client.security.Secrets;
import io.gofka.client.value.OwnTypes;
import io.gofka.common.http.RestAddress;
import io.gofka.schema.rest.RegistryAddress;
import io.smallrye.mutiny.Uni;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.net.ssl.TrustManagerFactory;

/** A {@link SchemaRegistry}. */
public final class RegistryHandle implements SchemaRegistry {
  private static final long DEFAULT_TIMEOUT_MS = 10_000;
  private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

  private final Optional<RestAddress> address;
  private final Schemas schemas;

  private RegistryHandle(Optional<RestAddress> address) {
    this.address = address;
    this.schemas = address.<Schemas>map(RemoteSchemas::new).orElseGet(MemorySchemas::new);
  }

  public static SchemaRegistry at(String urls) {
    RestAddress given = RegistryAddress.of(Objects.requireNonNull(urls, "urls"));
    return new RegistryHandle(Optional.of(given.withTimeoutMs(DEFAULT_TIMEOUT_MS)));
  }

  public static SchemaRegistry inMemory() {
    return new RegistryHandle(Optional.empty());
  }

  static Schemas schemasOf(SchemaRegistry registry) {
    if (Objects.requireNonNull(registry, "registry") instanceof RegistryHandle ours) {
      return ours.schemas;
    }
    throw OwnTypes.refuse("SchemaRegistry", "SchemaRegistry.at");
  }

  private SchemaRegistry with(UnaryOperator<RestAddress> change) {
    return address.isEmpty() ? this : new RegistryHandle(address.map(change));
  }

  @Override
  public SchemaRegistry login(String user, String password) {
    Objects.requireNonNull(user, "user");
    Objects.requireNonNull(password, "password");
    return with(old -> old.withLogin(user, password));
  }

  @Override
  public SchemaRegistry bearerToken(String token) {
    return with(old -> old.withToken(Objects.requireNonNull(token, "token")));
  }

  @Override
  public SchemaRegistry bearerToken(Uni<String> token) {
    Login login = Login.bearer(Secrets.token(token), Map.of());
    return with(old -> old.withAuthorization(login::authorization));
  }

  @Override
  public SchemaRegistry trust(Path certificates) {
    try {
      Buffer pem = Buffer.buffer(Files.readAllBytes(certificates));
      return with(old -> old.withTrust(new PemTrustOptions().addCertValue(pem)));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "the certificates in " + certificates + " can't be read: " + unreadable, unreadable);
    }
  }

  @Override
  public SchemaRegistry trust(TrustManagerFactory certificates) {
    return with(old -> old.withTrust(TrustOptions.wrap(certificates)));
  }

  @Override
  public SchemaRegistry timeout(Duration timeout) {
    if (timeout.compareTo(MAX_TIMEOUT) > 0 || timeout.toMillis() < 1) {
      throw new IllegalArgumentException("the timeout must be from 1 ms to a day, not " + timeout);
    }
    return with(old -> old.withTimeoutMs(timeout.toMillis()));
  }

  @Override
  public void close() {
    schemas.close();
  }

  @Override
  public String toString() {
    return address.map(RestAddress::toString).orElse("a schema registry in memory");
  }
}
