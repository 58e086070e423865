/**
 * Puts the parts of the client together behind {@link io.gofka.client.Gofka}. {@link
 * io.gofka.client.facade.ClientBuilder} reads the settings: each part has a class with its Kafka
 * names, defaults and ranges, from which {@code docs/client-settings.md} is made. What belongs
 * elsewhere is explained by {@code OtherProperties}. {@code Lifecycle} closes the parts in order.
 * {@link io.gofka.client.facade.ClientParts} opens them to a library on top of the client. {@code
 * marker} has an annotation for the build.
 */
package io.gofka.client.facade;
