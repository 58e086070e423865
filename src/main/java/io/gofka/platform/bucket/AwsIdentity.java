package io.gofka.platform.bucket;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whose keys an {@link AwsSigner} signs with. By default, the keys that a bucket's client finds.
 *
 * @param awsCredentials whether keys are looked for wherever Amazon's tools do, and not only in the
 *     environment
 * @param profile takes the place of those keys
 * @param role is assumed with those keys
 */
public record AwsIdentity(
    Map<String, String> environment,
    boolean awsCredentials,
    Optional<String> profile,
    Optional<Role> role) {
  /**
   * @param stsRegion empty for the region of the signed request
   * @param keys gives other keys to assume the role with, if there are any; may block
   */
  public record Role(
      String arn,
      String sessionName,
      Optional<String> externalId,
      Optional<String> stsRegion,
      Supplier<Optional<Keys>> keys) {}

  /**
   * @param sessionToken empty for keys that don't expire
   */
  public record Keys(String id, String secret, String sessionToken) {
    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  /** Without the environment, which has keys. */
  @Override
  public String toString() {
    return role.map(Role::arn).or(() -> profile).orElse("the default keys");
  }
}
