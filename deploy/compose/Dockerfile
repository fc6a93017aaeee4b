# One node of Synod, installed from npm. docs/containers.md explains how to use the image.
FROM node:26.15.1-trixie-slim AS installed
ARG SYNOD_VERSION=latest
# Only needed for a registry of your own.
ARG npm_config_registry
WORKDIR /opt/synod
RUN npm install --save-exact --omit=dev --no-audit --no-fund "synod@$SYNOD_VERSION"

FROM node:26.15.1-trixie-slim
COPY --from=installed /opt/synod /opt/synod
# Mount a volume here. The folder holds the journal, the keys for personal data, and a cache that speeds up starts.
RUN install --directory --owner=node --group=node /var/lib/synod
ENV PATH=/opt/synod/node_modules/.bin:$PATH NODE_COMPILE_CACHE=/var/lib/synod/compiled
# Saves memory (see docs/operating.md).
ENV NODE_OPTIONS=--max-semi-space-size=8
# The user "node". Kubernetes needs the number to see that it is not root.
USER 1000
EXPOSE 2113 7001
# Tries HTTP first, and then HTTPS. The certificate is not checked, because the request does not leave the container.
HEALTHCHECK --interval=10s --timeout=5s --start-period=60s CMD ["node", "--eval", "const ask = (by, otherwise) => require(by).get({ host: '127.0.0.1', port: process.env.SYNOD_HTTP_PORT ?? 2113, path: '/health/live', rejectUnauthorized: false }, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1)).on('error', otherwise); ask('http', () => ask('https', () => process.exit(1)))"]
# The node handles signals itself and starts no other processes, so it needs no init process.
ENTRYPOINT ["synod"]
CMD ["node", "--config", "/etc/synod/node.json"]
