package io.gofka.platform.bus;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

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
public final class Address<Q, R> {
  private final String name;

  /** What {@link #at} has returned, by number: most requests ask for such an address. */
  private final Map<Integer, Address<Q, R>> numbered = new ConcurrentHashMap<>();

  public Address(String name) {
    this.name = Objects.requireNonNull(name, "name");
  }

  public String name() {
    return name;
  }

  /**
   * The address of one of several verticles that answer the same kind of request, such as one log
   * shard.
   */
  public Address<Q, R> at(int number) {
    Address<Q, R> known = numbered.get(number);
    return known != null
        ? known
        : numbered.computeIfAbsent(number, first -> new Address<>(name + "." + first));
  }

  /**
   * This address on another broker. Answered by RpcVerticle, for the addresses that {@code
   * BrokerCalls} declares. Errors: those of this address; BROKER_NOT_AVAILABLE or REQUEST_TIMED_OUT
   * when that broker doesn't answer, or runs a release without the request.
   */
  public Address<ToBroker<Q>, R> elsewhere() {
    return new Address<>("rpc." + name);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Address<?, ?> that && name.equals(that.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
