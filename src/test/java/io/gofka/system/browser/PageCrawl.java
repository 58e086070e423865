package io.gofka.system.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Follows the links of the dashboard from the page that is open, and opens its dialogs. Finds dead
 * links, overflow and layout shift in a wide and a narrow window, and what axe reports in both
 * themes. The page's side of this is {@code dashboard/inspection.js}.
 *
 * <p>A link is followed if its path or a part of its query is new, the longest link first; numbered
 * items count as one. Axe, which is slow, checks each kind of page and dialog once.
 */
final class PageCrawl {
  /** Which are followed of the links that differ only in a name or in a value of their query. */
  enum Names {
    /**
     * Like {@link #LONGEST}, for a cluster with traffic. Checks overflow only once for each kind,
     * and with live updates paused. The kinds in {@link #SAME_IN_A_CLUSTER} are only opened.
     */
    LONGEST_IN_A_CLUSTER,
    LONGEST,
    ALL
  }

  private static final int WIDE = 1440;
  private static final int NARROW = 360;
  private static final int HEIGHT = 990;
  private static final List<String> ALL_RULES = List.of();
  private static final List<String> COLOUR_RULES = List.of("color-contrast", "link-in-text-block");

  /** What opens a dialog or a menu without an address, on the first page. */
  private static final List<String> BUTTONS =
      List.of(".jump", "[data-do=keys]", "[aria-haspopup=menu]");

  /** Kinds that look the same in a cluster as on the single node of {@link EveryPageIT}. */
  private static final Pattern SAME_IN_A_CLUSTER =
      Pattern.compile(
          "/manual.*|/schemas|/connectors|a subject|\\.jump|\\[data-do=keys]"
              + "|#(file|resend|letters|export|delete|user|revoke|member|register|registry|unregister)");

  private record Link(String from, String to) {}

  private final Browser browser;
  private final Names names;
  private final Deque<Link> waiting = new ArrayDeque<>();
  private final Set<String> followed = new HashSet<>();
  private final Set<String> audited = new TreeSet<>();

  /** Each problem, with the first place that has it. */
  private final Map<String, String> problems = new TreeMap<>();

  PageCrawl(Browser browser, Names names) {
    this.browser = browser;
    this.names = names;
  }

  /**
   * Gives one line for each problem.
   *
   * @param addresses followed before all links, and each checked by axe
   */
  List<String> problems(String... addresses) {
    prepare();
    for (String address : addresses) {
      followed.addAll(traitsOf(address));
      audited.add(kindOf(address));
      visit(new Link("the start", address), "follow", true);
    }
    for (String button : BUTTONS) {
      call("follow", "/");
      visit(new Link("/", button), "press", true);
    }
    while (!waiting.isEmpty()) {
      Link link = waiting.remove();
      visit(link, "follow", audited.add(kindOf(link.to())));
    }
    return lines();
  }

  /** The same for the page that is open, without its links. */
  List<String> problemsOfThisPage() {
    prepare();
    check(browser.url(), true);
    return lines();
  }

  /** The kinds of pages and dialogs that it has seen, such as {@code /groups} and {@code #send}. */
  Set<String> seen() {
    return audited;
  }

  private void prepare() {
    browser.run(resource("/axe.min.js"));
    browser.run(resource("/dashboard/inspection.js"));
    browser.resize(WIDE, HEIGHT);
  }

  private List<String> lines() {
    return problems.entrySet().stream()
        .map(problem -> shortened(problem.getValue() + ": " + problem.getKey()))
        .sorted()
        .toList();
  }

  private void visit(Link link, String how, boolean isNewKind) {
    String deadEnd = (String) call(how, link.to());
    if (!deadEnd.isEmpty()) {
      note(link.from(), List.of("the link to " + link.to() + " is dead: " + deadEnd));
      return;
    }
    add(link.to(), texts("links"));
    note(link.to(), texts("deadFiles"));
    String kind = BUTTONS.contains(link.to()) ? link.to() : kindOf(link.to());
    if (names != Names.LONGEST_IN_A_CLUSTER) {
      check(link.to(), isNewKind);
    } else if (isNewKind && !SAME_IN_A_CLUSTER.matcher(kind).matches()) {
      call("pause", true);
      check(link.to(), true);
      call("pause", false);
    }
  }

  private void check(String place, boolean withAxe) {
    note(place, texts("overflows"));
    boolean withShifts = withAxe && names != Names.LONGEST_IN_A_CLUSTER;
    if (withShifts) {
      note(place, texts("shifts"));
    }
    if (withAxe) {
      note(place, texts("violations", ALL_RULES));
      browser.dark(true);
      note(place + ", dark", texts("violations", COLOUR_RULES));
      browser.dark(false);
    }
    browser.resize(NARROW, HEIGHT);
    note(place + ", narrow", texts("overflows"));
    if (withShifts) {
      note(place + ", narrow", texts("shifts"));
    }
    if (withAxe && names == Names.ALL) {
      note(place + ", narrow", texts("violations", ALL_RULES));
    }
    browser.resize(WIDE, HEIGHT);
  }

  private void add(String from, List<String> addresses) {
    addresses.stream()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .filter(address -> followed.addAll(traitsOf(address)))
        .forEach(address -> waiting.add(new Link(from, address)));
  }

  /** What an address can be the first to have: its page or dialog, and each part of its query. */
  private Set<String> traitsOf(String address) {
    String[] parts = address.substring(Math.max(0, address.indexOf('#'))).split("[?&]", -1);
    Set<String> traits = new HashSet<>();
    traits.add(names == Names.ALL ? withoutNumbers(parts[0]) : withoutNames(parts[0]));
    for (int i = 1; i < parts.length; i++) {
      String part = names == Names.ALL ? withoutNumbers(parts[i]) : parts[i].split("=", -1)[0];
      traits.add(withoutNames(parts[0]) + "?" + part);
    }
    return traits;
  }

  private static String kindOf(String address) {
    URI uri = URI.create(address.replaceAll("\\?[^#]*", ""));
    if (uri.getFragment() != null) {
      return "#" + uri.getFragment();
    }
    String page = withoutNames(uri.getRawPath()).replaceFirst("^(/nodes|/groups)/.+", "$1");
    if (page.equals("/schemas") && address.contains("subject=")) {
      return address.contains("from=") ? "a difference" : "a subject";
    }
    if (page.equals("/connectors") && address.contains("connector=")) {
      return "a connector";
    }
    return address.contains("table=1") ? page + " as a table" : page;
  }

  private static String withoutNumbers(String text) {
    return text.replaceAll("\\d{3,}", "0");
  }

  private static String withoutNames(String address) {
    return address
        .replaceFirst("^/(topics|groups)/[^/?]+", "/$1/*")
        .replaceFirst("^(/nodes/\\D+)\\d+$", "$1*");
  }

  private void note(String place, List<String> found) {
    found.forEach(problem -> problems.putIfAbsent(problem, place));
  }

  private static String shortened(String text) {
    return text.replaceAll("([\\w.-]{40})[\\w.-]{30,}", "$1…");
  }

  private Object call(String function, Object... arguments) {
    return browser.run("return inspection." + function + "(...arguments)", arguments);
  }

  private List<String> texts(String function, Object... arguments) {
    return ((List<?>) call(function, arguments)).stream().map(String.class::cast).toList();
  }

  private static String resource(String name) {
    try (InputStream stream = PageCrawl.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(stream, name).readAllBytes(), UTF_8);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
