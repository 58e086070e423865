/**
 * A mirror's login at its source, where it differs from the login of any client. The properties
 * come from a request, so {@link LoginMachine} has what they may make a machine read and send.
 *
 * <p>{@link SecretReferences} says which values may be references. {@link OAuthLogin} gets bearer
 * tokens, {@link MskLogin} signs for Amazon MSK, also for commands, and {@link ReferencedKey} reads
 * a client certificate's key. {@link KerberosSourceLogin} limits the files of a login by GSSAPI.
 *
 * <h2>Options for AWS IAM</h2>
 *
 * <ul>
 *   <li>{@code awsProfileName} signs with that profile, and follows changes of its file. Brokers
 *       need {@code gofka.remote.credentials: aws}.
 *   <li>{@code awsRoleArn}, with {@code awsRoleExternalId}, assumes that role. Its keys are renewed
 *       after half of their lifetime, and serve until they expire while STS fails.
 *   <li>{@code awsRoleSessionName} is {@code gofka-mirror} by default, and {@code gofka} for a
 *       command.
 *   <li>{@code awsStsRegion} is the source's region by default, which comes from the broker's name
 *       or from {@code AWS_REGION}. The variable {@code AWS_ENDPOINT_URL_STS} names another
 *       endpoint.
 *   <li>{@code awsRoleAccessKeyId}, {@code awsRoleSecretAccessKey} and {@code awsRoleSessionToken}
 *       assume the role with these keys. They may be references.
 *   <li>{@code awsAddDefaultProviders}, {@code awsDebugCreds} and {@code awsShouldUseFips} may only
 *       be {@code false}: a login doesn't fall back to other keys. Other options are refused.
 * </ul>
 *
 * <p>Amazon's manual lists {@code AlterGroup} as required for {@code ReadData}, but a mirror joins
 * no group and commits no offset at the source.
 */
package io.gofka.mirror.login;
