package io.gofka.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.gofka.common.internals.Contexts;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;

/** How verticles are named, and how they use the bus. */
final class VerticleRules {
  /** Other consumers warn of messages that are on their way when a node stops. */
  @ArchTest
  static final ArchRule ONLY_THE_BUS_CREATES_CONSUMERS =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Bus.class)
          .should()
          .callMethodWhere(
              target(owner(assignableTo(EventBus.class)))
                  .and(target(nameMatching("consumer|localConsumer"))));

  @ArchTest
  static final ArchRule VERTICLES_THAT_USE_THE_BUS_EXTEND_BUS_VERTICLE =
      noClasses()
          .that()
          .areAssignableTo(io.vertx.core.VerticleBase.class)
          .and()
          .areNotAssignableTo(BusVerticle.class)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Bus.class);

  @ArchTest
  static final ArchRule VERTICLES_END_IN_VERTICLE =
      classes()
          .that()
          .areAssignableTo(io.vertx.core.VerticleBase.class)
          .should()
          .haveSimpleNameEndingWith("Verticle");

  /** The timeout of a future without a context fires outside the event loop. */
  @ArchTest
  static final ArchRule TIMEOUTS_OF_FUTURES_COME_FROM_CONTEXTS =
      noClasses()
          .that()
          .doNotBelongToAnyOf(Contexts.class)
          .should()
          .callMethodWhere(
              target(owner(assignableTo(Future.class))).and(target(nameMatching("timeout"))));

  private VerticleRules() {}
}
