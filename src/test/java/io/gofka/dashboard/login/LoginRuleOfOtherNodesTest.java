package io.gofka.dashboard.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BrokerSecurity;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.protocol.message.MetadataRecord;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The page of a visualizer or a controller, whose file lacks the brokers' security settings. */
class LoginRuleOfOtherNodesTest {
  private static final MetadataRecord USER =
      ToRecord.credential(
          new ScramCredentialImage(
              new ScramCredentialImage.Key("ann", (byte) 1), "c2FsdA", "a2V5", "a2V5", 4096));
  private static final MetadataRecord ACL =
      ToRecord.acl(
          new AclImage(
              new UUID(1, 1), (byte) 2, "t", (byte) 3, "User:ann", "*", (byte) 3, (byte) 3));

  private static final BrokerSecurity OPEN = new BrokerSecurity(false, Set.of());
  private static final BrokerSecurity LOGIN = new BrokerSecurity(false, Set.of("PLAINTEXT"));
  private static final BrokerSecurity AUTHORIZER = new BrokerSecurity(true, Set.of());
  private static final MetadataRecord EARLIER_RELEASE = Images.broker(2, Optional.empty(), false);

  /** Its listener's name says nothing about its protocol. */
  private static MetadataRecord broker(BrokerSecurity security) {
    return ToRecord.broker(
        new BrokerImage(
            1,
            "broker",
            1,
            new UUID(1, 1),
            List.of(new Endpoint("PLAINTEXT", Optional.of("host"), 9092)),
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            List.of(),
            new TreeMap<>(BrokerFacts.withSecurity(Map.of(), security))));
  }

  private static LoginRule rule(
      boolean isBroker, Optional<Boolean> setting, MetadataRecord... records) {
    ClusterImage image = Images.apply(Images.cluster(), records);
    return new LoginRule(BrokerConfig.DEFAULTS, "self", isBroker, setting, () -> image);
  }

  private static LoginRule visualizer(MetadataRecord... records) {
    return rule(false, Optional.empty(), records);
  }

  private static void assertClosed(String why, LoginRule rule) {
    assertTrue(rule.isRequired());
    assertFalse(showsPayroll(rule));
    assertTrue(rule.closure().orElseThrow().contains(why), rule.closure()::toString);
  }

  private static boolean showsPayroll(LoginRule rule) {
    return rule.restrict(Authorizer.ALLOW_ALL)
        .may(
            new Principal("User", "ann"),
            InetAddress.getLoopbackAddress(),
            Operation.READ,
            ResourceType.TOPIC,
            "payroll");
  }

  @Test
  void loginIsNeededWhenABrokerHasRecordedThatWhateverItsListenerIsCalled() {
    assertTrue(visualizer(broker(LOGIN)).isRequired());
    assertTrue(showsPayroll(visualizer(broker(LOGIN), USER)));
    assertEquals(List.of(), visualizer(broker(LOGIN)).openListeners());
    assertTrue(rule(false, Optional.of(false), broker(LOGIN)).isRequired());

    assertFalse(visualizer(broker(OPEN), USER, ACL).isRequired());
    assertEquals(List.of("PLAINTEXT"), visualizer(broker(OPEN)).openListeners());
  }

  @Test
  void nodeThatCannotCheckPermissionsShowsNothing() {
    assertClosed("no authorizer", visualizer(broker(AUTHORIZER), USER));
    assertClosed("no authorizer", rule(false, Optional.of(false), EARLIER_RELEASE, USER, ACL));
    assertClosed("no authorizer", visualizer(ACL));
  }

  @Test
  void pageIsClosedWhileTheNodeDoesNotKnow() {
    assertClosed(
        "the registration of broker 2 doesn't say", visualizer(broker(OPEN), EARLIER_RELEASE));
    assertClosed("no broker is registered", visualizer(USER));
    assertClosed(
        "no metadata",
        new LoginRule(
            BrokerConfig.DEFAULTS, "self", false, Optional.empty(), () -> ClusterImage.EMPTY));
    assertFalse(visualizer().isRequired(), "controllers alone have nothing to protect");
  }

  @Test
  void settingSaysWhatABrokerOfAnEarlierReleaseDoesNot() {
    assertFalse(rule(false, Optional.of(false), EARLIER_RELEASE).isRequired());
    assertTrue(rule(false, Optional.of(true), EARLIER_RELEASE).isRequired());
    assertTrue(showsPayroll(rule(false, Optional.of(true), EARLIER_RELEASE)));
  }

  @Test
  void onABrokerWithoutAnAuthorizerEverythingIsAllowed() {
    LoginRule rule = rule(true, Optional.empty(), EARLIER_RELEASE, ACL);
    assertTrue(showsPayroll(rule));
    assertFalse(rule.isRequired());
  }
}
