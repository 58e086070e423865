package io.gofka.log.shard.table;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Collects one answer for each item of a request and passes them on when the last one has arrived.
 */
public final class Answers<R> {
  private final R[] answers;
  private final Consumer<List<R>> complete;
  private int missing;

  // The array only ever holds values of R, and is only read through List<R>.
  @SuppressWarnings("unchecked")
  public Answers(int count, Consumer<List<R>> complete) {
    this.answers = (R[]) new Object[count];
    this.complete = complete;
    this.missing = count;
    if (count == 0) {
      complete.accept(List.of());
    }
  }

  /** Serves all items at once, and replies in their order. */
  public static <Q, R> void forEach(
      List<Q> items, Consumer<List<R>> reply, BiConsumer<Q, Consumer<R>> serve) {
    Answers<R> answers = new Answers<>(items.size(), reply);
    for (int i = 0; i < items.size(); i++) {
      int index = i;
      serve.accept(items.get(i), answer -> answers.set(index, answer));
    }
  }

  public void set(int index, R answer) {
    if (answers[index] != null) {
      throw new IllegalStateException("item " + index + " is answered already");
    }
    answers[index] = answer;
    missing--;
    if (missing == 0) {
      complete.accept(Arrays.asList(answers));
    }
  }
}
