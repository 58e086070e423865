package io.gofka.system.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.dashboard.web.SecuredNode;
import io.gofka.node.login.TestIssuer;
import io.gofka.support.InLongRuns;
import io.gofka.system.browser.Browser.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The login form and the page Security. */
@InLongRuns
class SecurityPagesIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  private static SecuredNode node;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new SecuredNode(folder, SecuredNode.LOCKED);
    node.done("admin", "POST", "/topics", "{'name':'orders','partitions':1}");
    node.done("admin", "POST", "/topics", "{'name':'payments','partitions':1}");
    node.addUser("shop");
    node.allow("shop", "write", "topic", "*");
    node.allow("shop", "read", "group", "billing");
    node.done(
        "admin",
        "POST",
        "/acls?user=shop&operation=write&kind=topic&name=pay&prefix=true&allows=false",
        "");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void logIn(String user, String password) {
    BROWSER.see("With the same user as a Kafka client.");
    BROWSER.type("User", user);
    BROWSER.type("Password", password);
    BROWSER.click(Kind.BUTTON, "Log in");
  }

  @Test
  void pageAndItsLoginStayBelowThePathOfAProxy() {
    try (PathProxy proxy = new PathProxy(node.page())) {
      BROWSER.expectError("WebSocket");
      BROWSER.open(proxy.page() + "topics/orders");
      logIn("admin", "adminadmin");
      BROWSER.click(Kind.LINK, "Topics");
      BROWSER.click(Kind.LINK, "payments");
      BROWSER.see("Watch the flow");
      assertEquals(proxy.page() + "topics/payments", BROWSER.url());
      BROWSER.reload();
      BROWSER.see("Watch the flow");
      assertEquals(
          List.of(),
          BROWSER.run(
              "return [...document.links].map(a => a.href).filter(to => !to.startsWith(arguments[0]))",
              proxy.page()));

      BROWSER.open(node.page() + "topics"); // The same host, but outside the cookie's path.
      BROWSER.see("With the same user as a Kafka client.");
      BROWSER.open(proxy.page());
      BROWSER.see("Log out");
      // Without a WebSocket, each message is a request, and may reach the node after the logout.
      BROWSER.expectErrorFromNowOn("status of 401");
      BROWSER.click(Kind.BUTTON, "Log out");
      BROWSER.see("With the same user as a Kafka client.");
      assertEquals(List.of(), proxy.outside());
    }
  }

  @Test
  void answerFollowsAUserIntoADeniedGroupAndOutOfIt() {
    String denial = "/acls?user=Group:guests&operation=write&kind=topic&name=orders&allows=false";
    node.done("admin", "POST", denial, "");
    BROWSER.expectError("401");
    BROWSER.open(node.page() + "security?who=shop&may=write&thing=orders");
    logIn("admin", "adminadmin");
    BROWSER.see("shop may write every topic.");

    BROWSER.click(Kind.LINK, "Change a user group");
    BROWSER.type("Group", "guests");
    BROWSER.type("Member", "shop");
    BROWSER.click(Kind.BUTTON, "Add shop to guests");
    BROWSER.see("Group:guests may not write orders. Groups that count: guests.");
    BROWSER.see("is a member of guests");

    node.done("admin", "DELETE", "/user-groups?group=guests&user=shop", "");
    BROWSER.see("shop may write every topic.");
    node.done("admin", "DELETE", denial, "");
    BROWSER.click(Kind.BUTTON, "Log out");
    BROWSER.see("With the same user as a Kafka client.");
  }

  @Test
  void userIsRemovedInAForm() {
    node.addUser("leaver");
    BROWSER.expectError("401");
    BROWSER.open(node.page() + "security");
    logIn("admin", "adminadmin");
    BROWSER.click(Kind.LINK, "Remove user");
    BROWSER.type("Name", "leaver");
    BROWSER.click(Kind.BUTTON, "Remove leaver");
    BROWSER.see("leaver is removed.");
    assertEquals(401, node.as("leaver", "GET", "/topics", "").statusCode());
    BROWSER.click(Kind.BUTTON, "Log out");
    BROWSER.see("With the same user as a Kafka client.");
  }

  @Test
  void answerAndItsButtonLeaveWhenTheQuestionChanges() {
    BROWSER.expectError("401");
    BROWSER.open(node.page() + "security?who=shop&may=write&thing=orders");
    logIn("admin", "adminadmin");
    BROWSER.see("Remove that ACL");
    HeldCalls.during(
        BROWSER,
        "security.may",
        () -> {
          BROWSER.type("Action", "delete");
          assertEquals("", BROWSER.run("return document.querySelector('.answer').innerText"));
        });
    BROWSER.see("No ACL lets shop delete orders.");
    BROWSER.click(Kind.BUTTON, "Log out");
    BROWSER.see("With the same user as a Kafka client.");
  }

  @Test
  void paletteSaysWhyTheNodeRefusesToSearch() {
    BROWSER.expectError("401");
    BROWSER.open(node.page() + "topics");
    logIn("shop", "shopshop");
    BROWSER.see("payments");
    BROWSER.click(Kind.BUTTON, "Jump to");
    BROWSER.type("Search", "payments");
    BROWSER.see("The search failed.");
    BROWSER.see("It needs Describe on the cluster and on every topic");
    BROWSER.press(Keys.ESCAPE);
    BROWSER.click(Kind.BUTTON, "Log out");
    BROWSER.see("With the same user as a Kafka client.");
  }

  @Test
  void questionTakesAUserOfTheProviderAndAnOrdinaryUserStartsAtTheTopics(@TempDir Path folder) {
    try (TestIssuer issuer = new TestIssuer();
        SecuredNode own =
            new SecuredNode(
                folder,
                SecuredNode.LOCKED
                    + "login.oauth: {issuer: '%s', audience: kafka, groups_claim: groups}\n"
                        .formatted(issuer.url()))) {
      own.done("admin", "POST", "/topics", "{'name':'orders','partitions':1}");
      own.addUser("bob");
      own.allow("bob", "read", "topic", "orders");
      own.allow("Group:cn=eu,dc=shop", "read", "topic", "orders");
      own.done("admin", "POST", "/acls?user=group:eu&operation=read&kind=topic&name=orders", "");
      own.done(
          "admin", "POST", "/acls?user=bob&allows=false&operation=read&kind=topic&name=*.pii", "");
      BROWSER.expectError("401");
      BROWSER.open(own.page() + "security");
      logIn("admin", "adminadmin");
      BROWSER.see("applies to nobody");
      BROWSER.see("an ACL on topic *.pii matches no topic");
      assertEquals(
          List.of("admin", "bob"),
          BROWSER.run(
              "return [...document.querySelectorAll('#known-users option')].map(it => it.value)"));
      BROWSER.type("User", "group:eu");
      BROWSER.see("ask about User:NAME or Group:NAME");
      BROWSER.type("User", "dora");
      BROWSER.see("No ACL lets dora read orders.");
      BROWSER.type("Groups in the token", "guests\ncn=eu,dc=shop");
      BROWSER.see("may read orders. Groups that count: “cn=eu,dc=shop” and guests.");
      BROWSER.click(Kind.BUTTON, "Log out");
      BROWSER.see("With the same user as a Kafka client.");

      BROWSER.open(own.page().toString());
      logIn("bob", "bobbob");
      BROWSER.see("orders");
      assertEquals(own.page() + "topics", BROWSER.url());
      BROWSER.click(Kind.LINK, "Now");
      BROWSER.see("because it shows the whole cluster");
      BROWSER.click(Kind.BUTTON, "Log out");
      BROWSER.see("With the same user as a Kafka client.");
    }
  }

  @Test
  void administratorAddsAUserWhoThenSeesOnlyItsTopic() {
    BROWSER.expectError("401");
    BROWSER.open(node.page() + "security");
    logIn("admin", "wrong");
    BROWSER.see("The user or the password is wrong.");
    logIn("admin", "adminadmin");
    BROWSER.see("All listeners require authentication.");
    BROWSER.see("may not write every topic that starts with “pay”");

    BROWSER.click(Kind.LINK, "Add user");
    BROWSER.type("Name", "ann");
    BROWSER.type("Password", "annann");
    BROWSER.click(Kind.BUTTON, "Add ann");
    BROWSER.see("ann can log in with this password.");
    BROWSER.see("No ACL lets ann read orders.");
    BROWSER.click(Kind.BUTTON, "Let ann read orders");
    BROWSER.see("ann may read orders.");
    BROWSER.seeNot("has no ACLs");
    assertEquals("", BROWSER.run("return document.cookie"));

    BROWSER.click(Kind.BUTTON, "Log out");
    logIn("ann", "annann");
    BROWSER.see("It needs Describe on the cluster.");
    BROWSER.click(Kind.LINK, "Topics");
    BROWSER.see("orders");
    assertFalse(BROWSER.text().contains("payments"));
    BROWSER.click(Kind.BUTTON, "Log out");
    BROWSER.see("With the same user as a Kafka client.");
  }
}
