package io.gofka.dashboard.remote;

import static io.gofka.client.connection.Failures.toUser;

import io.gofka.client.GofkaException;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.tools.admin.UserGroupAdmin;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Makes the gaps of a polled cluster. */
final class Gaps {
  private static final Logger LOG = Loggers.of(Gaps.class);

  private Gaps() {}

  /**
   * @param consequence a sentence that says what is unknown; the reason follows
   */
  static Gap of(String consequence, Throwable failure) {
    if (Failures.isBug(failure)) {
      LOG.error("{} The cause is a bug.", consequence, failure);
    }
    Throwable cause = toUser(failure);
    if (cause instanceof GofkaException denied
        && denied.code().filter(code -> code.endsWith("_AUTHORIZATION_FAILED")).isPresent()) {
      return new Gap(
          Gap.Kind.FORBIDDEN,
          consequence + " This user lacks the permission (" + denied.code().orElseThrow() + ").");
    }
    // A refusal without a code is the client's own: it shares no version with the broker.
    boolean unsupported =
        UserGroupAdmin.isUnsupported(cause)
            || (cause instanceof GofkaException.Refused refused
                && refused.code().stream()
                    .allMatch(ErrorCode.UNSUPPORTED_VERSION.toString()::equals));
    return new Gap(
        unsupported ? Gap.Kind.UNSUPPORTED : Gap.Kind.FAILED,
        consequence + " " + Failures.sentence(cause));
  }

  static Gap of(String consequence, ErrorCode error) {
    return of(consequence, new ApiException(error, "the broker answers " + error));
  }

  static Optional<Gap> partial(String why) {
    return Optional.of(new Gap(Gap.Kind.PARTIAL, why));
  }

  /** The gap of a whole: the gravest gap of its pieces, and partial if a piece is known. */
  static Optional<Gap> ofAll(Stream<Optional<Gap>> pieces) {
    List<Optional<Gap>> all = pieces.toList();
    boolean someKnown =
        all.stream().anyMatch(gap -> gap.isEmpty() || gap.get().kind() == Gap.Kind.PARTIAL);
    return all.stream()
        .flatMap(Optional::stream)
        .max(Comparator.comparing(Gap::kind))
        .flatMap(
            gravest ->
                someKnown && gravest.kind() != Gap.Kind.PENDING
                    ? partial(gravest.why())
                    : Optional.of(gravest));
  }
}
