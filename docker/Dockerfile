# syntax=docker/dockerfile:1
# The image of a Gofka node. Build it from the root of the repository:
#
#   docker build -f docker/Dockerfile -t gofka:0.5.0 .
#
# With --build-context jar=FOLDER, the image gets the gofka.jar of that folder, and nothing is compiled.

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN --mount=type=cache,target=/root/.m2 mvn -B -Dmaven.test.skip package

FROM scratch AS jar
COPY --from=build /src/target/gofka.jar /gofka.jar

FROM maven:3.10-eclipse-temurin-25 AS runtime
COPY docker/java-modules /java-modules
RUN jlink --add-modules "$(sed 's/#.*//' /java-modules | xargs | tr ' ' ,)" \
    --strip-java-debug-attributes --no-header-files --no-man-pages --compress zip-1 --output /opt/gofka/java
COPY --from=jar /gofka.jar /opt/gofka/gofka.jar
COPY gofka /opt/gofka/bin/gofka
COPY docker/unpack-libraries /unpack-libraries
RUN bash /unpack-libraries /opt/gofka/gofka.jar "$(uname -m)" /opt/gofka/lib \
    && chmod 755 /opt/gofka/bin/gofka && chmod 644 /opt/gofka/gofka.jar \
    # The class archive below is valid only for a jar with this date, which no builder changes afterwards.
    && touch -d 2000-01-01T00:00:00Z /opt/gofka/gofka.jar

FROM debian:trixie-slim
RUN groupadd --gid 10001 gofka \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/gofka --shell /usr/sbin/nologin --no-create-home gofka \
    # A new volume takes the owner of the folder that it covers, also at the places of other images.
    # OpenShift runs an image as an arbitrary user of group 0.
    && install -d -o gofka -g root -m 775 /var/lib/gofka /var/lib/kafka /var/lib/kafka/data /bitnami /bitnami/kafka \
        /bitnami/kafka/data /tmp/kraft-combined-logs /tmp/kafka-logs /data
COPY docker/bin /usr/local/bin
COPY docker/gofka.yaml /etc/gofka/gofka.yaml
# Compose files for Kafka's images call their scripts, and alter some of them.
RUN gofka-links \
    && chown -R -h gofka:root /etc/confluent /etc/kafka /etc/gofka/storage.properties \
    && chmod -R g+w /etc/confluent /etc/kafka /etc/gofka/storage.properties
COPY --from=runtime /opt/gofka /opt/gofka
# Runs a node once and keeps its loaded classes: later nodes start in half the time.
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
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s --retries=6 CMD ["gofka-health"]
ENTRYPOINT ["gofka"]
