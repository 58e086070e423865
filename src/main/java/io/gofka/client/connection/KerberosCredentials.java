package io.gofka.client.connection;

import com.sun.security.auth.module.Krb5LoginModule;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.kerberos.KerberosError;
import io.gofka.common.kerberos.KerberosOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.RefreshFailedException;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;

/**
 * A ticket-granting ticket, and the service tickets that the JDK has got with it. For any thread.
 *
 * @param subject has all these tickets
 * @param ticket the JDK erases its name and times when a login finds it expired
 */
record KerberosCredentials(
    Subject subject,
    KerberosTicket ticket,
    String principal,
    long startTimestampMs,
    long endTimestampMs) {
  /**
   * Reads the ticket cache, or else asks the KDC with the keytab. Blocks.
   *
   * @throws ClientException with cause and remedy
   */
  static KerberosCredentials obtain(KerberosOptions options) {
    Map<String, String> forModule = options.forModule();
    forModule.put("doNotPrompt", "true");
    Subject subject = new Subject();
    Krb5LoginModule module = new Krb5LoginModule();
    module.initialize(subject, null, new HashMap<>(), forModule);
    try {
      module.login();
      module.commit();
    } catch (LoginException | IllegalArgumentException failure) {
      // The module wants to ask for a name or password when it has found neither ticket nor key.
      throw String.valueOf(failure.getMessage()).startsWith("Unable to obtain")
          ? new ClientException(Kind.LOGIN_REFUSED, missing(options))
          : explained(failure, "");
    }
    return of(subject.getPrivateCredentials(KerberosTicket.class).iterator().next());
  }

  private static KerberosCredentials of(KerberosTicket ticket) {
    Subject subject = new Subject();
    subject.getPrincipals().add(ticket.getClient());
    subject.getPrivateCredentials().add(ticket);
    return new KerberosCredentials(
        subject,
        ticket,
        ticket.getClient().getName(),
        ticket.getStartTime().toInstant().toEpochMilli(),
        ticket.getEndTime().toInstant().toEpochMilli());
  }

  private static String missing(KerberosOptions options) {
    if (!options.usesKeytab()) {
      return "the ticket cache%s has no valid ticket%s; run kinit, with a file as its cache (KRB5CCNAME=FILE:…)"
          .formatted(
              options.ticketCache().map(file -> " " + file).orElse(""),
              options.principal().map(name -> " of " + name).orElse(""));
    }
    Optional<Path> keytab = options.keytab();
    return keytab.isPresent() && !Files.isReadable(keytab.get())
        ? "the keytab " + keytab.get() + " can't be read; correct its path or its permissions"
        : "the keytab%s has no usable key of %s; compare the principal with 'klist -ek'"
            .formatted(keytab.map(file -> " " + file).orElse(""), options.principal().orElse(""));
  }

  /**
   * @param service the principal for which a ticket was wanted; empty for a ticket-granting ticket
   */
  static ClientException explained(Throwable failure, String service) {
    KerberosError error = KerberosError.of(failure);
    String detail = KerberosError.detail(failure);
    String why =
        switch (error) {
          case CLOCK ->
              "the clocks of this machine and the KDC differ too much; set them right, as by NTP";
          case UNKNOWN_CLIENT -> "the KDC doesn't know this principal; check its name and realm";
          case LOCKED_CLIENT ->
              "the principal is locked or has expired; ask the administrator of the KDC";
          case UNKNOWN_SERVICE ->
              "the KDC doesn't know %s; check %s, and reach the broker by the host name in its principal"
                  .formatted(service, KerberosOptions.SERVICE_SETTING);
          case WRONG_KEY ->
              service.isEmpty()
                  ? "the keytab lacks the principal's current key; export the keytab again"
                  : "the KDC or the broker has another key than the ticket; get a new ticket";
          case NO_COMMON_ENCRYPTION ->
              "the KDC and this Java have no encryption type in common; give the principals AES keys";
          case EXPIRED_TICKET -> "the ticket has expired; run kinit";
          case KDC_UNREACHABLE ->
              "the KDC can't be reached (%s); %s".formatted(detail, KerberosTickets.CHECK_KDC);
          case NO_KDC_CONFIGURED ->
              "krb5.conf lacks the realm or its KDC; add them, or name another file with -Djava.security.krb5.conf";
          case REPLAY, OTHER -> "Kerberos has failed: " + detail;
        };
    boolean isTemporary = error == KerberosError.KDC_UNREACHABLE || error == KerberosError.REPLAY;
    return new ClientException(isTemporary ? Kind.UNREACHABLE : Kind.LOGIN_REFUSED, why);
  }

  boolean hasExpired() {
    return !ticket.isCurrent();
  }

  boolean canBeRenewed() {
    return ticket.isRenewable()
        && ticket.getRenewTill() != null
        && ticket.getRenewTill().toInstant().toEpochMilli() > endTimestampMs();
  }

  /** Asks the KDC, and blocks. The JDK renews in place, so logins keep the original meanwhile. */
  KerberosCredentials renewed() {
    KerberosTicket copy =
        new KerberosTicket(
            ticket.getEncoded(),
            ticket.getClient(),
            ticket.getServer(),
            ticket.getSessionKey().getEncoded(),
            ticket.getSessionKeyType(),
            ticket.getFlags(),
            ticket.getAuthTime(),
            ticket.getStartTime(),
            ticket.getEndTime(),
            ticket.getRenewTill(),
            ticket.getClientAddresses());
    try {
      copy.refresh();
    } catch (RefreshFailedException failure) {
      throw explained(failure, "");
    }
    return of(copy);
  }

  /** Whether a login at this host needs no KDC. */
  boolean hasTicketFor(String service, String host) {
    return ticketsFor(service, host).anyMatch(KerberosTicket::isCurrent);
  }

  /** The next login at this host asks the KDC. */
  void removeTicketsFor(String service, String host) {
    ticketsFor(service, host).forEach(subject.getPrivateCredentials()::remove);
  }

  /** The JDK may have added a domain to the host. */
  private Stream<KerberosTicket> ticketsFor(String service, String host) {
    String wanted = (service + "/" + host).toLowerCase(Locale.ROOT);
    return subject.getPrivateCredentials(KerberosTicket.class).stream()
        .filter(
            each -> {
              String server = String.valueOf(each.getServer()).toLowerCase(Locale.ROOT);
              return server.startsWith(wanted + "@") || server.startsWith(wanted + ".");
            });
  }
}
