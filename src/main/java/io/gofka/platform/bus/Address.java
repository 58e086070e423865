package io.gofka.platform.bus;

import java.util.Objects;

/**
 * Where one kind of request is answered. The type parameters make the compiler check the message
 * and its reply.
 *
 * <p>The javadoc of each address says, in this order: what is requested or announced, which class
 * answers or announces it, and which errors there are. A request that fails does so with an {@link
 * io.gofka.common.ApiException}. Any request can fail with the two errors of {@link Bus}:
 * REQUEST_TIMED_OUT and COORDINATOR_NOT_AVAILABLE. "Errors in the results" are error codes of
 * single partitions, groups or members in a reply that succeeds.
 *
 * @param <Q> message
 * @param <R> reply
 */
public record Address<Q, R>(String name) {
  public Address {
    Objects.requireNonNull(name, "name");
  }

  /**
   * The address of one of several verticles that answer the same kind of request, such as one log
   * shard.
   */
  public Address<Q, R> at(int number) {
    return new Address<>(name + "." + number);
  }

  /**
   * This address on another broker. Answered by RpcVerticle, for the addresses that {@code
   * BrokerCalls} declares. Errors: those of this address; BROKER_NOT_AVAILABLE or REQUEST_TIMED_OUT
   * when that broker doesn't answer, or runs a release without the request.
   */
  public Address<ToBroker<Q>, R> elsewhere() {
    return new Address<>("rpc." + name);
  }
}
