# One image for masters, workers, consoles and clients. docker/build.sh builds it without access to an image registry.
# To use base images from a registry instead, name them:
#
#   docker build -f docker/Dockerfile -t jangada \
#       --build-arg BUILD_BASE=maven:3-eclipse-temurin-21 --build-arg BASE=debian:stable-slim .
#
# BUILD_BASE must contain a JDK. If it also contains Maven, the jars are built from source; otherwise build them first.
# BASE must contain libstdc++, bash, coreutils, and a glibc at least as new as that of BUILD_BASE. It does not need Java.
ARG BUILD_BASE=jangada-build
ARG BASE=jangada-base

FROM ${BUILD_BASE} AS build
WORKDIR /src
COPY . .
RUN docker/assemble.sh /out

FROM ${BASE}
COPY --from=build /out/ /
# The sandbox needs bubblewrap, and the upgrade Job of the Helm chart needs curl and jq.
RUN { command -v bwrap && command -v curl && command -v jq; } || ! command -v apt-get \
 || { apt-get update -q && apt-get install -q -y --no-install-recommends bubblewrap curl jq && rm -rf /var/lib/apt/lists/*; }
# Further Debian packages, such as "python3 nodejs" for script jobs. BASE must contain apt-get.
ARG PACKAGES=
RUN [ -z "$PACKAGES" ] \
 || { apt-get update -q && apt-get install -q -y --no-install-recommends $PACKAGES && rm -rf /var/lib/apt/lists/*; }
ENV PYTHONPATH=/opt/jangada/python NODE_PATH=/opt/jangada/node_modules
RUN echo 'jangada:x:7100:' >>/etc/group \
 && echo 'jangada:x:7100:7100::/var/lib/jangada:/bin/bash' >>/etc/passwd \
 && mkdir -p /var/lib/jangada /data && chown 7100:7100 /var/lib/jangada /data \
 # A new volume inherits the owner of its mount point, so create the mount points that compose.yaml uses.
 && install -d -o 7100 -g 7100 -m 700 /etc/jangada \
 && for holder in ca m1 m2 m3 w1 w2 w3 operator prometheus; do install -d -o 7100 -g 7100 -m 700 /keys/$holder; done \
 # Create the class data archive now, because the runtime user cannot write it.
 && jangada --version
USER jangada
WORKDIR /data
VOLUME /var/lib/jangada
HEALTHCHECK --interval=5s --timeout=4s --start-period=30s --retries=3 CMD ["jangada-health"]
# tini reaps orphaned child processes of user code. With the JVM as process 1, they would remain zombies.
ENTRYPOINT ["tini", "--", "jangada"]
CMD ["--help"]
