package com.example;

import io.gofka.client.Gofka;
import io.gofka.client.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Application {
  public static void main(String[] args) {
    SpringApplication.run(Application.class, args);
  }

  /** Spring closes the client. Then its consumers and Streams commit and leave their groups. */
  @Bean
  Gofka kafka(@Value("${spring.kafka.bootstrap-servers}") String bootstrap, MeterRegistry meters) {
    return Gofka.builder(bootstrap).instrument(MicrometerMetrics.of(meters)).connect();
  }
}
