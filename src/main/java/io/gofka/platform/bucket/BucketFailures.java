package io.gofka.platform.bucket;

import io.gofka.common.http.HttpProxy;
import io.gofka.platform.config.RemoteConfig;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Cause and remedy of each way in which a call can fail, in one sentence.
 *
 * @param proxy through which the call was sent
 */
record BucketFailures(RemoteConfig config, BucketAddress address, Optional<HttpProxy> proxy) {
  static final String VERSIONING = "question about versioning";

  BucketFailures through(Optional<HttpProxy> used) {
    return new BucketFailures(config, address, used);
  }

  BucketException ofAnswer(String action, String key, Refusal refusal) {
    if (refusal.code().equals("NoSuchKey") && (action.equals("get") || action.equals("delete"))) {
      return BucketException.missingObject(key);
    }
    String sentence = explain(action, key, refusal).getMessage() + refusal.quoted();
    return switch (refusal.code()) {
      case "InvalidRange" -> BucketException.shortObject(sentence);
      case "InvalidObjectState" -> BucketException.archivedObject(sentence);
      default -> new BucketException(sentence);
    };
  }

  private BucketException explain(String action, String key, Refusal refusal) {
    if (action.equals(VERSIONING) && refusal.code().equals("AccessDenied")) {
      return because(
          "doesn't tell these keys whether it keeps versions", "allow them s3:GetBucketVersioning");
    }
    if (refusal.isWrongRegion()) {
      return because(
          "is not in the region " + address.regions().get(0),
          "set gofka.remote.region to " + refusal.region().orElse("its region"));
    }
    if (refusal.code().matches("(?i)kms.*") || refusal.message().matches(".*\\bkms:[A-Z].*")) {
      return because(
          "can't use its KMS key to " + action + " objects",
          "enable the key, allow the broker kms:GenerateDataKey and kms:Decrypt on it, and check gofka.remote.kms.key.id");
    }
    return switch (refusal.code()) {
      case "NoSuchBucket" -> because("doesn't exist", "create it, or correct gofka.remote.bucket");
      case "NoSuchKey" ->
          because(
              "answers a " + action + " with NoSuchKey",
              "give the server without the bucket's name in " + address.endpointSource());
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
              "allow them to get, put, list and delete"
                  + (action.equals("put")
                      ? ", and if a policy demands encryption, set gofka.remote.encryption or gofka.remote.kms.key.id"
                      : ""));
      case "SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired" ->
          because("must be named in the host name", "set gofka.remote.addressing to virtual");
      case "RequestTimeTooSkewed" ->
          because("has another time than this broker", "synchronize the clocks of both");
      case "InvalidRange" ->
          because("has fewer bytes in " + key + " than were uploaded", "restore that object");
      case "InvalidObjectState" ->
          because("has archived " + key, "restore it, and remove the rule that archives objects");
      case "BadDigest", "InvalidDigest" ->
          because(
              "has received other bytes for " + key + " than were checked",
              "check this broker's disk and the network");
      default -> explainStatus(action, refusal.status(), refusal.code());
    };
  }

  private BucketException explainStatus(String action, int status, String code) {
    String cause = ("answers a " + action + " with " + status + " " + code).strip();
    if (proxy.isPresent() && code.isEmpty()) {
      return status == 407
          ? because(
              "can't be reached without the proxy's login",
              "give its user and password with " + proxy.get().source())
          : because(cause, checkConnection());
    }
    if (status >= 500 || status == 429) {
      return because(cause, "if that lasts, check the server's state and load");
    }
    return code.isEmpty()
        ? notS3()
        : because(cause, "check the bucket's policy and the settings gofka.remote.*");
  }

  private String checkConnection() {
    return proxy
        .map(
            it ->
                "check "
                    + it.source()
                    + " and the proxy's rules, or add the bucket's host to "
                    + it.directHostsSource())
        .orElse("check " + address.endpointSource() + ", the network, and that the server runs");
  }

  /** There was no answer, or none that can be used. */
  BucketException of(RuntimeException failure) {
    BucketException found = notS3();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case BucketException known -> {
          return known;
        }
        case UnknownHostException _ when proxy.isEmpty() -> {
          return because(
              "has a host name that isn't found",
              "check "
                  + address.endpointSource()
                  + ", gofka.remote.region, gofka.remote.addressing and DNS");
        }
        case CertificateException _, SSLPeerUnverifiedException _ -> {
          return because(
              "has a certificate that is expired, for another host or from an unknown authority",
              "use the host that it names, and give the PEM file of its CA in "
                  + RemoteConfig.TRUSTSTORE);
        }
        case SSLException _ ->
            found =
                because(
                    "can't be reached with TLS",
                    proxy.isPresent()
                        ? checkConnection()
                        : "check the port in "
                            + address.endpointSource()
                            + ", and whether it needs http://");
        case IOException _ ->
            found = because("can't be reached (" + cause.getMessage() + ")", checkConnection());
        default -> {}
      }
    }
    return found;
  }

  BucketException timeout(Duration timeout) {
    return because("hasn't answered in time (" + timeout.toSeconds() + " s)", checkConnection());
  }

  BucketException notS3() {
    return because(
        "is on a server that doesn't answer like S3",
        "check the port and the scheme in " + address.endpointSource());
  }

  BucketException noTrust(String cause) {
    return because("can't be used, because " + cause, "give the PEM file of its CA there");
  }

  BucketException noKeys() {
    return because(
        "needs keys, and this broker has found none",
        "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or set gofka.remote.credentials to aws");
  }

  BucketException noKeysInChain(String causes) {
    BucketException summary =
        because(
            "needs keys, and this broker has got none",
            "check its profile or role, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    return new BucketException(summary.getMessage() + " The sources of keys say: " + causes);
  }

  private BucketException because(String cause, String remedy) {
    String server =
        address.endpoint().map(URI::toString).orElse("Amazon S3")
            + proxy.map(it -> " (through the proxy " + it + ")").orElse("");
    return new BucketException(
        "The bucket " + config.bucket() + " at " + server + " " + cause + ": " + remedy + ".");
  }
}
