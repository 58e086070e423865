package io.gofka.streams.operator;

import java.util.Objects;
import java.util.function.BiFunction;

/** A user's function for a join, and which sides count without a partner. */
public record Joiner<V, T, R>(Type type, BiFunction<? super V, ? super T, ? extends R> function) {
  public enum Type {
    INNER("join"),
    LEFT("leftJoin"),
    OUTER("outerJoin");

    private final String method;

    Type(String method) {
      this.method = method;
    }

    /** As users write it. */
    public String method() {
      return method;
    }
  }

  public Joiner {
    Objects.requireNonNull(function, "joiner");
  }

  boolean keepsLeft() {
    return type != Type.INNER;
  }

  boolean keepsRight() {
    return type == Type.OUTER;
  }

  /** {@code null} for a missing side, and when there is no result. */
  public R apply(V left, T right) {
    boolean counts = left == null ? right != null && keepsRight() : right != null || keepsLeft();
    return counts ? function.apply(left, right) : null;
  }
}
