# nara-tab with HTTPS (docs/how-to/hosting.md):
#
#     echo DOMAIN=nara.example > .env
#     docker compose up --detach --build
name: nara-tab

services:
  nara-tab:
    build: .
    restart: unless-stopped
    # Allows time to persist the residents' state.
    stop_grace_period: 30s
    environment:
      NARA_TAB_PUBLIC_URL: https://${DOMAIN:?set DOMAIN to the domain name of this machine}${OLD_DOMAIN:+,https://${OLD_DOMAIN}}
      # Docker chooses Caddy's address from a private network. The server's port is not published.
      NARA_TAB_TRUST_PROXY: private
    volumes:
      - souls:/var/lib/nara-tab

  caddy:
    image: caddy:2.11
    restart: unless-stopped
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

volumes:
  souls:
  certificates:
