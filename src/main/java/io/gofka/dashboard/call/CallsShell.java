package io.gofka.dashboard.call;

import io.gofka.common.Loggers;
import io.gofka.common.internals.Contexts;
import io.gofka.platform.security.audit.AuditEntry;
import io.gofka.platform.security.audit.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Answers the calls of the bridge and of the HTTP API. It checks the permissions of logged-in
 * callers, and writes their commands and refusals to the audit log.
 */
public final class CallsShell {
  /** Time for an answer; a browser waits a little longer. */
  public static final long TIMEOUT_MS = 55_000;

  /** The fields that say what a call is about. No others are logged. */
  private static final List<String> TARGETS =
      List.of(
          "topic",
          "subject",
          "connector",
          "source",
          "destinations",
          "group",
          "member",
          "name",
          "id",
          "producer",
          "kind",
          "node",
          "broker",
          "drain",
          "replicas",
          "plan",
          "scenario",
          "user",
          "operation",
          "prefix",
          "allows",
          "host");

  private static final Logger LOG = Loggers.of(CallsShell.class);

  private final Map<String, Call> calls = new LinkedHashMap<>();

  private final AuditLog audit;

  public CallsShell(List<Call> calls, AuditLog audit) {
    this.audit = audit;
    for (Call call : calls) {
      if (this.calls.put(call.name(), call) != null) {
        throw new IllegalStateException("There are two calls " + call.name());
      }
    }
  }

  public Collection<Call> all() {
    return calls.values();
  }

  public Optional<Call> find(String name) {
    return Optional.ofNullable(calls.get(name));
  }

  /**
   * Checks the permission before the body of a request is read.
   *
   * @param known the fields of the path and the query
   * @throws Refused when the caller lacks the permission, whatever the body says
   */
  public void checkKnown(Call call, JsonObject known, Caller caller) {
    try {
      call.permission().checkKnown(caller, name -> Optional.ofNullable(known.getString(name)));
    } catch (Refused refused) {
      record(call, known, caller, refused);
      throw refused;
    }
  }

  /**
   * Carries out a call. Fails with nothing but {@link Refused}.
   *
   * @param memory see {@link Arguments#requireMemory}
   */
  public Future<JsonObject> answer(
      Call call, JsonObject request, Caller caller, LongConsumer memory) {
    Future<JsonObject> answer;
    try {
      Arguments asked = Arguments.of(call.fields(), request, caller).claiming(memory);
      call.permission().check(caller, asked::optionalText);
      answer = call.answer().apply(asked);
    } catch (RuntimeException refused) {
      answer = Future.failedFuture(refused);
    }
    return Contexts.timeout(answer, TIMEOUT_MS)
        .recover(cause -> Future.failedFuture(refusal(call, cause)))
        .andThen(result -> record(call, request, caller, (Refused) result.cause()));
  }

  /**
   * @param refused null when the call was carried out
   */
  private void record(Call call, JsonObject request, Caller caller, Refused refused) {
    boolean forbidden = refused != null && refused.kind() == Refused.Kind.FORBIDDEN;
    if (!caller.isLoggedIn() || !(forbidden || call.access() == Access.COMMAND)) {
      return;
    }
    String target =
        TARGETS.stream()
            .filter(request::containsKey)
            .map(field -> field + "=" + request.getValue(field))
            .collect(Collectors.joining(" "));
    // Other messages can quote the content of a record or a setting.
    String result =
        refused == null ? "done" : forbidden ? "denied: " + refused.getMessage() : refused.code();
    AuditEntry entry = caller.auditEntry(call.name(), target, result);
    if (refused == null || refused.kind() == Refused.Kind.NO_ANSWER) {
      audit.changed(entry);
    } else {
      audit.refused(entry);
    }
  }

  private static Refused refusal(Call call, Throwable cause) {
    boolean isCommand = call.access() == Access.COMMAND;
    if (cause instanceof TimeoutException) {
      return new Refused(
          Refused.Kind.NO_ANSWER,
          "There was no answer within "
              + TIMEOUT_MS / 1_000
              + " s."
              + (isCommand
                  ? " Nobody knows whether this was done; look before you try again."
                  : ""));
    }
    if (Failures.isBug(cause)) {
      LOG.error("The call {} failed because of a bug", call.name(), cause);
    }
    return Failures.refusal(
        cause, isCommand ? "Nobody knows whether this was done," : "There is no answer");
  }
}
