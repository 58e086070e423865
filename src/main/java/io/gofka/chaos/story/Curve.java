package io.gofka.chaos.story;

import java.util.ArrayList;
import java.util.List;

/**
 * Records a second over the time of a story, as at most {@link #MAX_BARS} bars. Its memory stays
 * the same however long the story gets.
 */
final class Curve {
  static final int MAX_BARS = 100;

  private static final int MAX_POINTS = 400;
  private static final long[] STEPS_MS = {250, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000};

  private record Point(long atMs, double records) {}

  private final List<Point> points = new ArrayList<>();

  /** The number of records up to a moment. */
  void add(long atMs, double records) {
    points.add(new Point(atMs, records));
    if (points.size() > MAX_POINTS) {
      for (int i = points.size() - 2; i > 0; i -= 2) {
        points.remove(i);
      }
    }
  }

  /** The story begins at {@code storyMs}. */
  StoryReport.Bars report(long storyMs) {
    if (points.size() < 2) {
      return new StoryReport.Bars(0, STEPS_MS[0], List.of());
    }
    long firstMs = points.get(0).atMs;
    long lastMs = points.get(points.size() - 1).atMs;
    long stepMs = step(lastMs - firstMs);
    // The story begins at the edge of a bar.
    long fromMs = storyMs - Math.floorDiv(storyMs - firstMs, stepMs) * stepMs;
    List<Long> bars = new ArrayList<>();
    int next = 0;
    double before = at(fromMs, 0);
    for (long endMs = fromMs + stepMs; endMs <= lastMs; endMs += stepMs) {
      while (points.get(next + 1).atMs < endMs) {
        next++;
      }
      double now = at(endMs, next);
      bars.add(Math.round(Math.max(0, now - before) * 1_000 / stepMs));
      before = now;
    }
    return new StoryReport.Bars(fromMs - storyMs, stepMs, bars);
  }

  private static long step(long lengthMs) {
    for (long stepMs : STEPS_MS) {
      if (lengthMs / stepMs <= MAX_BARS) {
        return stepMs;
      }
    }
    long minuteMs = STEPS_MS[STEPS_MS.length - 1];
    return (lengthMs / MAX_BARS / minuteMs + 1) * minuteMs;
  }

  /** Between two points, records come evenly. */
  private double at(long atMs, int from) {
    int i = from;
    while (i < points.size() - 2 && points.get(i + 1).atMs < atMs) {
      i++;
    }
    Point one = points.get(i);
    Point two = points.get(i + 1);
    double part = (double) (atMs - one.atMs) / Math.max(1, two.atMs - one.atMs);
    return one.records + (two.records - one.records) * Math.max(0, Math.min(1, part));
  }
}
