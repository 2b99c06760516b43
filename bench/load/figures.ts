/** Turns the measurements of a load test into its lines and its summary. A KB has 1024 bytes. */
import { median } from "../report.ts";
import type { Correspondence } from "./correspondence.ts";
import type { RealVisitor } from "./real-visitor.ts";
import type { LoadedServers } from "./servers.ts";
import type { ReceivedBytes } from "./visitor-socket.ts";

/** The visitors that have arrived. */
export interface Crowd {
  readonly all: Pick<RealVisitor, "isOnline">[];
  readonly real: RealVisitor[];
  readonly correspondence: Correspondence;
}

/** The lines of the servers' logs that are shown. */
const maxLogLines = 20;

export function createFigures({ all, real, correspondence }: Crowd, servers: LoadedServers) {
  const measure = () => ({
    atMs: performance.now(),
    bytes: real.map((one) => totalOf(one.received())),
    serversS: servers.usage().map(({ processorS }) => processorS),
    ownS: (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  });
  /** Percent of one core, since an earlier measurement. */
  const percentsSince = (before: typeof first) => {
    const now = measure();
    const percentOf = (usedS: number) => Math.round((100_000 * usedS) / (now.atMs - before.atMs));
    return {
      servers: now.serversS.map((usedS, at) => percentOf(usedS - (before.serversS[at] ?? 0))),
      own: percentOf(now.ownS - before.ownS),
    };
  };
  const first = measure();
  let last = first;
  const percentsByMinute: (readonly number[])[] = [];

  const online = (): number => all.filter((one) => one.isOnline()).length;
  const sumOf = (count: (one: RealVisitor) => number): number =>
    real.reduce((sum, one) => sum + count(one), 0);
  const missing = (): number => sumOf((one) => one.missing.size);

  return {
    /** About the time since the last line. */
    async line(): Promise<string> {
      const [before, percents] = [last, percentsSince(last)];
      last = measure();
      percentsByMinute.push(percents.servers);
      const bytes = last.bytes.map((total, at) => total - (before.bytes[at] ?? 0));
      const ofServers = servers
        .usage()
        .map(({ megabytes }, at) => `server ${percents.servers[at]} % ${Math.round(megabytes)} MB`);
      const { lettersSent, lettersArrived, syncErrors } = correspondence.totals();
      return [
        `${online()} online`,
        `${await servers.villages()} villages`,
        ...(real.length > 0 ? [`a real nara ${kilobytesOf(median(bytes))} KB`] : []),
        `${missing()} MISSING`,
        `${lettersArrived} of ${lettersSent} letters arrived`,
        `${syncErrors} sync errors`,
        ...ofServers,
        `visitors' process ${percents.own} %`,
      ].join(", ");
    },
    summary: async () => ({
      online: online(),
      villages: await servers.villages(),
      firstThreeMinutesKb: spreadOf(real.flatMap((one) => one.firstThreeMinutes() ?? [])),
      laterMinuteKb: spreadOf(real.flatMap((one) => one.laterMinute() ?? [])),
      neighboursOnline: real.map((one) => one.neighboursOnline()),
      falselyMissing: missing(),
      ...correspondence.totals(),
      restartsOfVisitors: sumOf((one) => one.restarts().ofVisitors),
      restartsOfResidents: sumOf((one) => one.restarts().ofResidents),
      servers: servers.usage().map(({ peakMegabytes }, at) => ({
        percentOfCore: percentsSince(first).servers[at],
        percentInBusiestMinute: Math.max(...percentsByMinute.map((percents) => percents[at] ?? 0)),
        peakMegabytes: Math.round(peakMegabytes),
      })),
      visitorsPercentOfCore: percentsSince(first).own,
      serverLog: servers.logLines().slice(0, maxLogLines),
    }),
  };
}

const totalOf = ({ plaza, tunnel }: ReceivedBytes): number => plaza + tunnel;
const kilobytesOf = (bytes: number): number => Math.round(bytes / 1024);

/** Null if no real nara has lived long enough. */
function spreadOf(received: readonly ReceivedBytes[]) {
  if (received.length === 0) return null;
  const totals = received.map(totalOf);
  return {
    median: kilobytesOf(median(totals)),
    least: kilobytesOf(Math.min(...totals)),
    most: kilobytesOf(Math.max(...totals)),
    plaza: kilobytesOf(median(received.map(({ plaza }) => plaza))),
    tunnel: kilobytesOf(median(received.map(({ tunnel }) => tunnel))),
  };
}
