package io.gofka.node;

import io.gofka.common.ApiException;
import io.gofka.common.Declaration;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeclarationNote;
import io.gofka.protocol.message.NoteDeclarationsCommand;
import io.gofka.tools.clusterfile.plan.EarlierStarts;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the metadata remembers of one broker's cluster file. Confined to one thread, which it
 * blocks.
 */
final class ClusterFileNotes implements EarlierStarts {
  /** Which of the file's declarations a start applies. */
  enum Scope {
    NEW,
    /** The metadata comes from a release before 0.4.0, which applied the file without notes. */
    NEW_AT_UPGRADE,
    ALL
  }

  private final int brokerId;
  private final Scope scope;
  private final Supplier<ClusterImage> image;
  private final Consumer<NoteDeclarationsCommand> controller;
  private final boolean unknown;
  private final Declaration file;
  private final boolean rolledBack;

  /**
   * @param controller throws an {@link ApiException} if the command fails
   */
  ClusterFileNotes(
      int brokerId,
      String text,
      Scope scope,
      Supplier<ClusterImage> image,
      Consumer<NoteDeclarationsCommand> controller) {
    this.brokerId = brokerId;
    this.scope = scope;
    this.image = image;
    this.controller = controller;
    file = Declaration.file(brokerId, text);
    rolledBack =
        scope != Scope.ALL
            && DeclarationNote.in(image.get(), file)
                .filter(note -> note.droppedBy().contains(brokerId))
                .isPresent();
    unknown =
        switch (scope) {
          case NEW -> DeclarationNote.isUpgrading(image.get(), brokerId);
          case NEW_AT_UPGRADE -> !DeclarationNote.knowsFileOf(image.get(), brokerId);
          case ALL -> false;
        };
  }

  @Override
  public boolean isNew(Declaration declaration) {
    return scope == Scope.ALL || DeclarationNote.isNew(image.get(), declaration, brokerId);
  }

  @Override
  public boolean returnsByRollback(Declaration declaration) {
    return rolledBack && DeclarationNote.in(image.get(), declaration).isPresent();
  }

  @Override
  public boolean areUnknown() {
    return unknown;
  }

  @Override
  public void note(Set<Declaration> settled) {
    controller.accept(
        new NoteDeclarationsCommand()
            .brokerId(brokerId)
            .declarations(
                Stream.concat(settled.stream(), Stream.of(file)).map(Declaration::id).toList()));
  }
}
