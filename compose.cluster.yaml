# Two servers on three NATS nodes, with HTTPS (docs/how-to/more-than-one-server.md):
#
#     printf 'DOMAIN=nara.example\nCOMPOSE_FILE=compose.cluster.yaml\n' > .env
#     docker compose up --detach --build
#
# A third server needs a service like server-2, and an entry in UPSTREAMS.
#
# To move here from compose.yaml, run this instead. Keep the old options, above all --residents and
# --village-size, under server-1 and server-2 in a new override file, and append that to
# COMPOSE_FILE after a colon.
#
#     docker compose --file compose.cluster.yaml build
#     docker compose --file compose.cluster.yaml up --detach nats-1 nats-2 nats-3
#     docker compose down
#     (umask 077; docker compose run --rm -T nara-tab export - > ~/nara-move.gz)
#     echo COMPOSE_FILE=compose.cluster.yaml >> .env
#     docker compose run --rm -T server-1 import - < ~/nara-move.gz
#     docker compose up --detach
name: nara-tab-cluster

x-service: &service
  restart: unless-stopped
  # Unlike the default driver, this one rotates the logs.
  logging:
    driver: local

x-nats: &nats
  <<: *service
  image: nats:2.14
  # No port is published, so only the other containers can reach NATS.
  entrypoint:
    - /nats-server
    - --config=/etc/nats.conf
    - --jetstream
    - --store_dir=/data
    - --cluster_name=nara
    - --cluster=nats://0.0.0.0:6222
    - --routes=nats://nats-1:6222,nats://nats-2:6222,nats://nats-3:6222
    - --http_port=8222

x-server: &server
  <<: *service
  build: .
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  depends_on: [nats-1, nats-2, nats-3]
  # Allows time to persist the residents' state before they fail over to another server.
  stop_grace_period: 30s
  environment:
    NARA_TAB_NATS: nats://nats-1:4222,nats://nats-2:4222,nats://nats-3:4222
    NARA_TAB_PUBLIC_URL: https://${DOMAIN:?set DOMAIN to the domain name of this machine}${OLD_DOMAIN:+,https://${OLD_DOMAIN:-}}
    # Docker chooses Caddy's address from a private network. The server's port is not published.
    NARA_TAB_TRUST_PROXY: private
    NARA_TAB_METRICS: "on"

services:
  nats-1:
    <<: *nats
    command: [--name=nats-1]
    volumes: ["nats-1:/data", "./deploy/nats.conf:/etc/nats.conf:ro"]
  nats-2:
    <<: *nats
    command: [--name=nats-2]
    volumes: ["nats-2:/data", "./deploy/nats.conf:/etc/nats.conf:ro"]
  nats-3:
    <<: *nats
    command: [--name=nats-3]
    volumes: ["nats-3:/data", "./deploy/nats.conf:/etc/nats.conf:ro"]

  # A server responds to its own host name, so other containers can scrape its metrics.
  server-1:
    <<: *server
    hostname: server-1
  server-2:
    <<: *server
    hostname: server-2

  caddy:
    <<: *service
    image: caddy:2.11
    depends_on: [server-1, server-2]
    ports:
      - "80:80"
      - "443:443"
    environment:
      DOMAIN: ${DOMAIN} ${OLD_DOMAIN:-}
      UPSTREAMS: server-1:8080 server-2:8080
    volumes:
      - ./deploy/cluster.Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

networks:
  default:
    # Without IPv6, all IPv6 visitors would appear as Docker's gateway, and share its limits and blocks.
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd6e:6172:6100:2::/64

volumes:
  nats-1:
  nats-2:
  nats-3:
  certificates:
