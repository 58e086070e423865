package io.gofka.common.http;

import io.gofka.common.http.Routes.Route;

/** When a {@link JdkRequest} takes the place of Vert.x's client on a route. */
enum JdkUse {
  /** For requests that must not be sent twice. */
  NEVER,
  /** At a proxy that Vert.x's client can't pass. */
  AT_PROXIES,
  /** Wherever the JDK can, so that the defaults of {@code HttpsURLConnection} apply. */
  ALWAYS;

  /**
   * For requests that may be sent twice.
   *
   * @throws IllegalArgumentException when the setting is neither true nor false
   */
  static JdkUse of(Variables variables) {
    return variables.isTrue("gofka.token.jdk.http", "GOFKA_TOKEN_JDK_HTTP") ? ALWAYS : AT_PROXIES;
  }

  boolean goesFirst(Route route, Variables variables) {
    boolean isSocks4 =
        isSocks(route) && "4".equals(variables.properties().getProperty("socksProxyVersion"));
    return canPass(route) && (this == ALWAYS || isSocks4);
  }

  /**
   * After Vert.x's client has got no connection, or no answer from the provider.
   *
   * @param demandsLogin the proxy has answered with the status 407
   */
  boolean takesOver(Route route, boolean demandsLogin) {
    return canPass(route) && route.proxy().isPresent() && (demandsLogin || isSocks(route));
  }

  /** The JDK speaks no TLS with a proxy. */
  private boolean canPass(Route route) {
    return this != NEVER
        && route.proxy().stream()
            .allMatch(
                proxy -> proxy.address().filter(it -> !it.getScheme().equals("https")).isPresent());
  }

  private static boolean isSocks(Route route) {
    return route.proxy().filter(HttpProxy::isSocks).isPresent();
  }
}
