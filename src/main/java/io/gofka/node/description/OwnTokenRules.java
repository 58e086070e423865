package io.gofka.node.description;

import static io.gofka.platform.config.BrokerNetworkKeys.LISTENERS;

import io.gofka.common.TokenDemand;
import io.gofka.dashboard.login.LoginRule;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.PageClientKeys;
import io.gofka.node.login.ProviderShell;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.SaslConfig;
import io.gofka.platform.config.SaslConfig.Bearer;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import java.util.List;
import java.util.stream.Stream;

/** Describes which bearer tokens a node's listeners and its page accept. */
final class OwnTokenRules {
  private OwnTokenRules() {}

  static void addTo(DescribedNode node, NodeConfig config, LoginRule logins) {
    BrokerConfig kafka = logins.config();
    Stream<Bearer> ofListeners =
        kafka.get(LISTENERS).stream()
            .filter(listener -> kafka.securityProtocolOf(listener.name()).isPresent())
            .map(listener -> kafka.listener(listener.name()))
            .filter(listener -> listener.securityProtocol().sasl())
            .flatMap(listener -> new SaslConfig(listener).bearer().stream());
    Stream<Bearer> ofPage =
        config.find(PageClientKeys.ID).stream()
            .map(id -> ProviderShell.listenerWithTokens(config.kafka()).tokenSettings());
    List<Bearer> all = Stream.concat(ofListeners, ofPage).toList();
    node.userClaims(all.stream().map(Bearer::claim).distinct().toList())
        .acceptsAnyIssuer(all.stream().anyMatch(bearer -> bearer.issuer().isEmpty()))
        .tokensEscapeDenials(
            all.stream().anyMatch(OwnTokenRules::hasOptionalGroups) && logins.deniesAnyGroup());
  }

  private static boolean hasOptionalGroups(Bearer bearer) {
    return bearer.groupsClaim().isPresent() && !bearer.demands().contains(TokenDemand.GROUPS_CLAIM);
  }
}
