package io.gofka.node.packaging.sample;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Each form of a lambda and of a method reference, and each conversion between their types. */
public final class Lambdas extends ArrayList<String> implements Supplier<List<Object>> {
  private static final long serialVersionUID = 1L;

  private interface Greeting {
    default Supplier<String> later(String name) {
      return () -> greet(name);
    }

    private String greet(String name) {
      return "hello " + name;
    }
  }

  private record Pair(int number, String text) implements Greeting {
    Supplier<Long> doubled(Lambdas outer) {
      return () -> outer.twice(number);
    }
  }

  private long twice(long value) {
    return 2 * value;
  }

  /** One lambda of the compiler's usual kind, and one that is serializable. */
  public static List<Runnable> kinds() {
    return List.of(() -> {}, (Runnable & Serializable) () -> {});
  }

  @Override
  @SuppressWarnings({"unchecked", "rawtypes", "UnnecessaryLambda"})
  public List<Object> get() {
    long wide = System.getProperty("java.home").isEmpty() ? 0 : 1L << 40;
    double half = wide / 2.0;
    Supplier<String> capturing = () -> wide + " " + half + " " + size();
    Consumer<String> dropsResult = this::add;
    dropsResult.accept("a");
    Consumer<Integer> dropsWideResult = this::twice;
    dropsWideResult.accept(1);
    Function<Integer, Object> unboxesWidensAndBoxes = this::twice;
    IntToDoubleFunction widens = this::twice;
    ToLongFunction<Character> ofCharacter = this::twice;
    ToIntFunction<List<Integer>> unboxesResult = list -> list.get(0);
    LongSupplier unboxesErased = List.of(7).iterator()::next;
    Predicate<Boolean> ofBoolean = Boolean::booleanValue;
    BiFunction<Integer, String, Pair> constructs = Pair::new;
    IntFunction<String[]> makesArray = String[]::new;
    Function<List<String>, Integer> ofInterface = List::size;
    Supplier<List<String>> staticOfInterface = List::of;
    ToIntFunction<StringBuilder> inherited = StringBuilder::length;
    Supplier<String> ofSuper = super::toString;
    Function<String, String> typed = String::valueOf;
    Pair pair = constructs.apply(3, "b");
    Runnable first = kinds().get(0);
    return List.of(
        capturing.get(),
        unboxesWidensAndBoxes.apply(4),
        widens.applyAsDouble(5),
        ofCharacter.applyAsLong('a'),
        unboxesResult.applyAsInt(List.of(6)),
        unboxesErased.getAsLong(),
        ofBoolean.test(true),
        pair.later(pair.text()).get(),
        pair.doubled(this).get(),
        makesArray.apply(2).length,
        ofInterface.apply(this),
        staticOfInterface.get(),
        inherited.applyAsInt(new StringBuilder("abc")),
        ofSuper.get(),
        first.equals(kinds().get(0)),
        failureOf(() -> ((Function) typed).apply(1)),
        failureOf(() -> unboxesWidensAndBoxes.apply(null)));
  }

  private static Object failureOf(Supplier<Object> action) {
    try {
      return action.get();
    } catch (RuntimeException failure) {
      return failure.getClass();
    }
  }
}
