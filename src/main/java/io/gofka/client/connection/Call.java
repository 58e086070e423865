package io.gofka.client.connection;

import io.gofka.common.Uuids;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.ApiRequest;
import java.util.Collection;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * A request to a node. Use {@link #of}, or a constructor if the request depends on the version.
 *
 * <p>A request that fails before it is sent doesn't release its record batches: the caller releases
 * them, or keeps them on the heap. Record batches in the response need no release.
 *
 * @param request creates the request for the highest version that both sides know
 * @param response class of the response to {@code key}
 * @param waitMs how long the node itself may wait before it answers, in addition to the time-out of
 *     every request
 * @param highestVersion to use even if both sides know higher ones
 */
public record Call<R extends ApiMessage>(
    ApiKey key,
    IntFunction<? extends ApiMessage> request,
    Class<R> response,
    int waitMs,
    int highestVersion) {
  public Call(
      ApiKey key, IntFunction<? extends ApiMessage> request, Class<R> response, int waitMs) {
    this(key, request, response, waitMs, key.highestVersion());
  }

  /** A request that the node answers at once. */
  public Call(ApiKey key, IntFunction<? extends ApiMessage> request, Class<R> response) {
    this(key, request, response, 0);
  }

  /** A request that is the same in all versions, and that the node answers at once. */
  public static <R extends ApiMessage> Call<R> of(ApiRequest<R> request) {
    return of(request, 0);
  }

  /** A request that is the same in all versions, and whose answer the node may delay. */
  public static <R extends ApiMessage> Call<R> of(ApiRequest<R> request, int waitMs) {
    ApiKey key = ApiKey.of(request.apiKey()).orElseThrow();
    return new Call<>(key, version -> request, request.responseType(), waitMs);
  }

  /**
   * For a request in which newer versions name topics by their ids only.
   *
   * <p>While a cluster is upgraded from a release before 2.8, its metadata has no topic ids yet,
   * though some nodes offer such versions already.
   *
   * @param firstWithIds the first of these versions
   * @param topicIds of all topics in the request; zero for an unknown one
   */
  public Call<R> namingTopics(int firstWithIds, Collection<UUID> topicIds) {
    return topicIds.contains(Uuids.ZERO)
        ? new Call<>(key, request, response, waitMs, firstWithIds - 1)
        : this;
  }

  /** The same request in no version above this. */
  public Call<R> upTo(int version) {
    return new Call<>(key, request, response, waitMs, Math.min(version, highestVersion));
  }
}
