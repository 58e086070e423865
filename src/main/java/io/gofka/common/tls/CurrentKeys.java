package io.gofka.common.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager whose keys can be replaced. A handshake asks for an alias, and then for its key and
 * its certificates; the alias has the number of its generation, so that both belong together even
 * if the keys are replaced in between.
 */
final class CurrentKeys extends X509ExtendedKeyManager {
  private record Generation(int number, X509ExtendedKeyManager keys) {
    String prefix() {
      return number + ":";
    }
  }

  /** The current one, and the one before. */
  private volatile List<Generation> generations;

  CurrentKeys(X509ExtendedKeyManager first) {
    generations = List.of(new Generation(0, first));
  }

  /** For one thread at a time. */
  void replace(X509ExtendedKeyManager next) {
    Generation before = generations.get(0);
    generations = List.of(new Generation(before.number() + 1, next), before);
  }

  private String choose(Function<X509ExtendedKeyManager, String> choice) {
    Generation now = generations.get(0);
    String alias = choice.apply(now.keys());
    return alias == null ? null : now.prefix() + alias;
  }

  private String[] list(Function<X509ExtendedKeyManager, String[]> choice) {
    Generation now = generations.get(0);
    String[] aliases = choice.apply(now.keys());
    return aliases == null
        ? null
        : Arrays.stream(aliases).map(alias -> now.prefix() + alias).toArray(String[]::new);
  }

  private <T> T find(String alias, BiFunction<X509ExtendedKeyManager, String, T> part) {
    for (Generation generation : generations) {
      if (alias != null && alias.startsWith(generation.prefix())) {
        return part.apply(generation.keys(), alias.substring(generation.prefix().length()));
      }
    }
    return null;
  }

  @Override
  public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
    return choose(keys -> keys.chooseEngineClientAlias(types, issuers, engine));
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    return choose(keys -> keys.chooseEngineServerAlias(type, issuers, engine));
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return choose(keys -> keys.chooseClientAlias(types, issuers, socket));
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return choose(keys -> keys.chooseServerAlias(type, issuers, socket));
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return list(keys -> keys.getClientAliases(type, issuers));
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    return list(keys -> keys.getServerAliases(type, issuers));
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    return find(alias, X509ExtendedKeyManager::getCertificateChain);
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    return find(alias, X509ExtendedKeyManager::getPrivateKey);
  }
}
