package io.gofka.dashboard;

import io.gofka.common.Principal;
import io.gofka.dashboard.login.sso.Provider;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.audit.AuditLog;
import java.util.Optional;
import java.util.Set;

/**
 * What a node's configuration says about logins at its HTTP server.
 *
 * @param kafka the node's Kafka settings, without the dynamic ones
 * @param login true if one is needed whatever these settings are; empty when that isn't set
 * @param behindProxy whether passwords are taken over plain HTTP from other machines
 * @param chaosUsers who may cause faults
 * @param provider for single sign-on; empty without it
 */
public record PageSecurity(
    BrokerConfig kafka,
    boolean isBroker,
    Optional<Boolean> login,
    boolean behindProxy,
    Set<Principal> chaosUsers,
    Authorizer authorizer,
    AuditLog audit,
    Optional<Provider> provider) {
  public PageSecurity {
    chaosUsers = Set.copyOf(chaosUsers);
  }
}
