package io.gofka.common;

/** A check of bearer tokens that a setting switches on or off. */
public enum TokenDemand {
  /** The provider doesn't say that the user's name is unverified. */
  VERIFIED_NAME,
  /** The token doesn't say that it is an ID token. */
  ACCESS_TOKEN,
  /** The token has the claim with the user's groups. */
  GROUPS_CLAIM
}
