/**
 * The event bus inside a node. {@link Bus} makes addresses typed, and passes messages by reference.
 * It knows no address: each feature lists its own in a class {@code …Addresses}, beside the records
 * that are sent there. {@link Address} says how to read such a list. {@link BusHandlers} withdraws
 * what a verticle has served, and {@link BrokerBus} sends a request to any broker. {@link Loop}
 * gives the bus, timers and workers to classes that don't know Vert.x.
 */
package io.gofka.platform.bus;
