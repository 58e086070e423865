package io.gofka.client.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Header;
import io.gofka.client.Instrumentation;
import io.gofka.client.value.StoredRecord;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** A {@link Tracer} by OpenTelemetry's semantic conventions for messaging and Kafka. */
public final class OpenTelemetryTracer implements Tracer, Instrumentation {
  /** The name of the instrumentation, and the key of a span in Mutiny's context. */
  private static final String NAME = "io.gofka.client";

  private static final String PARTITION = "messaging.destination.partition.id";
  private static final String OFFSET = "messaging.kafka.offset";
  private static final String GROUP = "messaging.consumer.group.name";

  private static final TextMapGetter<List<Header>> LAST_HEADER =
      new TextMapGetter<>() {
        @SuppressWarnings("deprecation") // It is abstract in OpenTelemetry 1.31.
        @Override
        public Iterable<String> keys(List<Header> headers) {
          return headers.stream().map(Header::name).toList();
        }

        @Override
        public String get(List<Header> headers, String name) {
          byte[] last = null;
          for (Header header : headers) {
            last = header.name().equals(name) ? header.value() : last;
          }
          return last == null ? null : new String(last, UTF_8);
        }
      };

  private final io.opentelemetry.api.trace.Tracer tracer;
  private final TextMapPropagator propagator;
  private final String clientId;

  public OpenTelemetryTracer(OpenTelemetry library) {
    this(library.getTracer(NAME), library.getPropagators().getTextMapPropagator(), "");
  }

  private OpenTelemetryTracer(
      io.opentelemetry.api.trace.Tracer tracer, TextMapPropagator propagator, String clientId) {
    this.tracer = tracer;
    this.propagator = propagator;
    this.clientId = clientId;
  }

  @Override
  public Tracer of(String client) {
    return new OpenTelemetryTracer(tracer, propagator, client);
  }

  @Override
  @SuppressWarnings("removal") // Mutiny 2 has only the method for keys that are strings.
  public Span current(Supplier<io.smallrye.mutiny.Context> subscriber) {
    return Guard.get(
        () -> {
          Span own = new InContext(Context.current());
          return hasSpan(Context.current()) ? own : subscriber.get().getOrElse(NAME, () -> own);
        },
        Span.NONE);
  }

  @Override
  public Span carriedBy(List<Header> headers) {
    return new InContext(extract(Context.root(), headers));
  }

  @Override
  public Span send(Span caller, String topic, List<Header> headers) {
    return Guard.get(
        () -> {
          Context parent = caller instanceof InContext known ? known.context : Context.root();
          if (!hasSpan(parent)) {
            parent = hasSpan(Context.current()) ? Context.current() : extract(parent, headers);
          }
          return start(builder("send", SpanKind.PRODUCER, topic), parent);
        },
        Span.NONE);
  }

  @Override
  public Span process(String group, StoredRecord record) {
    return Guard.get(
        () ->
            start(
                builder("process", SpanKind.CONSUMER, record.topic())
                    .setAttribute(GROUP, group)
                    .setAttribute(PARTITION, Integer.toString(record.partition()))
                    .setAttribute(OFFSET, record.offset()),
                extract(Context.root(), record.headers())),
        Span.NONE);
  }

  @Override
  public Span processBatch(String group, List<StoredRecord> records) {
    String topic = records.get(0).topic();
    boolean isOneTopic = records.stream().allMatch(record -> record.topic().equals(topic));
    return Guard.get(
        () -> {
          SpanBuilder span =
              builder("process", SpanKind.CONSUMER, isOneTopic ? topic : null)
                  .setAttribute(GROUP, group)
                  .setAttribute("messaging.batch.message_count", (long) records.size());
          records.stream()
              .map(record -> spanOf(extract(Context.root(), record.headers())).getSpanContext())
              .filter(SpanContext::isValid)
              .forEach(span::addLink);
          return start(span, Context.root());
        },
        Span.NONE);
  }

  /**
   * @param topic null for several
   */
  private SpanBuilder builder(String operation, SpanKind kind, String topic) {
    SpanBuilder span =
        tracer
            .spanBuilder(topic == null ? operation : operation + " " + topic)
            .setSpanKind(kind)
            .setAttribute("messaging.system", "kafka")
            .setAttribute("messaging.operation.name", operation)
            .setAttribute("messaging.operation.type", operation)
            .setAttribute("messaging.client.id", clientId);
    return topic == null ? span : span.setAttribute("messaging.destination.name", topic);
  }

  private Span start(SpanBuilder span, Context parent) {
    return new InContext(parent.with(span.setParent(parent).startSpan()));
  }

  private Context extract(Context into, List<Header> headers) {
    return Guard.get(() -> propagator.extract(into, headers, LAST_HEADER), into);
  }

  private static io.opentelemetry.api.trace.Span spanOf(Context context) {
    return io.opentelemetry.api.trace.Span.fromContext(context);
  }

  private static boolean hasSpan(Context context) {
    return spanOf(context).getSpanContext().isValid();
  }

  private final class InContext implements Span {
    private final Context context;

    InContext(Context context) {
      this.context = context;
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // The caller closes it.
    public Scope enter() {
      var scope = Guard.get(context::makeCurrent, io.opentelemetry.context.Scope.noop());
      return () -> Guard.run(scope::close);
    }

    @Override
    public <T> Uni<T> around(Supplier<Uni<? extends T>> work) {
      return Uni.createFrom().emitter(answer -> subscribe(work, answer));
    }

    /** The subscriber gets its answer in its own span. */
    private <T> void subscribe(Supplier<Uni<? extends T>> work, UniEmitter<? super T> answer) {
      Span caller = current(io.smallrye.mutiny.Context::empty);
      Scope scope = enter();
      try (scope) {
        Cancellable running =
            Uni.createFrom()
                .<T>deferred(work)
                .subscribe()
                .with(
                    io.smallrye.mutiny.Context.of(NAME, this),
                    item -> within(caller, () -> answer.complete(item)),
                    failure -> within(caller, () -> answer.fail(failure)));
        answer.onTermination(running::cancel);
      }
    }

    private static void within(Span span, Runnable action) {
      Scope scope = span.enter();
      try (scope) {
        action.run();
      }
    }

    @Override
    public <T> Uni<T> inChild(String name, Function<Span, Uni<? extends T>> work) {
      Span child = child(name);
      Uni<T> answer = child.around(() -> work.apply(child));
      return answer.onFailure().invoke(child::onFailure).onTermination().invoke(child::end);
    }

    @Override
    public Span child(String name) {
      return Guard.get(() -> start(tracer.spanBuilder(name), context), Span.NONE);
    }

    @Override
    public List<Header> writeTo(List<Header> headers) {
      return Guard.get(
          () -> {
            List<Header> all = new ArrayList<>();
            propagator.inject(
                context, all, (to, name, text) -> to.add(new Header(name, text.getBytes(UTF_8))));
            if (all.isEmpty()) {
              return headers;
            }
            Set<String> replaced = new HashSet<>();
            all.forEach(written -> replaced.add(written.name()));
            if (replaced.contains("traceparent")) {
              replaced.add("tracestate"); // It belongs to the trace that is replaced.
            }
            all.addAll(0, headers.stream().filter(old -> !replaced.contains(old.name())).toList());
            return List.copyOf(all);
          },
          headers);
    }

    @Override
    public void onStored(int partition, long offset) {
      Guard.run(() -> spanOf(context).setAttribute(PARTITION, Integer.toString(partition)));
      if (offset >= 0) {
        Guard.run(() -> spanOf(context).setAttribute(OFFSET, offset));
      }
    }

    @Override
    public void onFailure(Throwable failure) {
      Guard.run(
          () ->
              spanOf(context)
                  .setStatus(StatusCode.ERROR, failure.toString())
                  .setAttribute("error.type", failure.getClass().getName())
                  .recordException(failure));
    }

    @Override
    public void end() {
      Guard.run(() -> spanOf(context).end());
    }
  }
}
