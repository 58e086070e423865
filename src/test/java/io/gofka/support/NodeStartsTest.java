package io.gofka.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.OnlyIncludeTests;
import io.gofka.node.GofkaNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class NodeStartsTest {
  @Test
  @InCi
  void onlyTestNodeStartsANode() {
    Set<String> starters =
        new ClassFileImporter()
                .withImportOption(new OnlyIncludeTests())
                .withImportOption(new ClassesThatUse(List.of(GofkaNode.class.getName())))
                .importPackages("io.gofka")
                .stream()
                .flatMap(test -> test.getCodeUnitAccessesFromSelf().stream())
                .filter(call -> call.getTargetOwner().isEquivalentTo(GofkaNode.class))
                .filter(call -> call.getName().equals("start"))
                .map(call -> call.getOriginOwner().getName())
                .collect(Collectors.toSet());

    assertEquals(Set.of(TestNode.class.getName()), starters, "Start nodes with TestNode.");
  }
}
