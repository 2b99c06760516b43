/**
 * Simulates the internet for a server that loads this file with `--import`. It fakes DNS and public
 * network interfaces, and redirects all connections to other hosts to one local port. It patches
 * only public APIs of Node.
 *
 * The environment variable `FAKE_INTERNET` holds the configuration as JSON:
 * - `port` is the local port that receives the redirected connections.
 * - `networks` are CIDR ranges that are added to the machine's interfaces. With null, listing the
 *   interfaces fails.
 * - `names` maps each host name to its addresses.
 * - `laterNames` overrides `names` after the first lookup, to simulate DNS rebinding.
 * - `log` is a file that gets a line for each lookup, connection and redirected listener.
 */
import dns from "node:dns/promises";
import { appendFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { isIP, Server, Socket } from "node:net";
import os from "node:os";

/** @typedef {Record<string, string[]>} AddressesByName */
/** @type {{ port: number, networks: string[] | null, names: AddressesByName, laterNames: AddressesByName, log: string }} */
const { port, networks, names, laterNames, log } = JSON.parse(process.env.FAKE_INTERNET ?? "");
const loopback = /^(127\.|::1$)/;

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

const lookedUp = new Set();
/** @type {(host: string, family?: number) => Promise<string[]>} */
const resolve = async (host, family) => {
  appendFileSync(log, `lookup ${host}\n`);
  const known = (lookedUp.has(`${host} ${family}`) && laterNames[host]) || names[host] || [];
  lookedUp.add(`${host} ${family}`);
  const found = known.filter((address) => family === undefined || isIP(address) === family);
  if (found.length === 0) throw Object.assign(new Error(host), { code: "ENOTFOUND" });
  return found;
};
Object.assign(dns.Resolver.prototype, {
  resolve4: (host = "") => resolve(host, 4),
  resolve6: (host = "") => resolve(host, 6),
});
Object.assign(dns, {
  lookup: async (host = "", { all = false } = {}) => {
    const found = (await resolve(host)).map((address) => ({ address, family: isIP(address) }));
    return all ? found : found[0];
  },
});

Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket, parameters) {
    const [options] = parameters.flat();
    if (options.host) {
      appendFileSync(log, `connect ${options.host} ${options.port}\n`);
      const here = { host: "127.0.0.1", port };
      if (!loopback.test(options.host)) Object.assign(options, here);
    }
    return Reflect.apply(connect, socket, parameters);
  },
});

// The fake interfaces cannot be bound, so a public listener gets a free loopback port instead.
Server.prototype.listen = new Proxy(Server.prototype.listen, {
  apply(listen, server, parameters) {
    const [wanted, host] = parameters;
    if (typeof host === "string" && !loopback.test(host)) {
      appendFileSync(log, `listen ${host} ${wanted}\n`);
      parameters.splice(0, 2, 0, "127.0.0.1");
    }
    return Reflect.apply(listen, server, parameters);
  },
});

syncBuiltinESMExports();
