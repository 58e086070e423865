package io.gofka.dashboard.web;

import io.gofka.dashboard.admission.Admission;
import io.gofka.dashboard.admission.BodyLimit;
import io.gofka.dashboard.admission.RequestKind;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.CallsShell;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.call.Rights;
import io.gofka.dashboard.proxy.ProxyBody.Format;
import io.gofka.dashboard.proxy.ProxyCodes;
import io.gofka.dashboard.proxy.ProxyProducer;
import io.gofka.dashboard.proxy.ProxySettings;
import io.gofka.platform.security.Operation;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The routes of Confluent's REST Proxy v2 that produce. They are below the HTTP API's root, so that
 * its login and origin check apply.
 */
record RestProxyRoutes(
    Admission admission, ProxyProducer producer, CallsShell calls, Rights rights) {
  static final String PATH = HttpApi.ROOT + "rest-proxy";

  private static final String MEDIA_TYPE = "application/vnd.kafka.v2+json";
  private static final Pattern ROUTE =
      Pattern.compile(PATH + "/topics/([^/]+)(?:/partitions/(\\d{1,10}))?/?");
  private static final Pattern CONTENT_TYPE =
      Pattern.compile(
          "(?i)application/vnd\\.kafka(?:(\\.json)|\\.binary)?\\.v2\\+json *(?:; *charset=\"?utf-?8\"?)?");

  /**
   * As a call, a request gets the check of permissions and the time limit. The call is no command,
   * so the audit log gets only denials, as for Kafka's Produce.
   */
  private static final Call PRODUCE =
      new Call(
          "records.produce",
          "POST",
          PATH,
          Access.RECORDS,
          Permission.onTopic(Operation.WRITE),
          "Sends records.",
          List.of(Field.required("topic", Field.Type.TEXT, "Name of the topic.")),
          withoutBody -> Future.succeededFuture(new JsonObject()));

  /** What the path and the headers of a request say. */
  private record Target(String topic, OptionalLong partition, Format format) {}

  void answer(RoutingContext context) {
    try {
      send(context.request(), LoginRoutes.caller(context), target(context))
          .onComplete(body -> end(context, 200, body), cause -> Answers.refuse(context, cause));
    } catch (Refused refused) {
      Answers.refuse(context, refused);
    }
  }

  private Future<JsonObject> send(HttpServerRequest request, Caller caller, Target to) {
    rights.require(Access.COMMAND, "Sending records");
    JsonObject fields = JsonObject.of("topic", to.topic());
    calls.checkKnown(PRODUCE, fields, caller);
    return admission.admit(
        request,
        caller,
        RequestKind.RECORDS,
        new BodyLimit(producer.settings().maxBytes(), Optional.of(ProxySettings.MAX_BYTES)),
        (body, claim) -> {
          var records =
              new ProxyProducer.Request(
                  caller, to.topic(), to.partition(), to.format(), body, isFluentBit(request));
          return calls.answer(
              PRODUCE.answering(allowed -> producer.send(records, claim)),
              fields,
              caller,
              claim::raiseTo);
        });
  }

  /**
   * Fluent Bit looks only at the status. It reads 4 KiB of an answer, takes a longer answer for a
   * failure, and sends the records again.
   */
  private static boolean isFluentBit(HttpServerRequest request) {
    return String.valueOf(request.getHeader(HttpHeaders.USER_AGENT)).startsWith("Fluent-Bit");
  }

  /**
   * Whether a program calls these routes, which it may do by any host name. A browser sends Origin
   * with each POST. Node.js sends Accept-Language too, but names no language.
   *
   * @param prefix the path that a proxy may leave in front
   */
  static boolean isCalledByProgram(RoutingContext context, String prefix) {
    HttpServerRequest request = context.request();
    String languages = request.getHeader(HttpHeaders.ACCEPT_LANGUAGE);
    return !request.headers().contains(HttpHeaders.ORIGIN)
        && (languages == null
            || (languages.equals("*") && request.method().equals(HttpMethod.POST)))
        && Stream.of(PATH + "/", prefix + PATH + "/")
            .anyMatch(
                root ->
                    request.path().startsWith(root) && context.normalizedPath().startsWith(root));
  }

  private static Target target(RoutingContext context) {
    HttpServerRequest request = context.request();
    Matcher route = ROUTE.matcher(context.normalizedPath());
    boolean exists = route.matches();
    if (!exists || !request.method().equals(HttpMethod.POST)) {
      if (exists) {
        context.response().putHeader(HttpHeaders.ALLOW, "POST");
      }
      throw new Refused(
          exists ? Refused.Kind.WRONG_METHOD : Refused.Kind.NOT_FOUND,
          OwnPage.printable(request.method() + " " + request.path())
              + " is not supported. Of the REST Proxy, Gofka has only POST /topics/{topic} and POST /topics/{topic}/partitions/{partition}.");
    }
    if (request.query() != null && !request.query().isEmpty()) {
      throw Refused.badRequest(
          "The query " + OwnPage.printable(request.query()) + " is not supported. Leave it out.");
    }
    return new Target(
        route.group(1),
        route.group(2) == null
            ? OptionalLong.empty()
            : OptionalLong.of(Long.parseLong(route.group(2))),
        format(request));
  }

  private static Format format(HttpServerRequest request) {
    String encoding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw new Refused(
          Refused.Kind.WRONG_TYPE,
          "Content-Encoding: "
              + OwnPage.printable(encoding)
              + " is not supported. Send the body uncompressed.");
    }
    String given =
        Objects.requireNonNullElse(request.getHeader(HttpHeaders.CONTENT_TYPE), "(none)");
    Matcher type = CONTENT_TYPE.matcher(given);
    if (!type.matches()) {
      throw new Refused(
          Refused.Kind.WRONG_TYPE,
          "Content-Type: "
              + OwnPage.printable(given)
              + " is not supported. Use application/vnd.kafka.json.v2+json or application/vnd.kafka.binary.v2+json.");
    }
    return type.group(1) == null ? Format.BINARY : Format.JSON;
  }

  static void refuse(RoutingContext context, Refused cause) {
    int code = ProxyCodes.of(cause);
    end(
        context,
        ProxyCodes.status(code),
        JsonObject.of("error_code", code, "message", ProxyCodes.message(cause)));
  }

  private static void end(RoutingContext context, int status, JsonObject body) {
    String accepted = String.valueOf(context.request().getHeader(HttpHeaders.ACCEPT));
    boolean plain = accepted.contains("application/json") && !accepted.contains(MEDIA_TYPE);
    context
        .response()
        .setStatusCode(status)
        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
        .putHeader(HttpHeaders.CONTENT_TYPE, plain ? "application/json" : MEDIA_TYPE);
    Answers.end(context, body.toBuffer());
  }
}
