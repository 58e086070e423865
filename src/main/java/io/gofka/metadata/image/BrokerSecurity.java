package io.gofka.metadata.image;

import java.util.Set;

/**
 * What a broker demands of its clients. Nodes that aren't brokers demand the same at their page.
 *
 * @param authorizer whether it checks permissions
 * @param loginListeners names of its listeners that demand SASL or a client certificate
 */
public record BrokerSecurity(boolean authorizer, Set<String> loginListeners) {
  public BrokerSecurity {
    loginListeners = Set.copyOf(loginListeners);
  }
}
