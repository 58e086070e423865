package io.gofka.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.common.http.Variables.Variable;
import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP proxy that the JVM's properties or the usual environment variables name.
 *
 * @param source the name of that property or variable
 * @param address empty if it can't be read, which matters only for the hosts that the proxy serves
 * @param user empty without a login
 * @param directHosts the entries of NO_PROXY and {@code http.nonProxyHosts}
 */
public record HttpProxy(
    String source, Optional<URI> address, String user, String password, List<String> directHosts) {
  private static final String NON_PROXY_HOSTS = "http.nonProxyHosts";
  private static final Pattern URL =
      Pattern.compile(
          "(?i)((?<scheme>https?)://|(?!\\w+://))((?<user>[^:]*)(:(?<password>.*))?@)?(?<server>[^/@]+)/?");

  /** Without a proxy for TLS, the proxy for plain HTTP is used, as by the AWS SDK. */
  public static Optional<HttpProxy> find(Variables variables, boolean forTls) {
    Optional<Variable> found =
        forTls
            ? variables.first(
                "https.proxyHost",
                "http.proxyHost",
                "https_proxy",
                "HTTPS_PROXY",
                "http_proxy",
                "HTTP_PROXY")
            : variables.first("http.proxyHost", "http_proxy", "HTTP_PROXY");
    try {
      return found.map(
          it -> isProperty(it.name()) ? ofProperties(it, variables) : ofUrl(it, variables));
    } catch (IllegalArgumentException malformed) { // Its message may have the password.
      return found.map(
          it -> new HttpProxy(it.name(), Optional.empty(), "", "", directHosts(it, variables)));
    }
  }

  /** The proxy that the JVM has selected for a request to this target. May block. */
  static HttpProxy selected(URI target, Proxy proxy, Variables variables) {
    InetSocketAddress server = (InetSocketAddress) proxy.address();
    boolean isSocks = proxy.type() == Proxy.Type.SOCKS;
    Optional<URI> address;
    try {
      address =
          Optional.of(
              new URI(
                  isSocks ? "socks5" : "http",
                  null,
                  server.getHostString(),
                  server.getPort(),
                  null,
                  null,
                  null));
    } catch (URISyntaxException malformed) {
      address = Optional.empty();
    }
    ProxyLogin login =
        isSocks
            ? ProxyLogin.ofSocks(server, variables)
            : ProxyLogin.ofHttp(server, target, variables);
    return new HttpProxy(
        target.getScheme() + ".proxyHost", address, login.user(), login.password(), List.of());
  }

  /** For a request that needs this proxy although it has no address. */
  public String addressRemedy() {
    return "give %s, or add the host to %s"
        .formatted(
            isProperty(source)
                ? "a host name there, and a number as its port"
                : "an address such as http://user:password@proxy.internal:3128, with % as %25",
            directHostsSource());
  }

  private static boolean isProperty(String name) {
    return name.endsWith(".proxyHost");
  }

  private static HttpProxy ofProperties(Variable host, Variables variables) {
    String prefix = host.name().replace("Host", "");
    String defaultPort = prefix.startsWith("https") ? "443" : "80";
    String port = variables.first(prefix + "Port").map(Variable::value).orElse(defaultPort);
    return new HttpProxy(
        host.name(),
        Optional.of(address("http", host.value() + ":" + port)),
        variables.text(prefix + "User"),
        variables.text(prefix + "Password"),
        directHosts(host, variables));
  }

  private static HttpProxy ofUrl(Variable url, Variables variables) {
    Matcher parts = URL.matcher(url.value());
    if (!parts.matches()) {
      throw new IllegalArgumentException("no URL");
    }
    // The AWS SDK ignores the scheme in HTTP_PROXY, so a wrong scheme there must do no harm.
    boolean hasTls =
        url.name().equalsIgnoreCase("HTTPS_PROXY")
            && "https".equalsIgnoreCase(parts.group("scheme"));
    return new HttpProxy(
        url.name(),
        Optional.of(address(hasTls ? "https" : "http", parts.group("server"))),
        decoded(parts.group("user")),
        decoded(parts.group("password")),
        directHosts(url, variables));
  }

  private static URI address(String scheme, String server) {
    URI uri = URI.create(scheme + "://" + server);
    if (uri.getHost() == null || uri.getPort() == 0 || uri.getPort() > 65_535) {
      throw new IllegalArgumentException("no host and port");
    }
    return uri.getPort() > 0
        ? uri
        : address(scheme, server + (scheme.equals("https") ? ":443" : ":80"));
  }

  private static String decoded(String part) {
    return URLDecoder.decode(Objects.requireNonNullElse(part, "").replace("+", "%2B"), UTF_8);
  }

  private static List<String> directHosts(Variable proxy, Variables variables) {
    String noProxy = variables.first("no_proxy", "NO_PROXY").map(Variable::value).orElse("");
    String list = (isProperty(proxy.name()) ? "" : noProxy + ",") + variables.text(NON_PROXY_HOSTS);
    return List.of(list.toLowerCase(Locale.ROOT).split("[,|\\s]+"));
  }

  boolean isSocks() {
    return address.filter(it -> it.getScheme().equals("socks5")).isPresent();
  }

  public static boolean isLoopback(String host) {
    return host.matches("localhost|127[.\\d]+|\\[::1]");
  }

  /** Whether requests to this server pass through the proxy. No name is resolved for this. */
  public boolean serves(String host, int port) {
    String name = host.toLowerCase(Locale.ROOT);
    return !isLoopback(name)
        && directHosts.stream()
            .map(entry -> entry.replaceFirst(":" + port + "$", ""))
            .noneMatch(entry -> isInDomain(name, entry) || isInNetwork(name, entry));
  }

  private boolean isInDomain(String host, String entry) {
    String subdomains = isProperty(source) ? "" : "(.*\\.)?"; // Java's own list needs a star.
    String domain = Pattern.quote(entry.replaceFirst("^\\.", "")).replace("*", "\\E.*\\Q");
    return !entry.isEmpty() && host.matches(subdomains + domain);
  }

  private static boolean isInNetwork(String host, String entry) {
    String first = entry.replaceFirst("/\\d{1,3}$", "");
    byte[] network = NetUtil.createByteArrayFromIpAddressString(first);
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    if (network == null || address == null || network.length != address.length) {
      return false;
    }
    int hostBits =
        first.equals(entry)
            ? 0
            : Byte.SIZE * network.length - Integer.parseInt(entry.substring(first.length() + 1));
    return new BigInteger(1, network).xor(new BigInteger(1, address)).bitLength() <= hostBits;
  }

  /** Where a user names the hosts that are reached without this proxy. */
  public String directHostsSource() {
    return isProperty(source) ? NON_PROXY_HOSTS : "NO_PROXY";
  }

  /** Without the login. */
  @Override
  public String toString() {
    return address.map(URI::getAuthority).orElse("in " + source);
  }
}
