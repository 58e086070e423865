package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Remedy;
import io.gofka.client.group.CoordinatorLink;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiMessage;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.function.Function;

/** Asks the coordinators of groups. */
public final class GroupCalls {
  private final AdminCalls calls;

  public GroupCalls(AdminCalls calls) {
    this.calls = calls;
  }

  /**
   * Asks the coordinator of a group, until the answer has no error that another attempt could cure.
   *
   * @param read takes what is wanted out of the response; throws the error of the response as an
   *     {@link ApiException}
   */
  public <R extends ApiMessage, T> Future<T> ask(String group, Call<R> call, Function<R, T> read) {
    CoordinatorLink coordinator =
        new CoordinatorLink(calls.cluster(), Objects.requireNonNull(group, "group"));
    return calls
        .repeat(
            call.key(),
            () ->
                coordinator
                    .send(call)
                    .map(read)
                    .onFailure(
                        cause -> {
                          if (cause instanceof ApiException refused
                              && Remedy.of(call.key(), refused.errorCode())
                                  == Remedy.FIND_COORDINATOR) {
                            coordinator.forget();
                          }
                        }))
        .eventually(coordinator::close);
  }

  static GofkaException noGroup(String name) {
    return new GofkaException.Refused(
        "there is no group " + name, ErrorCode.GROUP_ID_NOT_FOUND.toString());
  }
}
