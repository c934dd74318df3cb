# Readis with its own Java runtime: docker build -t readis .    See docs/manual/containers.md.

# Any image with Maven and JDK 25, and any image with glibc, bash, awk and useradd.
ARG BUILD_IMAGE=maven:3.9-eclipse-temurin-25
ARG BASE_IMAGE=debian:bookworm-slim

FROM ${BUILD_IMAGE} AS build
WORKDIR /source
COPY . .
# The launcher builds all the jars when it first runs a tool.
RUN ./readis check --help >/dev/null && JAVA_HOME=$(./readis jdk) packaging/image /opt/readis && chmod -R go+rX /opt/readis

FROM ${BASE_IMAGE}
COPY --from=build /opt/readis /opt/readis
COPY packaging/container /opt/readis/container
RUN sh /opt/readis/container/setup
USER 999:999
VOLUME /data
WORKDIR /data
EXPOSE 6379
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s CMD ["readis-health"]
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["redis-server"]
