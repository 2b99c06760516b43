# docker build --tag nara-tab .
# docker run --publish 8080:8080 --volume nara-tab:/var/lib/nara-tab nara-tab
FROM node:lts-slim AS build
WORKDIR /opt/nara-tab
COPY package.json package-lock.json ./
RUN npm ci
COPY . .
RUN npm run build && npm prune --omit=dev

FROM node:lts-slim
COPY --from=build /opt/nara-tab/package.json /opt/nara-tab/
COPY --from=build /opt/nara-tab/node_modules /opt/nara-tab/node_modules
COPY --from=build /opt/nara-tab/dist /opt/nara-tab/dist
# For administration commands: docker exec CONTAINER nara-tab status
RUN chmod +x /opt/nara-tab/dist/server/main.js && ln --symbolic /opt/nara-tab/dist/server/main.js /usr/local/bin/nara-tab
# The server has its data folder, with the souls of its residents, in its working directory.
RUN install --directory --owner node --group node /var/lib/nara-tab
WORKDIR /var/lib/nara-tab
VOLUME /var/lib/nara-tab
# The user node. Kubernetes can only tell by a number that it is not root.
USER 1000:1000
# With PORT, the server opens only this port, on all networks.
ENV PORT=8080
EXPOSE 8080
HEALTHCHECK --start-period=20s \
  CMD ["node", "--eval", "fetch(`http://127.0.0.1:${process.env.PORT}/healthz`).then(({ ok }) => process.exit(ok ? 0 : 1))"]
ENTRYPOINT ["node", "/opt/nara-tab/dist/server/main.js"]
