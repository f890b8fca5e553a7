# One image for masters, workers, consoles and clients. docker/build.sh builds it where no image registry is in reach; where
# one is, name two images of it, such as
#
#   docker build -f docker/Dockerfile -t jangada \
#       --build-arg BUILD_BASE=maven:3-eclipse-temurin-21 --build-arg BASE=debian:stable-slim .
#
# BUILD_BASE: a JDK. With Maven in it, the jars are built from the sources; else the clone has to hold them already.
# BASE: glibc not older than that of BUILD_BASE, libstdc++, bash and coreutils. It needs no Java.
ARG BUILD_BASE=jangada-build
ARG BASE=jangada-base

FROM ${BUILD_BASE} AS build
WORKDIR /src
COPY . .
RUN docker/assemble.sh /out

FROM ${BASE}
COPY --from=build /out/ /
RUN command -v bwrap || ! command -v apt-get \
 || { apt-get update -q && apt-get install -q -y --no-install-recommends bubblewrap && rm -rf /var/lib/apt/lists/*; }
RUN echo 'jangada:x:7100:' >>/etc/group \
 && echo 'jangada:x:7100:7100::/var/lib/jangada:/bin/bash' >>/etc/passwd \
 && mkdir -p /var/lib/jangada /data && chown 7100:7100 /var/lib/jangada /data \
 # A new volume gets the owner of the directory that it covers: those of compose.yaml.
 && install -d -o 7100 -g 7100 -m 700 /etc/jangada \
 && for holder in ca m1 m2 m3 w1 w2 w3 operator prometheus; do install -d -o 7100 -g 7100 -m 700 /keys/$holder; done \
 # The class data archive is made by the first start, which must be able to write it: make it now.
 && jangada --version
USER jangada
WORKDIR /data
VOLUME /var/lib/jangada
HEALTHCHECK --interval=5s --timeout=4s --start-period=30s --retries=3 CMD ["jangada-health"]
# tini ends what user code left behind when its parent is gone: a JVM as process 1 would keep it as a zombie.
ENTRYPOINT ["tini", "--", "jangada"]
CMD ["--help"]
