package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.handler.BodyHandler;

/** No route of a node gets around the admission. */
final class HttpRules {
  @ArchTest
  static final ArchRule ONLY_THE_ADMISSION_READS_BODIES =
      noRoute()
          .accessTargetWhere(
              target(owner(assignableTo(HttpServerRequest.class)))
                  .and(target(nameMatching("body|bodyHandler|handler|resume|fetch|pipe|pipeTo"))))
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(BodyHandler.class);

  @ArchTest
  static final ArchRule ONLY_THE_ADMISSION_GIVES_A_SERVER_ITS_ROUTES =
      noRoute()
          .accessTargetWhere(
              target(owner(assignableTo(HttpServer.class)))
                  .and(target(nameMatching("requestHandler|webSocketHandler"))));

  private static ClassesShould noRoute() {
    return noClasses()
        .that()
        .resideInAnyPackage("io.gofka.dashboard..", "io.gofka.chaos..", "io.gofka.node..")
        .and()
        .resideOutsideOfPackage("io.gofka.dashboard.admission")
        .should();
  }

  private HttpRules() {}
}
