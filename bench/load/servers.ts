/**
 * Starts the servers of a load test: either one server with a temporary data folder, or a cluster
 * on NATS behind a round-robin proxy.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startNatsCluster } from "../../tests/nats/nats-server.ts";
import { startRoundRobin } from "../../tests/nats/round-robin.ts";
import { type BuiltServer, resourcesOf, startBuiltServer } from "../support/built-server.ts";
import type { LoadOptions } from "./options.ts";

export interface LoadedServers {
  /** The URL to which visitors connect. */
  readonly url: string;
  /**
   * Returns the resource usage of each server, accumulated across restarts. A killed server reports
   * its last CPU time and peak memory, and 0 as its current memory.
   */
  usage(): readonly ServerUsage[];
  /**
   * Returns the number of villages whose residents are running, summed over all servers that
   * respond.
   */
  villages(): Promise<number>;
  /** Returns the running servers' counts of rejected connections and requests, by reason. */
  rejections(): Promise<Record<string, number>>;
  /** Returns the warnings that the servers have logged since they started. */
  warnings(): readonly string[];
  restart(): Promise<void>;
  /** Kills one server and one NATS node. */
  kill(): Promise<void>;
}

export interface ServerUsage {
  readonly cpuS: number;
  /** The part of `cpuS` in which no letter can be handled. */
  readonly mainThreadS: number;
  readonly megabytes: number;
  readonly peakMegabytes: number;
}

/**
 * Starts the servers, and NATS and the proxy if there is more than one server.
 * @param onCleanup registers a cleanup function as soon as a resource exists, so that it is
 *   released even if a later step fails
 */
export async function startLoadedServers(
  { servers: count, villageSize, profileFolder, checkout, fault }: LoadOptions,
  onCleanup: (stop: () => unknown) => void,
): Promise<LoadedServers> {
  const folder = mkdtempSync(join(tmpdir(), "nara-load-"));
  onCleanup(() => rmSync(folder, { recursive: true, force: true }));
  const nats = count > 1 ? await startNatsCluster() : undefined;
  onCleanup(() => nats?.stop());
  const options = [
    "--metrics",
    ...(nats ? ["--nats", nats.urls.join(), "--trust-proxy", "127.0.0.1"] : ["--data-dir", folder]),
    ...(villageSize === undefined ? [] : ["--village-size", villageSize]),
  ];
  const nodeOptions = profileFolder
    ? ["--cpu-prof", "--cpu-prof-interval=5000", `--cpu-prof-dir=${profileFolder}`]
    : [];

  /** The processes of each server, in order of their start. The last process is the current one. */
  const runs: BuiltServer[][] = [];
  const lastUsage = new Map<BuiltServer, ServerUsage>();
  const current = (): readonly BuiltServer[] => runs.flatMap((processes) => processes.slice(-1));
  const end = (server: BuiltServer, signal: NodeJS.Signals): Promise<void> => {
    if (!lastUsage.has(server)) lastUsage.set(server, { ...resourcesOf(server), megabytes: 0 });
    return server.stopBy(signal);
  };
  const stop = async () =>
    void (await Promise.all(current().map((server) => end(server, "SIGTERM"))));
  onCleanup(stop);
  while (runs.length < count)
    runs.push([await startBuiltServer(options, nodeOptions, checkout, fault?.type === "kill")]);
  const proxy = nats && (await startRoundRobin(current().map(({ port }) => port)));
  onCleanup(() => proxy?.stop());
  const findMetrics = async (pattern: RegExp) =>
    (await Promise.all(current().map(metricsAt))).flatMap((text) => [...text.matchAll(pattern)]);

  return {
    url: proxy?.url ?? current()[0]?.url ?? "",
    usage: () =>
      runs.map((processes) => {
        const all = processes.map((server) => lastUsage.get(server) ?? resourcesOf(server));
        return {
          cpuS: all.reduce((sum, { cpuS }) => sum + cpuS, 0),
          mainThreadS: all.reduce((sum, { mainThreadS }) => sum + mainThreadS, 0),
          megabytes: all.at(-1)?.megabytes ?? 0,
          peakMegabytes: Math.max(...all.map(({ peakMegabytes }) => peakMegabytes)),
        };
      }),
    villages: async () =>
      (await findMetrics(/villages_hosted (\d+)/g)).reduce((sum, [, n]) => sum + Number(n), 0),
    async rejections() {
      const counts: Record<string, number> = {};
      for (const [, reason = "", n] of await findMetrics(/rejections\w*\{reason="(.*)"\} (\d+)/g))
        counts[reason] = (counts[reason] ?? 0) + Number(n);
      return counts;
    },
    warnings: () => runs.flat().flatMap((server) => server.output().match(/^! .*$/gm) ?? []),
    async restart() {
      await stop();
      for (const processes of runs)
        processes.push(...(await Promise.all(processes.slice(-1).map(startAgain))));
    },
    async kill() {
      nats?.nodes[0]?.signal("SIGKILL");
      for (const server of current().slice(0, 1)) await end(server, "SIGKILL");
    },
  };
}

const startAgain = (server: BuiltServer): Promise<BuiltServer> => server.startAgain();

const metricsAt = ({ url }: BuiltServer): Promise<string> =>
  fetch(`${url}/metrics`)
    .then((response) => response.text())
    .catch(() => "");
