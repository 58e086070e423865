package io.gofka.dashboard.login.sso;

/** Why a browser gives up its session. */
enum Ending {
  /** The refresh token is revoked. */
  LOGOUT,

  /** The refresh token isn't revoked, because the new login may share its grant at the provider. */
  NEW_LOGIN
}
