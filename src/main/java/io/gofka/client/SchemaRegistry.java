package io.gofka.client;

import io.gofka.client.registry.RegistryHandle;
import io.smallrye.mutiny.Uni;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.TrustManagerFactory;

/**
 * A schema registry with Confluent's REST API, for {@link AvroCodec}, {@link ProtobufCodec} and
 * {@link JsonSchemaCodec}. Make one and share it. It connects when a codec first needs it, on
 * threads of its own that keep no program alive. Each method that returns one leaves this one as it
 * is.
 */
public interface SchemaRegistry extends AutoCloseable {
  /**
   * @param urls such as {@code http://localhost:8080/registry}, with commas between those of
   *     several servers
   */
  static SchemaRegistry at(String urls) {
    return RegistryHandle.at(urls);
  }

  /** For tests. Codecs register every schema in it, and it checks no compatibility. */
  static SchemaRegistry inMemory() {
    return RegistryHandle.inMemory();
  }

  /** By HTTP Basic. */
  SchemaRegistry login(String user, String password);

  SchemaRegistry bearerToken(String token);

  /** A token that changes: asks for each request, as {@link Gofka.Builder#bearerToken} does. */
  SchemaRegistry bearerToken(Uni<String> token);

  /** For {@code https}: a PEM file with the CAs. Default: those of the JVM. */
  SchemaRegistry trust(Path certificates);

  /** The same from a key store. */
  SchemaRegistry trust(TrustManagerFactory certificates);

  /** How long a codec tries to reach it before it is {@code Unavailable}. Default: 10 seconds. */
  SchemaRegistry timeout(Duration timeout);

  /** Ends its connections and threads. Close the clients that use it first. */
  @Override
  void close();
}
