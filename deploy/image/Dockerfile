# A node or a gateway of Seatkeeper, by its configuration. Build it from the root of the project, after `mvn package`:
#   DOCKER_BUILDKIT=1 docker build -f deploy/image/Dockerfile -t seatkeeper .
# Nothing is written but the data (/var/lib/seatkeeper) and what the libraries unpack (/tmp, from which code is loaded:
# not noexec). Run it with --read-only and volumes for both.
# Java 25.0.5 by its digest, so that builds repeat. docs/operators/install.md says how to take a newer one.
ARG JAVA=docker.io/library/eclipse-temurin:25.0.5.1_2-jre@sha256:4ed132f6832e9804b123e89a849a7b4502756ae64a4ee08ebab939d9d5d0a9fa
FROM ${JAVA}

# What the archive holds.
COPY distribution/target/seatkeeper-*/seatkeeper-*/ /opt/seatkeeper/
# For people: `docker exec … seatkeeper admin shards --config /etc/seatkeeper/seatkeeper.yaml`.
COPY deploy/bin/seatkeeper /usr/local/bin/
ENV SEATKEEPER_HOME="/opt/seatkeeper"

# Sells a small house once, so that the JVM keeps the classes it loaded: starts take less than half the processor time.
# Not how often it ran what: a node is compiled for its own sale.
RUN ["java", "@/opt/seatkeeper/jvm.options", "-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining", "-XX:-AOTAdapterCaching", "-XX:AOTCacheOutput=/opt/seatkeeper/seatkeeper.aot", "-jar", "/opt/seatkeeper/seatkeeper-server.jar", "prepare"]

# What may differ from one installation to the next; the heap follows the container's memory limit.
ENV JDK_JAVA_OPTIONS="-XX:MaxRAMPercentage=60 -XX:+ExitOnOutOfMemoryError"
# A container's output is logged, even that of a terminal, so the first API keys are never printed.
ENV SEATKEEPER_KEYS_FILE="/var/lib/seatkeeper/keys"

USER 10001:10001
WORKDIR /var/lib/seatkeeper
VOLUME ["/var/lib/seatkeeper", "/tmp"]
EXPOSE 8080 7101 7201
STOPSIGNAL SIGTERM
# By the program itself, as the base has no other that asks. Kubernetes and Nomad ask from outside and leave this out.
HEALTHCHECK --interval=30s --timeout=10s --start-period=10m --retries=3 \
  CMD ["seatkeeper", "health", "--config", "/etc/seatkeeper/seatkeeper.yaml"]

# A kernel without huge pages is no reason for a warning.
ENTRYPOINT ["java", "@/opt/seatkeeper/jvm.options", "-XX:Flags=/opt/seatkeeper/jvm.defaults", "-XX:+UseTransparentHugePages", "-Xlog:pagesize=off", "-XX:AOTCache=/opt/seatkeeper/seatkeeper.aot", "-jar", "/opt/seatkeeper/seatkeeper-server.jar"]
CMD ["serve", "--config", "/etc/seatkeeper/seatkeeper.yaml"]
