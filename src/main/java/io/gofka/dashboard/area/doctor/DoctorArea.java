package io.gofka.dashboard.area.doctor;

import io.gofka.client.Gofka;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Permission;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.Diagnosis;
import io.gofka.tools.doctor.cluster.ClusterChecks;
import io.gofka.tools.doctor.cluster.FactReader;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** Checks the cluster with the caller's client. Nothing runs between two calls. */
public final class DoctorArea implements Area {
  /** Two questions in a row end before the call does. */
  private static final Duration QUESTION_LIMIT = Duration.ofSeconds(20);

  private final ClientAnswers answers;

  public DoctorArea(DashboardContext context) {
    this.answers = new ClientAnswers(context.client());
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
            request ->
                answers.ask(request.caller(), "The cluster was not checked", DoctorArea::check)));
  }

  private static Uni<JsonObject> check(Gofka client) {
    return new FactReader(Tools.of(client), QUESTION_LIMIT)
        .read()
        .map(facts -> new Diagnosis(ClusterChecks.of(facts)).json());
  }
}
