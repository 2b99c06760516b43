/** The servers of a load test: one with a temporary data folder, or several on NATS behind a proxy. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startNatsCluster } from "../../tests/nats/nats-server.ts";
import { startRoundRobin } from "../../tests/nats/round-robin.ts";
import { type BuiltServer, resourcesOf, startBuiltServer } from "../built-server.ts";
import type { LoadOptions } from "./options.ts";

export interface LoadedServers {
  /** Where visitors come. */
  readonly url: string;
  /** Of each server, also across its restarts. A killed one keeps its last figures, and has no memory. */
  usage(): readonly ServerUsage[];
  /** Villages whose residents run, at all servers that answer. */
  villages(): Promise<number>;
  /** What the servers have logged since their start. */
  logLines(): readonly string[];
  restart(): Promise<void>;
  /** Kills one server and one NATS node. */
  kill(): Promise<void>;
}

export interface ServerUsage {
  readonly processorS: number;
  readonly megabytes: number;
  readonly peakMegabytes: number;
}

/** @param atEnd gets everything that must be stopped, also if a later part cannot start */
export async function startLoadedServers(
  { servers: count, villageSize, profileFolder }: LoadOptions,
  atEnd: (stop: () => unknown) => void,
): Promise<LoadedServers> {
  const folder = mkdtempSync(join(tmpdir(), "nara-load-"));
  atEnd(() => rmSync(folder, { recursive: true, force: true }));
  const nats = count > 1 ? await startNatsCluster() : undefined;
  atEnd(() => nats?.stop());
  const options = [
    "--metrics",
    ...(nats ? ["--nats", nats.urls.join(), "--trust-proxy", "127.0.0.1"] : ["--data-dir", folder]),
    ...(villageSize === undefined ? [] : ["--village-size", villageSize]),
  ];
  const nodeOptions = profileFolder
    ? ["--cpu-prof", "--cpu-prof-interval=5000", `--cpu-prof-dir=${profileFolder}`]
    : [];

  /** For each server, all its processes. The last one is the present one. */
  const runs: BuiltServer[][] = [];
  const lastUsage = new Map<BuiltServer, ServerUsage>();
  const present = (): readonly BuiltServer[] => runs.flatMap((ofOne) => ofOne.slice(-1));
  const end = (server: BuiltServer, signal: NodeJS.Signals): Promise<void> => {
    if (!lastUsage.has(server)) lastUsage.set(server, { ...resourcesOf(server), megabytes: 0 });
    return server.stopBy(signal);
  };
  const stop = async () => void (await Promise.all(present().map((one) => end(one, "SIGTERM"))));
  atEnd(stop);
  while (runs.length < count) runs.push([await startBuiltServer(options, nodeOptions)]);
  const proxy = nats && (await startRoundRobin(present().map(({ port }) => port)));
  atEnd(() => proxy?.stop());

  return {
    url: proxy?.url ?? present()[0]?.url ?? "",
    usage: () =>
      runs.map((ofOne) => {
        const all = ofOne.map((one) => lastUsage.get(one) ?? resourcesOf(one));
        return {
          processorS: all.reduce((sum, { processorS }) => sum + processorS, 0),
          megabytes: all.at(-1)?.megabytes ?? 0,
          peakMegabytes: Math.max(...all.map(({ peakMegabytes }) => peakMegabytes)),
        };
      }),
    villages: async () =>
      (await Promise.all(present().map(villagesAt))).reduce((sum, one) => sum + one, 0),
    logLines: () =>
      runs.flat().flatMap((one) => one.output().match(/^(!|✗|nara-tab:) .*$/gm) ?? []),
    async restart() {
      await stop();
      for (const ofOne of runs) ofOne.push(...(await Promise.all(ofOne.slice(-1).map(again))));
    },
    async kill() {
      nats?.nodes[0]?.signal("SIGKILL");
      for (const server of present().slice(0, 1)) await end(server, "SIGKILL");
    },
  };
}

const again = (server: BuiltServer): Promise<BuiltServer> => server.startAgain();

const villagesAt = ({ url }: BuiltServer): Promise<number> =>
  fetch(`${url}/metrics`)
    .then((answer) => answer.text())
    .then((text) => Number(/villages_hosted (\d+)/.exec(text)?.[1] ?? 0))
    .catch(() => 0);
