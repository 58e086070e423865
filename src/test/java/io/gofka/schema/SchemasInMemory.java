package io.gofka.schema;

import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** The lookups of a registry. Each schema is version 1 of its subject; ids count from 1. */
public final class SchemasInMemory {
  private final List<Version> versions = new CopyOnWriteArrayList<>();
  public final List<String> calls = new CopyOnWriteArrayList<>();

  /** Each answer waits for this, and fails with it. */
  public volatile Future<Void> gate = Future.succeededFuture();

  public int add(String subject, SchemaType type, String text, Reference... references) {
    Schema schema = Schema.of(type, text, List.of(references));
    versions.add(new Version(subject, 1, versions.size() + 1, schema, false));
    return versions.size();
  }

  public Registry registry() {
    return (Registry)
        Proxy.newProxyInstance(
            Registry.class.getClassLoader(),
            new Class<?>[] {Registry.class},
            (proxy, method, given) -> {
              calls.add(method.getName() + " " + given[0]);
              return gate.map(open -> answer(method.getName(), given[0]));
            });
  }

  private Object answer(String method, Object key) {
    return switch (method) {
      case "schema" ->
          find(one -> key.equals(one.id()) || key.equals(one.schema().guid())).schema();
      case "idsOf" -> List.of(find(one -> key.equals(one.schema().guid())).id());
      case "version" -> find(one -> key.equals(one.subject()));
      case "usesOf" -> List.of(new SubjectVersion(find(one -> key.equals(one.id())).subject(), 1));
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private Version find(Predicate<Version> wanted) {
    return versions.stream()
        .filter(wanted)
        .findFirst()
        .orElseThrow(() -> new RegistryException(RegistryException.SCHEMA_NOT_FOUND, "Not found."));
  }
}
