package io.gofka.node.config.environment;

import static io.gofka.node.config.LoginSettings.DEFAULT_PASSWORD;

import io.gofka.node.config.GivenSettings;
import io.gofka.node.config.LoginKeys;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.Origin;
import io.gofka.node.config.Setting;
import io.gofka.platform.config.JaasModule;
import io.gofka.platform.config.SecurityProtocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The users that the variables of Bitnami's image create: for PLAIN as options of each listener,
 * and for SCRAM once, like {@code login.users}.
 */
final class BitnamiUsers {
  static final String USERS = "KAFKA_CLIENT_USERS";
  static final String PASSWORDS = "KAFKA_CLIENT_PASSWORDS";

  private static final String CONTROLLER_PASSWORD = "KAFKA_CONTROLLER_PASSWORD";
  private static final String CONTROLLER_USER = "KAFKA_CONTROLLER_USER";
  private static final String BROKER_USER = "KAFKA_INTER_BROKER_USER";
  private static final String BROKER_PASSWORD = "KAFKA_INTER_BROKER_PASSWORD";

  static final List<String> VARIABLES =
      List.of(USERS, PASSWORDS, BROKER_USER, BROKER_PASSWORD, CONTROLLER_USER, CONTROLLER_PASSWORD);

  private static final String DEFAULT_USER = "user";
  private static final String DEFAULT_CONTROLLER = "controller_user";

  /** A user, with the place that names it. */
  private record User(String name, String password, Origin where, Setting.Form form) {
    Setting sets(String key, String value) {
      return new Setting(key, value, where, form);
    }
  }

  private final Environment environment;
  private final GivenSettings given;
  private final boolean withDefaults;
  private final boolean plainByFile;

  /**
   * @param withDefaults whether the image's default logins apply where no others are given
   * @param plainByFile whether the image would take the PLAIN users from a JAAS file instead
   */
  BitnamiUsers(
      Environment environment, GivenSettings given, boolean withDefaults, boolean plainByFile) {
    this.environment = environment;
    this.given = given;
    this.withDefaults = withDefaults;
    this.plainByFile = plainByFile;
  }

  void read() {
    List<String> ofControllers = given.list(GivenSettings.CONTROLLER_NAMES);
    List<String> ofClients = new ArrayList<>(given.listeners(SecurityProtocol::sasl));
    ofClients.removeAll(ofControllers);
    if (ofClients.isEmpty()) {
      noteIgnored(List.of(USERS, PASSWORDS, BROKER_USER, BROKER_PASSWORD), "for clients");
    } else {
      readClients(ofClients);
    }
    List<String> withLogin =
        ofControllers.stream()
            .filter(name -> given.protocolOf(name).filter(SecurityProtocol::sasl).isPresent())
            .toList();
    if (withLogin.isEmpty()) {
      noteIgnored(List.of(CONTROLLER_USER, CONTROLLER_PASSWORD), "of controllers");
    }
    withLogin.forEach(this::readController);
  }

  private void noteIgnored(List<String> variables, String listener) {
    variables.stream()
        .flatMap(name -> environment.get(name).stream())
        .forEach(it -> given.note(it.ignored("no listener " + listener + " asks for a login")));
  }

  private void readClients(List<String> listeners) {
    List<User> named = users(USERS, PASSWORDS, DEFAULT_USER);
    List<User> clients = named.isEmpty() && withDefaults ? defaultUser() : named;
    String between = given.list("inter.broker.listener.name").stream().findAny().orElse("INTERNAL");
    for (String listener : listeners) {
      List<User> all = new ArrayList<>(clients);
      admitByScram(clients, given.mechanisms(listener));
      if (listener.equals(between)) {
        List<User> brokers = users(BROKER_USER, BROKER_PASSWORD, DEFAULT_USER);
        admitByScram(brokers, given.list("sasl.mechanism.inter.broker.protocol"));
        all.addAll(brokers);
      }
      if (!all.isEmpty() && given.mechanisms(listener).contains("PLAIN")) {
        putModule(listener, "PLAIN", all.get(0), asOptions(all));
      }
    }
  }

  /** A broker has this login, too, although it doesn't have the listener. */
  private void readController(String listener) {
    List<String> mechanisms = given.list("sasl.mechanism.controller.protocol");
    if (mechanisms.isEmpty()) {
      return;
    }
    List<User> users = users(CONTROLLER_USER, CONTROLLER_PASSWORD, DEFAULT_CONTROLLER);
    boolean hasLogin =
        given.kafka(JaasOption.settingOf(listener, mechanisms.get(0))).isPresent()
            || given.find(LoginKeys.JAAS_FILE.name()).isPresent();
    if (users.isEmpty() && withDefaults && !hasLogin) {
      users = List.of(defaultLogin(DEFAULT_CONTROLLER, CONTROLLER_PASSWORD));
    }
    for (User user : users) {
      boolean plain = mechanisms.get(0).equals("PLAIN");
      Map<String, String> options = plain ? asOptions(users) : new LinkedHashMap<>();
      options.put("password", user.password());
      putModule(listener, mechanisms.get(0), user, options);
      String offered = GivenSettings.ofListener(listener, "sasl.enabled.mechanisms");
      given.putIfAbsent(user.sets(NodeConfigReader.KAFKA + offered, mechanisms.get(0)));
      admitByScram(users, mechanisms);
    }
  }

  /** The users of two variables with lists; none if neither is set. */
  private List<User> users(String ofNames, String ofPasswords, String defaultName) {
    Optional<Variable> any = environment.get(ofNames).or(() -> environment.get(ofPasswords));
    if (any.isEmpty()) {
      return List.of();
    }
    List<String> names = items(ofNames, defaultName);
    List<String> passwords = items(ofPasswords, DEFAULT_PASSWORD);
    if (names.size() != passwords.size()) {
      given.refuse(
          any.get().where(),
          "each user needs one password, but %s has %s and %s has %s; commas, semicolons and blanks separate them"
              .formatted(ofNames, names.size(), ofPasswords, passwords.size()));
      return List.of();
    }
    if (environment.get(ofPasswords).isEmpty()) {
      noteDefaultPassword(names.get(0), ofPasswords);
    }
    List<User> users = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      users.add(
          new User(names.get(i), passwords.get(i), any.get().where(), Setting.Form.ENVIRONMENT));
    }
    return users;
  }

  private List<String> items(String variable, String byDefault) {
    String text = environment.get(variable).map(Variable::value).orElse(byDefault);
    boolean list = variable.equals(USERS) || variable.equals(PASSWORDS);
    return list ? List.of(text.split("[,;\\s]+")) : List.of(text);
  }

  private List<User> defaultUser() {
    boolean others =
        given.hasKey(key -> LoginKeys.isUser(key) || isLoginOfClients(key))
            || given.find(LoginKeys.JAAS_FILE.name()).isPresent();
    return others ? List.of() : List.of(defaultLogin(DEFAULT_USER, USERS + " and " + PASSWORDS));
  }

  private User defaultLogin(String name, String remedy) {
    noteDefaultPassword(name, remedy);
    return new User(name, DEFAULT_PASSWORD, BitnamiImage.DEFAULT, Setting.Form.YAML);
  }

  private boolean isLoginOfClients(String key) {
    return key.endsWith("sasl.jaas.config")
        && given.list(GivenSettings.CONTROLLER_NAMES).stream()
            .noneMatch(name -> key.contains(GivenSettings.ofListener(name, "")));
  }

  private void noteDefaultPassword(String user, String remedy) {
    given.note(
        "The user \"%s\" has the default password of Bitnami's image, which everybody knows; set %s. SCRAM keeps the first password until you run 'gofka users set' or 'gofka users remove'."
            .formatted(user, remedy));
  }

  private static Map<String, String> asOptions(List<User> users) {
    Map<String, String> options = new LinkedHashMap<>();
    users.forEach(user -> options.put("user_" + user.name(), user.password()));
    return options;
  }

  private void putModule(String listener, String mechanism, User by, Map<String, String> options) {
    String key = NodeConfigReader.KAFKA + JaasOption.settingOf(listener, mechanism);
    Optional<String> other =
        given
            .find(key)
            .map(setting -> setting.where().toString())
            .or(() -> Optional.of("its JAAS file").filter(it -> plainByFile));
    if (other.isPresent()) {
      given.note(
          "For %s, the listener %s has the logins of %s, not those of %s."
              .formatted(mechanism, listener, other.get(), by.where()));
    } else {
      String module = mechanism.equals("PLAIN") ? "plain.Plain" : "scram.Scram";
      given.put(
          by.sets(
              key,
              new JaasModule("org.apache.kafka.common.security." + module + "LoginModule", options)
                  .text()));
    }
  }

  private void admitByScram(List<User> users, List<String> mechanisms) {
    if (mechanisms.stream().anyMatch(mechanism -> mechanism.startsWith("SCRAM-"))) {
      users.forEach(it -> given.putIfAbsent(it.sets(LoginKeys.keyOf(it.name()), it.password())));
    }
  }
}
