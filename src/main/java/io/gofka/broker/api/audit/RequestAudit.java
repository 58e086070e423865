package io.gofka.broker.api.audit;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.ApiRegistry;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.audit.AuditEntry;
import io.gofka.platform.security.audit.AuditLog;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the permissions that a request lacks while its handler is called, and writes its line.
 * Confined to one data loop.
 */
public final class RequestAudit {
  /** Writes nothing. */
  public static final RequestAudit NONE =
      new RequestAudit(new AuditLog((delayMs, action) -> {}, line -> {}));

  private static final int MAX_MISSING = 1_000;

  private final AuditLog log;

  /** The request whose handler is running; null between requests. */
  private RequestContext current;

  /** What it lacks; null as long as that is nothing, so that other requests allocate nothing. */
  private Set<String> missing;

  public RequestAudit(AuditLog log) {
    this.log = log;
  }

  /** The same handlers, with their requests audited. */
  public ApiRegistry around(ApiRegistry apis) {
    ApiRegistry audited = new ApiRegistry();
    for (ApiKey key : apis.keys()) {
      audited.register(key, new AuditedHandler<>(key, apis.handler(key).orElseThrow(), this));
    }
    return audited;
  }

  /** A request, or a part of it, is refused for lack of this permission. */
  @SuppressWarnings("ReferenceEquality") // Two requests can have equal contexts.
  public void denied(RequestContext client, Operation operation, ResourceType type, String name) {
    if (client != current) { // Its handler asks after it has waited for something.
      log.refused(
          AuditEntry.denied(client.principal(), host(client), "Request", operation, type, name));
      return;
    }
    if (missing == null) {
      missing = new LinkedHashSet<>();
    }
    if (missing.size() < MAX_MISSING) {
      missing.add(AuditEntry.permission(operation, type, name));
    }
  }

  /** A Metadata request has asked the controller for topics that didn't exist. */
  public void autoCreated(
      RequestContext client, CreateTopicsRequest request, CreateTopicsResponse response) {
    String target = AdminRequests.target(ApiKey.CREATE_TOPICS, request).orElseThrow();
    write(client, "AutoCreateTopics", target, Outcome.of(response), Set.of());
  }

  <Q extends ApiMessage> Future<Reply> handle(
      ApiKey key, ApiHandler<Q> handler, Q request, RequestContext client) {
    Optional<String> target = AdminRequests.target(key, request);
    // A handler may complete another request, whose connection then starts its next one.
    RequestContext outer = current;
    Set<String> outerMissing = missing;
    current = client;
    missing = null;
    Future<Reply> reply;
    Set<String> denied;
    try {
      reply = handler.handle(request, client);
    } catch (RuntimeException failure) {
      reply = Future.failedFuture(failure);
    } finally {
      denied = missing == null ? Set.of() : missing;
      current = outer;
      missing = outerMissing;
    }
    if (target.isPresent()) {
      return administer(key, request, client, target.get(), reply, denied);
    }
    if (!denied.isEmpty()) {
      log.refused(entry(client, key.apiName(), "", denial(denied)));
    }
    return reply;
  }

  private Future<Reply> administer(
      ApiKey key,
      ApiMessage request,
      RequestContext client,
      String target,
      Future<Reply> reply,
      Set<String> denied) {
    boolean trial = AdminRequests.onlyValidates(key, request);
    return reply.andThen(
        done -> {
          Outcome outcome =
              done.result() instanceof Reply.Response response
                  ? Outcome.of(response.message())
                  : Outcome.ofFailure(done.cause());
          write(client, key.apiName(), target, trial ? outcome.onlyValidated() : outcome, denied);
        });
  }

  private void write(
      RequestContext client, String action, String target, Outcome outcome, Set<String> denied) {
    String result = outcome.text() + (denied.isEmpty() ? "" : "; " + denial(denied));
    AuditEntry entry = entry(client, action, target, result);
    if (outcome.mayHaveChanged()) {
      log.changed(entry);
    } else {
      log.refused(entry);
    }
  }

  private static String denial(Set<String> permissions) {
    return "denied: " + AuditEntry.list(permissions, permission -> permission);
  }

  private static AuditEntry entry(
      RequestContext client, String action, String target, String result) {
    return new AuditEntry(client.principal().toString(), host(client), action, target, result);
  }

  private static InetAddress host(RequestContext client) {
    return client.connection().remote().getAddress();
  }
}
