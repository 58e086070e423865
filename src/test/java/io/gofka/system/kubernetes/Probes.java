package io.gofka.system.kubernetes;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** The HTTP requests of a kubelet, which checks no certificate. */
final class Probes {
  static final int NO_ANSWER = 0;

  private static final SSLSocketFactory ANY_SERVER = anyServer();

  private Probes() {}

  private static SSLSocketFactory anyServer() {
    TrustManager trustsAll =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type) {}

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trustsAll}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException failure) {
      throw new IllegalStateException(failure);
    }
  }

  static int status(String address, Container container, HTTPGetAction action) {
    int port =
        container.getPorts().stream()
            .filter(named -> named.getName().equals(action.getPort().getStrVal()))
            .findAny()
            .orElseThrow()
            .getContainerPort();
    String scheme = action.getScheme().toLowerCase(Locale.ROOT);
    try {
      var request =
          (HttpURLConnection)
              URI.create(scheme + "://" + address + ":" + port + action.getPath())
                  .toURL()
                  .openConnection();
      if (request instanceof HttpsURLConnection secure) {
        secure.setSSLSocketFactory(ANY_SERVER);
        secure.setHostnameVerifier((host, session) -> true);
      }
      request.setRequestProperty("Connection", "close");
      request.setConnectTimeout(1_000);
      int status = request.getResponseCode();
      request.disconnect();
      return status;
    } catch (IOException unanswered) {
      return NO_ANSWER;
    }
  }
}
