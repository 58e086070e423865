# syntax=docker/dockerfile:1
# The image of a Gofka node. Build it from the root of the repository:
#
#   docker build -f docker/Dockerfile -t gofka:0.2.0 .

FROM maven:3.9-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2 mvn -B -Dmaven.test.skip package
# A Java runtime with what the jar uses, jcmd for looking at a running node, all charsets for the command line, and what
# JMX and agents in KAFKA_OPTS need.
RUN modules=$(jdeps --ignore-missing-deps --multi-release 25 --print-module-deps target/gofka.jar) \
    && jlink --add-modules "$modules,jdk.charsets,jdk.jcmd,jdk.management,jdk.management.agent,java.instrument,jdk.httpserver" \
        --strip-debug --no-header-files --no-man-pages --compress zip-6 --output /opt/gofka/java \
    && cp target/gofka.jar /opt/gofka/ \
    && install -D -m 755 gofka /opt/gofka/bin/gofka \
    # The class archive below is valid only for a jar with this date, which no builder changes afterwards.
    && touch -d 2000-01-01T00:00:00Z /opt/gofka/gofka.jar

FROM debian:trixie-slim
RUN groupadd --gid 10001 gofka \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/gofka --shell /usr/sbin/nologin --no-create-home gofka \
    # A new volume takes the owner of the folder that it covers, also at the places of other images.
    && install -d -o gofka -g gofka /var/lib/gofka /var/lib/kafka /var/lib/kafka/data /bitnami /bitnami/kafka \
        /bitnami/kafka/data /tmp/kraft-combined-logs /tmp/kafka-logs /data
COPY --from=build /opt/gofka /opt/gofka
COPY docker/bin /usr/local/bin
COPY docker/gofka.yaml /etc/gofka/gofka.yaml
# Compose files for Kafka's images call their scripts, and alter some of them.
RUN gofka-links \
    && chown -R -h gofka:root /etc/confluent /etc/kafka /etc/gofka/storage.properties \
    && chmod -R g+w /etc/confluent /etc/kafka /etc/gofka/storage.properties
# Runs a node once and keeps its loaded classes: later ones start in half the time.
RUN gofka-archive
# With more arenas, the C library keeps memory for each thread that it could give back.
ENV GOFKA_CONFIG_PATH=/etc/gofka/gofka.yaml \
    LANG=C.UTF-8 \
    MALLOC_ARENA_MAX=2
USER 10001:10001
WORKDIR /var/lib/gofka
VOLUME /var/lib/gofka
# Kafka clients, other nodes, dashboard with metrics and health.
EXPOSE 9092 42069 8080
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s --start-interval=1s --retries=3 CMD ["gofka-health"]
ENTRYPOINT ["gofka"]
