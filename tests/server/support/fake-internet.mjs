/**
 * Replaces the internet for a process that loads this file with `--import`, as all Node processes
 * of the tests do (tests/support/environment.ts). It patches only public APIs of Node.
 *
 * By default, the internet is empty: only `localhost` resolves, and a connection is refused unless
 * it goes to an unprivileged loopback port, where the tests' own servers listen.
 *
 * The environment variable `FAKE_INTERNET` populates it, with this JSON:
 * - `port` is the loopback port that receives all connections, even those to other loopback ports.
 * - `networks` are CIDR ranges that are added to the machine's interfaces. With null, listing the
 *   interfaces fails.
 * - `names` maps each host name to its addresses.
 * - `laterNames` overrides `names` after the first lookup, to simulate DNS rebinding.
 * - `log` is a file that gets a line for each lookup, connection and redirected listener.
 */
import dns from "node:dns";
import { appendFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { isIP, Server, Socket } from "node:net";
import os from "node:os";
import { basename } from "node:path";

/** @typedef {Record<string, string[]>} AddressesByName */
/** @type {{ port?: number, networks?: string[] | null, names?: AddressesByName, laterNames?: AddressesByName, log?: string }} */
const settings = JSON.parse(process.env.FAKE_INTERNET ?? "{}");
const { port, networks, names = {}, laterNames = {}, log } = settings;

const isLoopback = (/** @type {string} */ host) =>
  /^(localhost|::1|(::ffff:)?127(\.\d+){3})$/.test(host);
const record = (/** @type {string} */ line) => log && appendFileSync(log, `${line}\n`);

// npm needs its registry. The programs that it runs load this file again.
if (!/^np[mx](-cli\.js)?$/.test(basename(process.argv[1] ?? ""))) {
  fakeDns();
  fakeConnections();
  if (networks !== undefined) fakeInterfaces();
  syncBuiltinESMExports();
}

function fakeDns() {
  const lookedUp = new Set();
  /** @type {(host: string, family?: number) => Promise<string[]>} */
  const resolve = async (host, family) => {
    record(`lookup ${host}`);
    const known = (lookedUp.has(`${host} ${family}`) && laterNames[host]) || names[host] || [];
    lookedUp.add(`${host} ${family}`);
    const found = known.filter((address) => family === undefined || isIP(address) === family);
    if (found.length > 0) return found;
    throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: "ENOTFOUND" });
  };
  Object.assign(dns.promises.Resolver.prototype, {
    resolve4: (host = "") => resolve(host, 4),
    resolve6: (host = "") => resolve(host, 6),
  });

  const needsNoDns = (host = "") => host === "localhost" || isIP(host) !== 0;
  const lookUpAll = async (host = "") =>
    (await resolve(host)).map((address) => ({ address, family: isIP(address) }));
  dns.promises.lookup = new Proxy(dns.promises.lookup, {
    async apply(lookup, _, [host, options]) {
      if (needsNoDns(host)) return lookup(host, options);
      const found = await lookUpAll(host);
      return options?.all ? found : found[0];
    },
  });
  dns.lookup = new Proxy(dns.lookup, {
    apply(lookup, _, parameters) {
      const [host, options] = parameters;
      if (needsNoDns(host)) return Reflect.apply(lookup, dns, parameters);
      const callback = parameters.at(-1);
      lookUpAll(host).then((found) => {
        if (options.all) callback(null, found);
        else callback(null, found[0]?.address, found[0]?.family);
      }, callback);
    },
  });
}

function fakeConnections() {
  Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
    apply(connect, socket, parameters) {
      const [first, second] = parameters.flat();
      const options = typeof first === "object" ? first : optionsOf(first, second);
      if (options.path) return Reflect.apply(connect, socket, parameters);
      const host = options.host || "localhost";
      record(`connect ${host} ${options.port}`);
      const listener = parameters.flat().find((parameter) => typeof parameter === "function");
      const redirected = { ...options, ...redirectionOf(host, Number(options.port)) };
      return Reflect.apply(connect, socket, [redirected, listener]);
    },
  });
}

/** @type {(portOrPath: number | string, host: unknown) => object} */
function optionsOf(portOrPath, host) {
  if (Number.isNaN(Number(portOrPath))) return { path: portOrPath };
  return { port: portOrPath, host: typeof host === "string" ? host : undefined };
}

/** @type {(host: string, wantedPort: number) => object} */
function redirectionOf(host, wantedPort) {
  if (port !== undefined) return { host: "127.0.0.1", port };
  const isLocal = isLoopback(host) || host.endsWith(".localhost");
  if (isLocal && wantedPort >= 1024) return {};
  // Nothing can listen on port 0.
  if (isLocal || isIP(host) !== 0) return { host: "127.0.0.1", port: 0 };
  return { lookup: dns.lookup };
}

function fakeInterfaces() {
  const fake = networks?.map((cidr) => {
    const [address = ""] = cidr.split("/");
    return { address, cidr, family: `IPv${isIP(address)}`, internal: false };
  });
  const interfaces = { ...os.networkInterfaces(), fake };
  Object.assign(os, {
    networkInterfaces() {
      if (networks === null)
        throw new Error("uv_interface_addresses returned Unknown system error 97");
      return interfaces;
    },
  });

  // The fake interfaces cannot be bound, so a public listener gets a free loopback port instead.
  Server.prototype.listen = new Proxy(Server.prototype.listen, {
    apply(listen, server, parameters) {
      const [first, second] = parameters;
      const options = typeof first === "object" ? first : optionsOf(first, second);
      if (options.host === undefined || isLoopback(options.host))
        return Reflect.apply(listen, server, parameters);
      record(`listen ${options.host} ${options.port}`);
      const listener = parameters.find((parameter) => typeof parameter === "function");
      return Reflect.apply(listen, server, [{ ...options, host: "127.0.0.1", port: 0 }, listener]);
    },
  });
}
