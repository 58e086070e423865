package io.gofka.client.consume;

import io.gofka.client.ConsumerEvent;
import io.gofka.client.consume.order.HandlingRules;
import io.gofka.client.consume.order.HandlingRules.Lists;
import io.gofka.client.consume.order.HandlingRules.Order;
import io.gofka.client.group.Membership;
import io.gofka.client.group.Subscription;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.Place;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * What a user has said about a consumer.
 *
 * @param group empty until it is said
 * @param ifNoOffset said together with the group; empty for a queue
 * @param concurrency empty for the order of partitions
 */
record ConsumerPlan(
    Subscription subscription,
    Optional<String> group,
    Optional<Place> ifNoOffset,
    Optional<String> instanceId,
    OptionalInt concurrency,
    Optional<Lists> lists,
    HandlerPolicy policy,
    Optional<Consumer<ConsumerEvent>> listener) {

  static ConsumerPlan of(Subscription subscription) {
    return new ConsumerPlan(
        subscription,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        HandlerPolicy.FOREVER,
        Optional.empty());
  }

  ConsumerPlan withGroup(String name, Optional<Place> place) {
    return new ConsumerPlan(
        subscription, Optional.of(name), place, instanceId, concurrency, lists, policy, listener);
  }

  ConsumerPlan withInstanceId(String id) {
    return new ConsumerPlan(
        subscription, group, ifNoOffset, Optional.of(id), concurrency, lists, policy, listener);
  }

  ConsumerPlan withConcurrency(int handlers) {
    return new ConsumerPlan(
        subscription,
        group,
        ifNoOffset,
        instanceId,
        OptionalInt.of(handlers),
        lists,
        policy,
        listener);
  }

  ConsumerPlan withLists(Lists wanted) {
    return new ConsumerPlan(
        subscription,
        group,
        ifNoOffset,
        instanceId,
        concurrency,
        Optional.of(wanted),
        policy,
        listener);
  }

  ConsumerPlan withPolicy(HandlerPolicy chosen) {
    return new ConsumerPlan(
        subscription, group, ifNoOffset, instanceId, concurrency, lists, chosen, listener);
  }

  ConsumerPlan withListener(Consumer<ConsumerEvent> told) {
    return new ConsumerPlan(
        subscription, group, ifNoOffset, instanceId, concurrency, lists, policy, Optional.of(told));
  }

  /**
   * @throws IllegalStateException when no group is said, or a queue has an instance id
   */
  ConsumerPlan checked() {
    if (group.isEmpty()) {
      throw new IllegalStateException(
          "a consumer needs a group: say group(\"name\", earliest()) or latest() before it starts, or queue(\"name\");"
              + " to read without a group, use Gofka.read");
    }
    if (isQueue() && instanceId.isPresent()) {
      throw new IllegalStateException(
          "a queue has no instanceId, since its members own no partitions; leave it out, or use group(name, position)");
    }
    return this;
  }

  boolean isQueue() {
    return group.isPresent() && ifNoOffset.isEmpty();
  }

  Membership membership(String rack) {
    return new Membership(
        group.orElseThrow(),
        instanceId,
        subscription instanceof Subscription.ToPattern pattern
            ? new Subscription.ToPattern(pattern.names(), policy.deadLetterTopic())
            : subscription,
        ifNoOffset.orElseGet(Place.Latest::new),
        rack);
  }

  HandlingRules handlerRules() {
    if (concurrency.isPresent()) {
      return new HandlingRules(Order.KEY, concurrency.getAsInt(), lists);
    }
    return new HandlingRules(
        Order.PARTITION, lists.isPresent() || isQueue() ? 1 : HandlingRules.UNLIMITED, lists);
  }

  HandlingRules streamRules() {
    return new HandlingRules(Order.NONE, 0, lists);
  }
}
