package io.gofka.node.metrics;

import io.gofka.common.Loggers;
import io.gofka.dashboard.admission.Admission;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import org.slf4j.Logger;

/** The HTTP server of {@code http.registry_port}, which has the schema registry at its root. */
public final class RegistryPortVerticle extends VerticleBase {
  private static final Logger LOG = Loggers.of(RegistryPortVerticle.class);

  private final Admission admission;
  private final HttpServerOptions options;
  private final Handler<HttpServerRequest> registry;

  public RegistryPortVerticle(
      Admission admission, HttpServerOptions options, Handler<HttpServerRequest> registry) {
    this.admission = admission;
    this.options = options;
    this.registry = registry;
  }

  @Override
  public Future<?> start() {
    return admission
        .guard(vertx.createHttpServer(options), registry)
        .listen()
        .onSuccess(
            server ->
                LOG.info(
                    "Schema registry at {}://{}:{}",
                    options.isSsl() ? "https" : "http",
                    options.getHost(),
                    server.actualPort()));
  }
}
