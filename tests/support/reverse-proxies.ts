/** Starts real nginx and Caddy on loopback ports. On Debian: `apt-get install nginx-light caddy`. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { findProgram } from "../e2e/support/mosquitto.ts";
import { startProgram } from "../e2e/support/program.ts";
import { freePort } from "./free-ports.ts";

export interface ReverseProxy extends AsyncDisposable {
  /** `http://127.0.0.1:PORT` */
  readonly url: string;
  stop(): Promise<void>;
}

/** Returns the nginx directives that forward HTTP requests, but no WebSockets. */
export const nginxProxyPass = (upstreamUrl: string): string => `
  proxy_pass ${upstreamUrl};
  proxy_set_header Host $http_host;
  proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;`;

/** The nginx directives that forward WebSockets too. */
export const nginxUpgrade = `
  proxy_http_version 1.1;
  proxy_set_header Upgrade $http_upgrade;
  proxy_set_header Connection upgrade;`;

/** @param site the contents of the `server` block, which may use the cache zone `all` */
export async function startNginx(site: string, port?: number): Promise<ReverseProxy> {
  const temporaryPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
  return startProxy("nginx", port ?? (await freePort()), {
    config: (port) => `
      ${process.getuid?.() === 0 ? "user root;" : ""}
      daemon off;
      pid nginx.pid;
      error_log stderr notice;
      events {}
      http {
        access_log off;
        proxy_cache_path cache keys_zone=all:1m;
        ${temporaryPaths.map((name) => `${name}_temp_path ${name};`).join("\n")}
        server {
          listen 127.0.0.1:${port};
          ${site}
        }
      }`,
    args: ["-p", ".", "-e", "stderr", "-c", configFile],
    ready: /start worker process \d/,
  });
}

/** @param site the contents of the Caddyfile's site block */
export async function startCaddy(site: string, port?: number): Promise<ReverseProxy> {
  return startProxy("caddy", port ?? (await freePort()), {
    config: (port) => `{
        admin off
        grace_period 1ms
      }
      http://:${port} {
        bind 127.0.0.1
        ${site}
      }`,
    args: ["run", "--adapter", "caddyfile", "--config", configFile],
    ready: /serving initial configuration/,
  });
}

const configFile = "proxy.conf";

interface Launch {
  config(port: number): string;
  readonly args: readonly string[];
  readonly ready: RegExp;
}

async function startProxy(name: string, port: number, launch: Launch): Promise<ReverseProxy> {
  const command = findProgram(name);
  if (command === undefined) throw new Error(`${name} is not installed. See CONTRIBUTING.md.`);
  const folder = mkdtempSync(join(tmpdir(), `nara-${name}-`));
  writeFileSync(join(folder, configFile), launch.config(port));
  const options = { cwd: folder, env: { HOME: folder } };
  const program = await startProgram(command, launch.args, launch.ready, options);
  const stop = async (): Promise<void> => {
    await program.stop();
    rmSync(folder, { recursive: true, force: true });
  };
  return { url: `http://127.0.0.1:${port}`, stop, [Symbol.asyncDispose]: stop };
}
