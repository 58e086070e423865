package io.gofka.tools.doctor.cluster;

import io.gofka.common.Words;
import io.gofka.protocol.message.DescribeNodesResponse.DescribedNode;
import io.gofka.tools.doctor.Cause;
import io.gofka.tools.doctor.Check;
import io.gofka.tools.doctor.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the logins by which a user of a node takes another name, or escapes a Deny. */
final class LoginChecks {
  /** The claims in which providers send their own ids of users and clients. */
  private static final Set<String> PROVIDERS_CLAIMS =
      Set.of("sub", "oid", "uid", "client_id", "azp", "appid", "cid");

  private final List<Finding> found = new ArrayList<>();

  private LoginChecks() {}

  /** Each text continues "On node 1, ". */
  static List<Finding> of(DescribedNode node, AccessRules rules) {
    LoginChecks checks = new LoginChecks();
    checks.judgeNames(node, rules);
    checks.judgeGroups(node, rules);
    return checks.found;
  }

  private void judgeNames(DescribedNode node, AccessRules rules) {
    for (String claim : node.userClaims()) {
      if (!PROVIDERS_CLAIMS.contains(claim)) {
        warn(
            Cause.EDITABLE_USER_CLAIM,
            "a token's claim %s names the user. If the provider lets people change that claim, they can take another user's rights."
                .formatted(claim),
            "Set login.oauth.claim to a claim that only the provider sets, such as sub, and name users by it in ACLs and super.users.");
      }
    }
    if (node.acceptsAnyIssuer()) {
      warn(
          Cause.ANY_ISSUER,
          "the issuer of tokens isn't checked, so other tenants of the provider may get in.",
          "Set login.oauth.issuer.");
    }
    if (node.kerberosKeepsCase() && rules.deniesByName()) {
      warn(
          Cause.KERBEROS_KEEPS_CASE,
          "a Kerberos rule keeps the case of names. Active Directory gives ann a ticket as ANN, too, which escapes the ACLs that deny ann.",
          "Write the users in lower case in ACLs, user groups, quotas and super.users. Then end each rule of sasl.kerberos.principal.to.local.rules with /L, and replace DEFAULT (docs/kerberos.md).");
    }
  }

  private void judgeGroups(DescribedNode node, AccessRules rules) {
    if (node.groupsClaimOptional() && !rules.groupDenials().isEmpty()) {
      warn(
          Cause.GROUPS_CLAIM_OPTIONAL,
          "a token without the claim for groups escapes the ACLs that deny a user group.",
          "Let the provider send the claim to every user, and set login.oauth.groups_required.");
    }
    List<String> empty = node.groupsClaimUnset() ? rules.deniedEmptyGroups() : List.of();
    if (!empty.isEmpty()) {
      warn(
          Cause.GROUPS_CLAIM_UNSET,
          "the groups in tokens don't count, so the ACLs that deny %s apply to nobody."
              .formatted(Words.list(empty)),
          "Set login.oauth.groups_claim and login.oauth.groups_required, or list the members with gofka user-groups.");
    }
    List<String> allowed = node.hasLoginsWithoutGroups() ? rules.allowedWithoutGroups() : List.of();
    if (!allowed.isEmpty()) {
      warn(
          Cause.LOGIN_WITHOUT_GROUPS,
          "a login by password, certificate or Kerberos lacks the provider's groups, and ACLs allow %s what a user group is denied."
              .formatted(Words.list(allowed)),
          "Give these permissions to user groups instead, or list all groups of these users with gofka user-groups.");
    }
  }

  private void warn(Cause cause, String text, String remedy) {
    found.add(Finding.warning(Check.ACCESS, cause, text, remedy));
  }
}
