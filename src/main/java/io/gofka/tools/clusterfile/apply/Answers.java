package io.gofka.tools.clusterfile.apply;

import io.gofka.client.GofkaException;
import io.gofka.common.ErrorCode;
import io.gofka.schema.RegistryException;
import io.gofka.tools.connect.ConnectException;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.util.function.Consumer;

/** Waits for answers. The client and the registry limit the time of each call. */
final class Answers {
  private Answers() {}

  static <T> T await(Uni<T> answer) {
    return answer.await().indefinitely();
  }

  static <T> T await(Future<T> answer) {
    return await(Uni.createFrom().completionStage(answer.toCompletionStage()));
  }

  /**
   * Runs calls that the cluster may refuse. Other failures are thrown, such as a missing answer:
   * each further call would wait as long.
   *
   * @param onRefused gets the reason
   */
  static void tolerateRefusal(Runnable calls, Consumer<String> onRefused) {
    catchRefusal(calls, refusal -> onRefused.accept(refusal.getMessage()));
  }

  /** The same, for a caller that needs the refusal itself. */
  static void catchRefusal(Runnable calls, Consumer<RuntimeException> onRefused) {
    try {
      calls.run();
    } catch (GofkaException | RegistryException | ConnectException failure) {
      if (!isRefusal(failure)) {
        throw failure;
      }
      onRefused.accept(failure);
    }
  }

  private static boolean isRefusal(RuntimeException failure) {
    if (failure instanceof ConnectException ofConnect) {
      return !ofConnect.isOfWorkers();
    }
    if (failure instanceof RegistryException refusal) {
      return !refusal.isTemporary() && refusal.status() != RegistryException.NOT_LOGGED_IN;
    }
    return failure instanceof GofkaException.Refused
        || (failure instanceof GofkaException.AccessDenied denied
            && denied.code().filter(code -> code.endsWith("_AUTHORIZATION_FAILED")).isPresent());
  }

  static boolean has(GofkaException failure, ErrorCode code) {
    return failure.code().filter(code.toString()::equals).isPresent();
  }
}
