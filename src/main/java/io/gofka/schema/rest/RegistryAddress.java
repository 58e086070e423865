package io.gofka.schema.rest;

import io.gofka.common.http.RestAddress;

/** Reads the URLs of a schema registry. */
public final class RegistryAddress {
  private RegistryAddress() {}

  /** See {@link RestAddress#of}. */
  public static RestAddress of(String urls) {
    return RestAddress.of(
        urls,
        "the URL of a schema registry must look like http://localhost:8080/registry or"
            + " https://user:password@host:8081");
  }
}
