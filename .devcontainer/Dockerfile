ARG BASE_IMAGE=maven:3.9-eclipse-temurin-25
FROM ${BASE_IMAGE}
RUN apt-get update && apt-get install -y --no-install-recommends git less redis-tools && rm -rf /var/lib/apt/lists/*
# User 1000 owns the clone on most Linux hosts. Ubuntu's images already have such a user.
RUN if id 1000; then userdel "$(id -nu 1000)"; fi && useradd --uid 1000 --create-home --shell /bin/bash student
ENV MAVEN_CONFIG=""
USER student
