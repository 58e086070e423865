/**
 * Groups of users, which ACLs name as {@code Group:payments}; without I/O. A node loads these
 * classes only if it has a claim for groups, or if its cluster uses groups.
 *
 * <p>A name has up to 255 characters, and the cluster lists a user in up to 500 groups. As in
 * Kafka, an ACL for {@code group:payments} in lower case is stored, but applies to nobody.
 *
 * <h2>The claim</h2>
 *
 * <ul>
 *   <li>The claim is a list of names, or a single name. An LDAP name such as {@code
 *       cn=payments,dc=shop} is a single group.
 *   <li>Without the claim, a token gives no groups. A node logs a warning for the first such token,
 *       with the claims that it has.
 *   <li>With Keycloak's path {@code /shop/eu}, the user is in {@code Group:shop/eu} and {@code
 *       Group:/shop/eu}, but not in {@code Group:shop}.
 *   <li>A login is refused if the claim has over 500 entries or an entry that is no name, because a
 *       group that is left out could be denied something.
 *   <li>A login is also refused if the claim is left out for its size, as Microsoft Entra ID does
 *       ({@code _claim_names} or {@code hasgroups}). Let the provider send only the groups that are
 *       assigned to the application, or use its roles.
 * </ul>
 *
 * <p>A node with the claim answers {@code DELEGATION_TOKEN_REQUEST_NOT_ALLOWED} if a client with a
 * bearer token creates or renews a delegation token, or if a client creates a token for another
 * user who has neither a SCRAM password nor a listed group.
 */
package io.gofka.platform.security.group;
