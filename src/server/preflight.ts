/**
 * The first phase of a start, which does everything that can refuse it: it reads the operator's files
 * and the stored secrets, takes the locks, connects to NATS and the broker, and binds the ports.
 *
 * It writes nothing to the store, so after a refusal, the version that wrote the data can still open
 * it. The second phase (server.ts) builds on these results, and fails only if the store does.
 */

import type { Log } from "../nara/base/ports.ts";
import { err } from "../nara/base/result.ts";
import {
  type ReservedPort,
  readCertificate,
  requirePort,
  reservePort,
} from "../relay/admission/http-server.ts";
import { type AtStop, unwrapOrThrow } from "../relay/base/startup.ts";
import { requireMeshPort } from "../relay/mesh/relay.ts";
import { highestPort } from "../relay/options/option-row.ts";
import { openUplink } from "../relay/plaza/uplink.ts";
import { loadBuiltPage } from "../relay/web/static-pages.ts";
import { requireBlocklistFile } from "./access/blocklist-file.ts";
import type { ServerContext } from "./base/context.ts";
import { type Cluster, openCluster } from "./cluster/cluster.ts";
import { capabilitiesOf } from "./options/capabilities.ts";
import type { Options } from "./options/options.ts";
import { createEventFiles } from "./residents/event-import-export.ts";
import { chooseResidents } from "./residents/souls.ts";
import { readUsableFormat } from "./store/format.ts";
import { readVapidKeys } from "./store/vapid-keys.ts";

export interface PreflightDeps {
  readonly options: Options;
  /** The folder with the built web app. */
  readonly pageFolder: string;
  /** Replaces the store, the bus and the leases that the options select. For fault injection. */
  readonly cluster?: Cluster | undefined;
}

/** Returns what the server needs from outside, or aborts `startInOrder`. */
export async function runPreflight(context: ServerContext, deps: PreflightDeps, atStop: AtStop) {
  const { options } = deps;
  const { certificateFiles } = options;
  const { log } = context;
  const builtPage = unwrapOrThrow(loadBuiltPage(deps.pageFolder));
  const certificate = certificateFiles && unwrapOrThrow(readCertificate(certificateFiles));

  const cluster = deps.cluster ?? unwrapOrThrow(await openCluster(context, options));
  atStop(cluster.close);
  const { store } = cluster;
  unwrapOrThrow(await readUsableFormat(store));
  const first = unwrapOrThrow(await chooseResidents({ ...context, store }, options));
  atStop(() => first.release?.());
  const capabilities = capabilitiesOf(options, store, first.count);
  if (capabilities.has("push")) await readVapidKeys(store);

  const blocklistFile = unwrapOrThrow(requireBlocklistFile(options, log));
  const uplink = unwrapOrThrow(await openUplink(context, options));
  atStop(() => uplink?.stop());
  const eventFiles = createEventFiles({ options, log, residentCount: first.count });
  unwrapOrThrow(await eventFiles.checkFiles());

  const ports = {
    web: await requirePort({ ...options, optionToChange: "--port" }, atStop),
    mesh: await requireMeshPort(options, atStop),
    mqtt: await reserveMqttPort(options, log, atStop),
    webApis: await requireApiPorts(options, first.count, atStop),
  };
  return {
    builtPage,
    certificate,
    cluster,
    first,
    capabilities,
    blocklistFile,
    uplink,
    eventFiles,
    ports,
  };
}

/**
 * Resolves with the port of `--plaza-tcp`, or with undefined if there is none. Pages do not need
 * it, so the server runs without the default port if a broker such as Mosquitto has it.
 */
async function reserveMqttPort(
  { plazaTcpHost: host, plazaTcp: port, isPlazaTcpRequired }: Options,
  log: Log,
  atStop: AtStop,
): Promise<ReservedPort | undefined> {
  if (port === undefined) return undefined;
  const reserved = await reservePort({ host, port, optionToChange: "--plaza-tcp" });
  if (reserved.ok) {
    atStop(reserved.value.release);
    return reserved.value;
  }
  const { code, message } = reserved.error;
  if (isPlazaTcpRequired) return unwrapOrThrow(err(`${message}, or none with \`--plaza-tcp off\``));
  const effect = code === "EADDRINUSE" ? "reach another broker" : "cannot connect";
  const text = `${message}. Until then, pages work, but MQTT clients on port ${port} ${effect}`;
  log({ level: "warn", service: "plaza", text });
  return undefined;
}

/** Reserves consecutive ports for the residents' web APIs. `--api 0` selects any free ports. */
async function requireApiPorts(
  { host, api }: Options,
  count: number,
  atStop: AtStop,
): Promise<readonly ReservedPort[]> {
  if (api === undefined) return [];
  if (api + count - 1 > highestPort)
    unwrapOrThrow(err(`--api ${api} leaves no ports for ${count} residents: choose a lower one`));
  const ports: ReservedPort[] = [];
  for (let index = 0; index < count; index++)
    ports.push(
      await requirePort({ host, port: api && api + index, optionToChange: "--api" }, atStop),
    );
  return ports;
}
