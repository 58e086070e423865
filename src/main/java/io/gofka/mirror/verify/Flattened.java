package io.gofka.mirror.verify;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** The parts of each element, one element at a time. A stream's iterator may read far ahead. */
final class Flattened<T, P> implements Iterator<P> {
  private final Iterator<T> elements;
  private final Function<T, Iterator<P>> partsOf;
  private Iterator<P> parts = Collections.emptyIterator();

  Flattened(Iterator<T> elements, Function<T, Iterator<P>> partsOf) {
    this.elements = elements;
    this.partsOf = partsOf;
  }

  @Override
  public boolean hasNext() {
    while (!parts.hasNext() && elements.hasNext()) {
      parts = partsOf.apply(elements.next());
    }
    return parts.hasNext();
  }

  @Override
  public P next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return parts.next();
  }
}
