package io.gofka.dashboard.area.message;

import io.gofka.client.send.SendSettings;
import io.gofka.client.value.RecordToSend;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.InputCheck;
import io.gofka.tools.input.LineSchemas;
import io.gofka.tools.input.TextPiece;
import io.gofka.tools.input.TopicRules;
import io.gofka.tools.inspect.SchemaEncoder;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks and sends a file in pieces. The page has all pieces checked before it sends the first
 * piece, so a node never holds a whole file.
 */
record FileCalls(DashboardContext context, WriteChecks checks, TopicSchemas schemas) {
  private static final String UNSENT = "The rows were not sent.";
  private static final Duration SETTINGS_TIMEOUT = Duration.ofSeconds(10);

  List<Call> calls() {
    return List.of(
        new Call(
            "file.check",
            "POST",
            "/topics/{topic}/file/check",
            Access.RECORDS,
            Permission.onTopic(Operation.WRITE),
            "Reads CSV or JSON lines as gofka produce does, names the bad rows, and sends nothing.",
            FileRequest.FIELDS,
            asked -> read(asked).map(ReadPiece::answer)),
        new Call(
            "file.send",
            "POST",
            "/topics/{topic}/file",
            Access.COMMAND,
            Permission.onTopic(Operation.WRITE),
            "Sends up to 5000 rows of CSV or JSON lines, or none if one of them is bad.",
            FileRequest.FIELDS,
            asked -> read(asked).compose(piece -> send(asked, piece).map(piece.answer()))));
  }

  private Future<ReadPiece> read(Arguments asked) {
    String topic = asked.text("topic");
    checks.ofTopic(asked.caller(), topic).ifPresent(FileCalls::refuse);
    asked.requireMemory(TextPiece.MAX_BYTES); // Each record of a CSV row repeats the header.
    int partitions = checks.partitions(topic);
    Future<Optional<SchemaEncoder>> ofKey = schemas.encoder(asked, "key", "keyFormat");
    Future<Optional<SchemaEncoder>> ofValue = schemas.encoder(asked, "value", "format");
    Future<TopicRules> rules =
        new ClientAnswers(context.client())
            .ask(
                asked.caller(),
                UNSENT,
                client -> TopicRules.settingsOf(Tools.of(client), topic, SETTINGS_TIMEOUT))
            .map(
                settings ->
                    new TopicRules(
                        settings, partitions, SendSettings.defaults().maxRequestBytes(), false));
    return Future.all(ofKey, ofValue, rules, checks.prepare())
        .compose(
            known ->
                context
                    .vertx()
                    .executeBlocking(
                        () ->
                            ReadPiece.of(
                                new FileRequest(asked),
                                new LineSchemas(ofKey.result(), ofValue.result(), () -> {}),
                                rules.result()),
                        false))
        .compose(piece -> requireLeaders(asked, piece).map(piece));
  }

  private Future<Void> requireLeaders(Arguments asked, ReadPiece piece) {
    String topic = asked.text("topic");
    Set<Integer> partitions = new TreeSet<>();
    for (ReadPiece.Placed row : piece.records()) {
      checks
          .partition(topic, OptionalLong.empty(), RecordToSend.of(row.record()).encode(0).key())
          .ifPresent(number -> partitions.add((int) number));
    }
    partitions.forEach(
        number ->
            checks.ofPartition(topic, OptionalLong.of(number), null).ifPresent(FileCalls::refuse));
    return partitions.isEmpty()
        ? Future.succeededFuture()
        : new MissingLeaders(context, asked.caller(), topic)
            .among(List.copyOf(partitions))
            .compose(
                faults ->
                    faults.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(Failures.explained(UNSENT, faults.get(0).failure())));
  }

  private Future<Void> send(Arguments asked, ReadPiece piece) {
    if (!piece.check().problems().isEmpty()) {
      InputCheck.Problem bad = piece.check().problems().get(0);
      throw Refused.badRequest(
          "The rows were not sent, because of " + bad.place() + ": " + bad.reason() + ".");
    }
    if (!piece.rest().text().isEmpty()
        && !piece.rest().more()
        && asked.optionalWhole("line").isEmpty()) {
      // A caller who doesn't expect pieces would take a part of the file for all of it.
      throw new Refused(
          Refused.Kind.TOO_LARGE,
          UNSENT
              + " They are too many for one request. Set line to 1, and send each answer's rest in the next request.");
    }
    return Sending.all(context, asked.caller(), piece.records(), UNSENT, ClientAnswers.LIMIT)
        .mapEmpty();
  }

  private static void refuse(String why) {
    throw new Refused(UNSENT + " " + why);
  }
}
