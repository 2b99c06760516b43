# docs/how-to/hosting.md says how to use this file.
FROM debian:trixie-slim AS build
RUN apt-get update \
  && apt-get install --yes --no-install-recommends ca-certificates nodejs npm
WORKDIR /opt/nara-tab
COPY . .
RUN npm ci && npm run build && npm prune --omit=dev

FROM debian:trixie-slim
RUN apt-get update \
  && apt-get install --yes --no-install-recommends ca-certificates nodejs \
  && rm -rf /var/lib/apt/lists/* \
  && useradd --system --create-home --home-dir /var/lib/nara-tab nara-tab
COPY --from=build /opt/nara-tab /opt/nara-tab
USER nara-tab
# The server stores the souls of its residents here.
WORKDIR /var/lib/nara-tab
VOLUME /var/lib/nara-tab
CMD ["node", "/opt/nara-tab/dist/server/main.js"]
