# docker build --tag nara-tab .
# docker run --restart unless-stopped --publish 8080:8080 --volume nara-tab:/var/lib/nara-tab nara-tab
FROM node:24-slim AS build
WORKDIR /opt/nara-tab
COPY package.json package-lock.json ./
# The build follows separately, so that Docker caches the dependencies.
RUN npm ci --ignore-scripts
COPY . .
RUN npm run build
RUN npm prune --omit=dev --ignore-scripts

FROM node:24-slim
COPY --from=build /opt/nara-tab/LICENSE /opt/nara-tab/
COPY --from=build /opt/nara-tab/NOTICE.md /opt/nara-tab/
COPY --from=build /opt/nara-tab/package.json /opt/nara-tab/
COPY --from=build /opt/nara-tab/node_modules /opt/nara-tab/node_modules
COPY --from=build /opt/nara-tab/dist /opt/nara-tab/dist
COPY --from=build /opt/nara-tab/entries /opt/nara-tab/entries
# Put the CLI on the PATH for administration commands: docker exec CONTAINER nara-tab status
RUN chmod +x /opt/nara-tab/dist/server/main.js && ln --symbolic /opt/nara-tab/dist/server/main.js /usr/local/bin/nara-tab
# The server creates its data directory in the working directory. Use a persistent volume, because
# the data includes the residents' souls (private keys).
RUN install --directory --owner node --group node /var/lib/nara-tab
WORKDIR /var/lib/nara-tab
VOLUME /var/lib/nara-tab
# Run as the user "node". The UID is numeric so that Kubernetes can verify runAsNonRoot.
USER 1000:1000
# When PORT is set, the server listens on that port, on all interfaces, and opens no MQTT port.
ENV PORT=8080
EXPOSE 8080
HEALTHCHECK --start-period=20s CMD ["nara-tab", "health"]
ENTRYPOINT ["node", "/opt/nara-tab/dist/server/main.js"]
