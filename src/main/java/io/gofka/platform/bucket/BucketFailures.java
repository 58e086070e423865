package io.gofka.platform.bucket;

import io.gofka.platform.config.RemoteConfig;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Cause and remedy of each way in which a call can fail, in one sentence. */
record BucketFailures(RemoteConfig config) {
  private static final String CHECK_ENDPOINT =
      "check gofka.remote.endpoint, the network, and that the server runs";

  /** The server has answered with an error; {@code code} is empty if that is none of S3's. */
  BucketException ofAnswer(
      String action, String key, int status, String code, Optional<String> region) {
    return switch (code) {
      case "NoSuchKey" -> BucketException.missingObject(key);
      case "NoSuchBucket" -> because("doesn't exist", "create it, or correct gofka.remote.bucket");
      case "InvalidAccessKeyId", "AuthorizationQueryParametersError" ->
          because("doesn't know the access key", "correct AWS_ACCESS_KEY_ID");
      case "SignatureDoesNotMatch" ->
          because("refuses the secret key", "correct AWS_SECRET_ACCESS_KEY");
      case "ExpiredToken", "InvalidToken" ->
          because(
              "refuses the session token",
              "renew AWS_SESSION_TOKEN, or set gofka.remote.credentials to aws");
      case "AccessDenied" ->
          because(
              "doesn't allow these keys to " + action + " objects",
              "allow them to get, put, list and delete");
      case "RequestTimeTooSkewed" ->
          because("has another time than this broker", "synchronize the clocks of both");
      case "AuthorizationHeaderMalformed",
          "PermanentRedirect",
          "IllegalLocationConstraintException",
          "InvalidRegion" ->
          because(
              "is not in the region " + config.region(),
              "set gofka.remote.region to " + region.orElse("its region"));
      case "InvalidRange" ->
          because("has fewer bytes in " + key + " than were uploaded", "restore that object");
      case "InvalidObjectState" ->
          because("has archived " + key, "restore it, and remove the rule that archives objects");
      case "BadDigest", "InvalidDigest" ->
          because(
              "has received other bytes for " + key + " than were checked",
              "check this broker's disk and the network");
      default ->
          code.isEmpty() && status < 500 && status != 429
              ? notS3()
              : because(
                  ("answers a " + action + " with " + status + " " + code).strip(),
                  "look at the server's log and load");
    };
  }

  /** There was no answer, or none that can be used. */
  BucketException of(RuntimeException failure) {
    BucketException found = notS3();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BucketException known) {
        return known;
      } else if (cause instanceof UnknownHostException) {
        return because(
            "has a host name that isn't found",
            "check gofka.remote.endpoint, gofka.remote.region and DNS");
      } else if (cause instanceof CertificateException
          || cause instanceof SSLPeerUnverifiedException) {
        return because(
            "has a certificate that is expired, for another host or from an unknown authority",
            "use the host that it names, and give the PEM file of its CA in "
                + RemoteConfig.TRUSTSTORE);
      } else if (cause instanceof SSLException) {
        found =
            because(
                "can't be reached with TLS",
                "check the port in gofka.remote.endpoint, and whether it needs http://");
      } else if (cause instanceof IOException) {
        found = because("can't be reached (" + cause.getMessage() + ")", CHECK_ENDPOINT);
      }
    }
    return found;
  }

  BucketException timeout(Duration timeout) {
    return because("hasn't answered in time (" + timeout.toSeconds() + " s)", CHECK_ENDPOINT);
  }

  BucketException notS3() {
    return because(
        "is on a server that doesn't answer like S3",
        "check the port and the scheme in gofka.remote.endpoint");
  }

  BucketException noTrust(String cause) {
    return because("can't be used, because " + cause, "give the PEM file of its CA there");
  }

  BucketException noKeys() {
    return because(
        "needs keys, and this broker has found none",
        "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or "
            + (config.awsCredentials()
                ? "check its profile or role"
                : "set gofka.remote.credentials to aws"));
  }

  private BucketException because(String cause, String remedy) {
    String server = config.endpoint().map(URI::toString).orElse("Amazon S3");
    return new BucketException(
        "The bucket " + config.bucket() + " at " + server + " " + cause + ": " + remedy + ".");
  }
}
