# nara-tab with HTTPS (docs/how-to/hosting.md):
#
#     echo DOMAIN=nara.example > .env
#     docker compose up --detach --build
#
# Put your own options into compose.override.yaml. For NARA_TAB_MESH_HOST, also publish port 7433
# there. After changing the Caddyfile, run `docker compose restart caddy`.
name: nara-tab

x-service: &service
  restart: unless-stopped
  # Unlike the default driver, this one rotates the logs.
  logging:
    driver: local

services:
  nara-tab:
    <<: *service
    build: .
    # The server responds to its own host name, so other containers can scrape its metrics.
    hostname: nara-tab
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # Allows time to persist the residents' state.
    stop_grace_period: 30s
    environment:
      NARA_TAB_PUBLIC_URL: https://${DOMAIN:?set DOMAIN to the domain name of this machine}${OLD_DOMAIN:+,https://${OLD_DOMAIN:-}}
      # Docker chooses Caddy's address from a private network. The server's port is not published.
      NARA_TAB_TRUST_PROXY: private
    volumes:
      - souls:/var/lib/nara-tab

  caddy:
    <<: *service
    image: caddy:2.11
    depends_on:
      - nara-tab
    ports:
      - "80:80"
      - "443:443"
    environment:
      DOMAIN: ${DOMAIN} ${OLD_DOMAIN:-}
      UPSTREAM: nara-tab:8080
    volumes:
      - ./deploy/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

networks:
  default:
    # Without IPv6, all IPv6 visitors would appear as Docker's gateway, and share its limits and blocks.
    enable_ipv6: true
    ipam:
      config:
        - subnet: fd6e:6172:6100:1::/64

volumes:
  souls:
  certificates:
