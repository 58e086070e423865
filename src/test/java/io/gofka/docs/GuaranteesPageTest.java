package io.gofka.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each row of docs/guarantees.md ends with a comment that names the tests which show it. */
class GuaranteesPageTest {
  private static final Pattern TESTS = Pattern.compile("<!-- ((?:\\w+#\\w+ )+)--> \\|$");

  @Test
  void everyGuaranteeHasATest() throws Exception {
    List<String> rows =
        Pages.prose(Path.of("docs/guarantees.md"))
            .lines()
            .filter(line -> line.startsWith("|"))
            .filter(line -> !line.startsWith("| Event |") && !line.startsWith("| --- |"))
            .toList();
    assertTrue(rows.size() > 20, "only " + rows.size());
    NamedTests tests = new NamedTests();
    for (String row : rows) {
      Matcher named = TESTS.matcher(row);
      assertTrue(named.find(), "End the last cell with <!-- Class#method -->: " + row);
      for (String name : named.group(1).split(" ")) {
        tests.find(name);
      }
    }
  }
}
