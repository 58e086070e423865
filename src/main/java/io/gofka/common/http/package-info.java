/**
 * HTTP to servers outside of the cluster. {@link io.gofka.common.http.IssuerHttp} sends all
 * requests to an identity provider: for nodes, the command line and the client. {@link
 * io.gofka.common.http.Routes} chooses between a direct connection and a proxy. {@link
 * io.gofka.common.http.HttpProxy} reads the proxy's settings, also for the bucket. {@link
 * io.gofka.common.http.RestConnection} sends the requests to a schema registry and to the workers
 * of Kafka Connect.
 *
 * <h2>Routes to an identity provider</h2>
 *
 * <ul>
 *   <li>HTTPS with {@code HTTPS_PROXY}: first direct, then the proxy.
 *   <li>HTTPS with {@code -Dhttps.proxyHost}: first the proxy, then direct.
 *   <li>Plain HTTP with {@code -Dhttp.proxyHost}: first direct, then the proxy. A proxy from an
 *       environment variable gets no plain HTTP.
 * </ul>
 *
 * <p>The second route is tried if the first route fails to connect, or takes more than 2 seconds.
 * Later requests begin with the route that has worked. For a schema registry, the proxy is tried
 * only after a direct connection has failed.
 *
 * <p>The login at a SOCKS 5 proxy is {@code -Djava.net.socks.username} and {@code
 * -Djava.net.socks.password}. If no property gives a login for the JVM's proxy, Gofka asks the
 * program's {@code java.net.Authenticator}, and sends that login without waiting for a challenge.
 * For HTTPS through an HTTP proxy, the {@code Authenticator} is asked only with {@code
 * -Djdk.http.auth.tunneling.disabledSchemes=""}, as by Java itself.
 *
 * <h2>Requests that the JDK sends</h2>
 *
 * <p>A client's request for a token goes through the JDK's {@code HttpURLConnection} if a proxy
 * answers with the status 407, if a SOCKS 5 handshake fails, or with {@code -DsocksProxyVersion=4}.
 * With {@code -Dgofka.token.jdk.http=true} or {@code GOFKA_TOKEN_JDK_HTTP=true}, it does so on
 * every route but a proxy with TLS. The JDK then uses the program's {@code Authenticator}, or
 * without one the login of the proxy's settings. It uses the default socket factory of {@code
 * HttpsURLConnection} unless the JAAS options have {@code ssl.*}, and its default host name
 * verifier.
 *
 * <h2>Which proxy counts</h2>
 *
 * <p>A network in {@code NO_PROXY} matches only an endpoint that is an IP address. Loopback
 * addresses are always reached directly. Without {@code HTTPS_PROXY}, {@code HTTP_PROXY} is used
 * for TLS, too. Java's {@code https.proxyHost}, {@code http.proxyHost} and {@code
 * http.nonProxyHosts} take precedence. Requests to Amazon's STS and single sign-on use the bucket's
 * proxy.
 */
package io.gofka.common.http;
