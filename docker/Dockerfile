# One image for masters, workers, consoles and clients. Build it with docker/build.sh, which puts the files of an
# installation into the directory "jangada" of the build context. Nothing here depends on the processor architecture.
#
# BASE must contain libstdc++, bash, coreutils, and a glibc at least as new as that of BUILD_BASE. It does not need Java.
# BUILD_BASE must contain a JDK and tini, or apt-get to install them.
ARG BASE
ARG BUILD_BASE

FROM ${BUILD_BASE} AS build
COPY runtime.sh java-modules.txt /
RUN /runtime.sh /out

FROM ${BASE}
COPY --from=build /out/ /
# The sandbox needs bubblewrap, and the upgrade Job of the Helm chart needs curl and jq.
# PACKAGES adds Debian packages, such as "python3 python3-numpy". A base without apt-get must already contain them all.
ARG PACKAGES=
RUN ! command -v apt-get \
 || { apt-get update -q && apt-get install -q -y --no-install-recommends bubblewrap curl jq $PACKAGES && rm -rf /var/lib/apt/lists/*; }
COPY jangada /opt/jangada
ENV PYTHONPATH=/opt/jangada/python NODE_PATH=/opt/jangada/node_modules
RUN ln -s /opt/jangada/docker/entrypoint.sh /usr/local/bin/jangada \
 && ln -s /opt/jangada/docker/health.sh /usr/local/bin/jangada-health \
 && mkdir "$NODE_PATH" && ln -s ../node "$NODE_PATH/jangada-mr" \
 && echo 'jangada:x:7100:' >>/etc/group \
 && echo 'jangada:x:7100:7100::/var/lib/jangada:/bin/bash' >>/etc/passwd \
 && mkdir -p /var/lib/jangada /data && chown 7100:7100 /var/lib/jangada /data \
 # A new volume inherits the owner of its mount point, so create the mount points that compose.yaml uses.
 && install -d -o 7100 -g 7100 -m 700 /etc/jangada \
 && for holder in ca m1 m2 m3 w1 w2 w3 operator prometheus; do install -d -o 7100 -g 7100 -m 700 /keys/$holder; done \
 # Create the class data archive now, because the runtime user cannot write it.
 && (jangada --prepare || tail /opt/jangada/*.jsa.log)
ARG VERSION
LABEL org.opencontainers.image.title=Jangada \
      org.opencontainers.image.description="A fault-tolerant MapReduce engine" \
      org.opencontainers.image.version=$VERSION \
      org.opencontainers.image.licenses=Apache-2.0
USER jangada
WORKDIR /data
VOLUME /var/lib/jangada
EXPOSE 7100
HEALTHCHECK --interval=5s --timeout=4s --start-period=30s --retries=3 CMD ["jangada-health"]
# tini reaps orphaned child processes of user code. With the JVM as process 1, they would remain zombies.
ENTRYPOINT ["tini", "--", "jangada"]
CMD ["local-cluster"]
