package io.gofka.cli.mirror;

import io.gofka.mirror.login.LoginMachine.AwsKeys;
import picocli.CommandLine.Option;

/** For the commands that read the source from this machine. A mixin. */
final class AwsRoleOption {
  @Option(
      names = "--aws-role",
      description =
          "For a source with AWS IAM: look for keys wherever Amazon's tools do, also in the default"
              + " profile and the role of this pod or instance. Without it, the keys come from"
              + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or from awsProfileName.")
  private boolean awsRole;

  AwsKeys keys() {
    return awsRole ? AwsKeys.ANYWHERE : AwsKeys.NAMED_PROFILE;
  }
}
