/**
 * Collects the statistics of a load test, and formats its progress lines and its summary. A KB is
 * 1024 bytes.
 */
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

/** Maximum number of server log lines in the summary. */
const maxLogLines = 20;

export function createLoadStats({ all, real, correspondence }: Crowd, servers: LoadedServers) {
  const measure = () => ({
    atMs: performance.now(),
    bytes: real.map((visitor) => totalOf(visitor.received())),
    serversS: servers.usage().map(({ cpuS }) => cpuS),
    ownS: (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  });
  /** Returns the CPU usage since an earlier measurement, in percent of one core. */
  const percentsSince = (before: typeof first) => {
    const now = measure();
    const percentOf = (usedS: number) => Math.round((100_000 * usedS) / (now.atMs - before.atMs));
    return {
      servers: now.serversS.map((usedS, index) => percentOf(usedS - (before.serversS[index] ?? 0))),
      own: percentOf(now.ownS - before.ownS),
    };
  };
  const first = measure();
  let last = first;
  const percentsByMinute: (readonly number[])[] = [];

  const online = (): number => all.filter((visitor) => visitor.isOnline()).length;
  const sumOf = (count: (visitor: RealVisitor) => number): number =>
    real.reduce((sum, visitor) => sum + count(visitor), 0);
  const missing = (): number => sumOf((visitor) => visitor.missing.size);

  return {
    /** Returns a progress line. Traffic and CPU usage cover the time since the previous line. */
    async line(): Promise<string> {
      const [before, percents] = [last, percentsSince(last)];
      last = measure();
      percentsByMinute.push(percents.servers);
      const bytes = last.bytes.map((total, index) => total - (before.bytes[index] ?? 0));
      const serverTexts = servers
        .usage()
        .map(
          ({ megabytes }, index) =>
            `server ${percents.servers[index]} % ${Math.round(megabytes)} MB`,
        );
      const { lettersSent, lettersArrived, syncErrors } = correspondence.totals();
      return [
        `${online()} online`,
        `${await servers.villages()} villages`,
        ...(real.length > 0 ? [`a real nara ${kilobytesOf(median(bytes))} KB`] : []),
        `${missing()} MISSING`,
        `${lettersArrived} of ${lettersSent} letters arrived`,
        `${syncErrors} sync errors`,
        ...serverTexts,
        `load generator ${percents.own} %`,
      ].join(", ");
    },
    summary: async () => ({
      online: online(),
      villages: await servers.villages(),
      firstThreeMinutesKb: spreadOf(real.flatMap((visitor) => visitor.firstThreeMinutes() ?? [])),
      laterMinuteKb: spreadOf(real.flatMap((visitor) => visitor.laterMinute() ?? [])),
      neighboursOnline: real.map((visitor) => visitor.neighboursOnline()),
      falselyMissing: missing(),
      ...correspondence.totals(),
      restartsOfVisitors: sumOf((visitor) => visitor.restarts().ofVisitors),
      restartsOfResidents: sumOf((visitor) => visitor.restarts().ofResidents),
      servers: servers.usage().map(({ peakMegabytes }, index) => ({
        percentOfCore: percentsSince(first).servers[index],
        percentInBusiestMinute: Math.max(
          ...percentsByMinute.map((percents) => percents[index] ?? 0),
        ),
        peakMegabytes: Math.round(peakMegabytes),
      })),
      visitorsPercentOfCore: percentsSince(first).own,
      serverLog: servers.logLines().slice(0, maxLogLines),
    }),
  };
}

const totalOf = ({ plaza, tunnel }: ReceivedBytes): number => plaza + tunnel;
const kilobytesOf = (bytes: number): number => Math.round(bytes / 1024);

/**
 * Returns the distribution of received traffic in KB, or null if no real nara has run long enough.
 */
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
