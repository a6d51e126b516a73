# A Penstock node, built from the archive that brings its own Java:
#   deploy/release.sh v0.9.0 packages
#   docker build -t penstock:0.9.0 deploy
FROM ubuntu:noble
ARG VERSION=0.9.0
ARG TARGETARCH
LABEL org.opencontainers.image.title=Penstock \
      org.opencontainers.image.version=$VERSION \
      org.opencontainers.image.licenses=Apache-2.0

# curl is for the health check: starting a JVM every few seconds for it would cost more than the node.
RUN apt-get update \
 && apt-get install -y --no-install-recommends curl \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --system --uid 10001 --home-dir /var/lib/penstock --shell /usr/sbin/nologin penstock \
 && mkdir -p /etc/penstock /var/lib/penstock /var/lib/penstock-host \
 && chown penstock:penstock /etc/penstock /var/lib/penstock /var/lib/penstock-host \
 && chmod 700 /etc/penstock /var/lib/penstock /var/lib/penstock-host

ADD target/penstock-$VERSION-linux-$TARGETARCH-jre.tar.gz /opt/
RUN ln -s penstock-$VERSION /opt/penstock \
 && ln -s /opt/penstock/penstock /usr/local/bin/penstock \
 && cp /opt/penstock/deploy/single-node.yaml /etc/penstock/penstock.yaml

USER penstock
WORKDIR /var/lib/penstock
ENV PENSTOCK_NODE__DATA_DIR=/var/lib/penstock
VOLUME /var/lib/penstock
EXPOSE 7800 7900

# Live, not ready: a node without a leader must not be restarted for it. The request has no key, so it checks no certificate.
HEALTHCHECK --interval=5s --timeout=3s --start-period=30s --retries=6 \
  CMD curl --fail --silent --output /dev/null http://127.0.0.1:7800/health/live \
   || curl --fail --silent --insecure --output /dev/null https://127.0.0.1:7800/health/live || exit 1

# The launcher gives its process to the JVM, so that signals reach the node.
ENTRYPOINT ["/opt/penstock/penstock"]
CMD ["start", "--config", "/etc/penstock/penstock.yaml"]
