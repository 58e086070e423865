package guide.streams;

import static io.gofka.streams.Aggregate.*;

import io.gofka.client.*;
import io.gofka.streams.*;
import java.util.List;

class WordCount {
  public static void main(String[] args) {
    var app = Streams.named("word-count");
    app.stream(Topic.ofStrings("lines"))
        .flatMap(line -> List.of(line.split(" ")))
        .withCodec(Codec.string())
        .keyBy("words", word -> word, Codec.string())
        .aggregate("counts", count())
        .map(count -> count.toString(), Codec.string())
        .to(Topic.ofStrings("counts"));
    try (var kafka = Gofka.connect("localhost:9092")) {
      Runtime.getRuntime().addShutdownHook(new Thread(kafka::close)); // for Ctrl-C
      app.on(kafka).start().closed().await().indefinitely();
    }
  }
}
