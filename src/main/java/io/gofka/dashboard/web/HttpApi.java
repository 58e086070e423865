package io.gofka.dashboard.web;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.feed.FeedsShell;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.login.LoginsShell;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;

/**
 * The dashboard's calls and views for programs. The fields of a call come from the path, the query
 * and the body; a view is read once.
 *
 * <p>A foreign page can't send the commands: browsers ask before they let it use the methods PUT
 * and DELETE or the content type of JSON, which POST needs here, and get no permission.
 */
final class HttpApi {
  static final String ROOT = "/api/";
  static final String PATH = ROOT + "v1";
  static final String DESCRIPTION = PATH + "/openapi.json";

  private static final String VIEWS = "/views/";
  private static final String JSON = "application/json";

  private final Admission admission;
  private final CallsShell calls;
  private final FeedsShell feeds;
  private final Rights rights;
  private final LoginsShell logins;
  private final CallFinder finder;
  private final JsonObject description;

  HttpApi(
      Admission admission,
      CallsShell calls,
      FeedsShell feeds,
      List<ViewType> views,
      Rights rights,
      LoginsShell logins) {
    this.admission = admission;
    this.logins = logins;
    this.calls = calls;
    this.feeds = feeds;
    this.rights = rights;
    this.finder = new CallFinder(calls.all());
    this.description = OpenApi.describe(calls.all(), views);
  }

  void answer(RoutingContext context) {
    try {
      handle(context)
          .onSuccess(body -> Answers.json(context, 200, body))
          .onFailure(cause -> Answers.refuse(context, cause));
    } catch (Refused refused) {
      Answers.refuse(context, refused);
    } catch (CallFinder.WrongMethod wrong) {
      context.response().putHeader("Allow", wrong.allowed());
      Answers.refuse(
          context,
          new Refused(
              Refused.Kind.WRONG_METHOD,
              "This path can't be used with "
                  + context.request().method()
                  + ", only with "
                  + wrong.allowed()
                  + "."));
    }
  }

  private Future<JsonObject> handle(RoutingContext context) {
    HttpServerRequest request = context.request();
    Caller caller = LoginRoutes.caller(context);
    String method = Guard.isRead(request) ? "GET" : request.method().name();
    String path = request.path().startsWith(PATH) ? request.path().substring(PATH.length()) : "";
    if (request.path().equals(DESCRIPTION) || path.startsWith(VIEWS)) {
      if (!method.equals("GET")) {
        throw new CallFinder.WrongMethod("GET");
      }
      return path.startsWith(VIEWS)
          ? view(path.substring(VIEWS.length()), request, caller)
          : Future.succeededFuture(description);
    }
    CallFinder.Found found = finder.find(method, path);
    Call call = found.call();
    rights.require(call.access(), "The command " + call.name());
    RequestKind kind = kindOf(call);
    // With a small body, the audit log can say what a denied caller has tried.
    if (kind == RequestKind.CALL && !Admission.hasSmallBody(request)) {
      calls.checkKnown(call, withUrl(new JsonObject(), context, found), caller);
    }
    return admission.admit(
        request,
        caller,
        kind,
        (body, claim) ->
            calls.answer(
                call, withUrl(fields(request, body), context, found), caller, claim::raiseTo));
  }

  static RequestKind kindOf(Call call) {
    return call.method().equals("GET") ? question(call.access()) : RequestKind.CALL;
  }

  private static RequestKind question(Access access) {
    return access == Access.RECORDS ? RequestKind.LARGE_QUESTION : RequestKind.QUESTION;
  }

  /** Adds the fields of the path and the query. */
  private static JsonObject withUrl(
      JsonObject fields, RoutingContext context, CallFinder.Found found) {
    for (Map.Entry<String, String> entry : context.queryParams()) {
      put(fields, found.call(), entry.getKey(), entry.getValue());
    }
    found.fields().forEach((name, value) -> put(fields, found.call(), name, value));
    return fields;
  }

  private Future<JsonObject> view(String name, HttpServerRequest request, Caller caller) {
    String query = request.query();
    String address =
        FeedsShell.PREFIX + name + (query == null || query.isEmpty() ? "" : "?" + query);
    Access access = feeds.access(address);
    rights.require(access, "The content of records");
    String key = admit(feeds, address, caller, logins);
    return admission.admit(
        request, caller, question(access), (none, claim) -> feeds.read(key, caller));
  }

  /** As {@link FeedsShell#admit}; a missing permission is written to the audit log. */
  static String admit(FeedsShell feeds, String address, Caller caller, LoginsShell logins) {
    try {
      return feeds.admit(address, caller);
    } catch (Refused refused) {
      if (refused.kind() == Refused.Kind.FORBIDDEN) {
        String view = address.substring(FeedsShell.PREFIX.length()).split("\\?", 2)[0];
        logins.audit().refused(caller.auditEntry("view", view, "denied: " + refused.getMessage()));
      }
      throw refused;
    }
  }

  static boolean isJson(HttpServerRequest request) {
    String type = String.valueOf(request.getHeader(HttpHeaders.CONTENT_TYPE));
    return type.split(";", 2)[0].strip().equalsIgnoreCase(JSON);
  }

  private static JsonObject fields(HttpServerRequest request, Buffer body) {
    boolean post = request.method().name().equals("POST");
    if (!isJson(request) && (post || body.length() > 0)) {
      throw new Refused(
          Refused.Kind.WRONG_TYPE, "Send this request with the header Content-Type: " + JSON + ".");
    }
    if (body.length() == 0) {
      return new JsonObject();
    }
    try {
      return new JsonObject(body);
    } catch (DecodeException | ClassCastException noObject) {
      throw Refused.badRequest("The body must be one JSON object: " + noObject.getMessage());
    }
  }

  /** Adds a field from the path or the query. */
  private static void put(JsonObject fields, Call call, String name, String text) {
    Field.Type type =
        call.fields().stream()
            .filter(field -> field.name().equals(name))
            .findFirst()
            .map(Field::type)
            .orElse(Field.Type.TEXT);
    Object value = value(type, text);
    Object other = fields.getValue(name);
    if (other != null && !other.equals(value) && !other.toString().equals(text)) {
      throw Refused.badRequest("There are two values of " + name + ": " + other + " and " + text);
    }
    fields.put(name, value);
  }

  private static Object value(Field.Type type, String text) {
    return switch (type) {
      case TRUTH ->
          text.equals("true") || text.equals("false") ? (Object) text.equals("true") : text;
      case LIST -> new JsonArray(List.of(text.split(",", -1)));
      default -> text;
    };
  }
}
