package io.gofka.dashboard.area.doctor;

import io.gofka.client.Gofka;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Permission;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.ConnectCheck;
import io.gofka.tools.doctor.Diagnosis;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.cluster.ClusterChecks;
import io.gofka.tools.doctor.cluster.FactReader;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Checks the cluster with the caller's client. Nothing runs between two calls. */
public final class DoctorArea implements Area {
  /** Two questions in a row end before the call does. */
  private static final Duration QUESTION_LIMIT = Duration.ofSeconds(20);

  private final ClientAnswers answers;
  private final ConnectShell connect;

  public DoctorArea(DashboardContext context) {
    this.answers = new ClientAnswers(context.client());
    this.connect = context.connect();
  }

  @Override
  public List<Call> calls() {
    return List.of(
        new Call(
            "doctor",
            "GET",
            "/doctor",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Checks whether the cluster is safe, as gofka doctor does. Changes nothing.",
            List.of(),
            request -> diagnose(request.caller())));
  }

  private Future<JsonObject> diagnose(Caller caller) {
    Future<List<Finding>> ofConnect =
        connect.isConfigured()
            ? ConnectCheck.of(connect.overviewFor(caller))
            : Future.succeededFuture(List.of());
    return answers
        .ask(caller, "The cluster was not checked", DoctorArea::check)
        .compose(own -> ofConnect.map(more -> Stream.concat(own.stream(), more.stream()).toList()))
        .map(findings -> new Diagnosis(findings).json());
  }

  private static Uni<List<Finding>> check(Gofka client) {
    return new FactReader(Tools.of(client), QUESTION_LIMIT).read().map(ClusterChecks::of);
  }
}
