/**
 * Collects the statistics of a load test, and formats its progress lines and its summary. A KB is
 * 1024 bytes.
 */
import { monitorEventLoopDelay } from "node:perf_hooks";
import { median } from "../support/report.ts";
import type { Correspondence } from "./correspondence.ts";
import type { LetterProbe, ProbeReport } from "./letter-probe.ts";
import type { RealVisitor } from "./real-visitor.ts";
import type { LoadedServers } from "./servers.ts";
import type { ReceivedBytes } from "./visitor-socket.ts";

/** The visitors that have arrived. */
export interface Crowd {
  readonly all: Pick<RealVisitor, "isOnline">[];
  readonly real: RealVisitor[];
  readonly correspondence: Correspondence;
  /** For each visitor that has come online, the time since its scheduled arrival. */
  readonly secondsUntilOnline: number[];
  /** The number of visitors that gave up, by error message. */
  readonly failures: Record<string, number>;
}

/** Maximum number of server warnings in the summary. */
const maxWarnings = 20;
/** A server is at its limit when the p95 latency of letters is this many times that of an idle one. */
const slowRatio = 5;

export function createLoadStats(crowd: Crowd, servers: LoadedServers, probe: LetterProbe) {
  const { all, real, correspondence } = crowd;
  const ownLag = monitorEventLoopDelay();
  ownLag.enable();
  const measure = () => ({
    atMs: performance.now(),
    bytes: real.map((visitor) => totalOf(visitor.received())),
    serversS: servers.usage().map(({ cpuS }) => cpuS),
    mainThreadsS: servers.usage().map(({ mainThreadS }) => mainThreadS),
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
  /** The numbers of samples that earlier progress lines have covered. */
  let reported = { letters: 0, waits: 0 };
  /** The visitors online at the end of the first minute in which letters were slow. */
  let slowAtVisitors: number | null = null;
  const percentsByMinute: (readonly number[])[] = [];
  const cpuSecondsByMinute: (readonly number[])[] = [];

  const online = (): number => all.filter((visitor) => visitor.isOnline()).length;
  const sumOf = (count: (visitor: RealVisitor) => number): number =>
    real.reduce((sum, visitor) => sum + count(visitor), 0);
  const missing = (): number => sumOf((visitor) => visitor.missing.size);

  return {
    /** Returns a progress line. Traffic, times and CPU usage cover the period since the last one. */
    async line(): Promise<string> {
      const [before, percents] = [last, percentsSince(last)];
      last = measure();
      percentsByMinute.push(percents.servers);
      cpuSecondsByMinute.push(
        last.serversS.map((usedS, index) => usedS - (before.serversS[index] ?? 0)),
      );
      const bytes = last.bytes.map((total, index) => total - (before.bytes[index] ?? 0));
      const serverTexts = servers.usage().map(({ megabytes, mainThreadS }, index) => {
        const mainThread = `main thread ${toTenths(mainThreadS - (before.mainThreadsS[index] ?? 0))} s`;
        return `server ${percents.servers[index]} % (${mainThread}) ${Math.round(megabytes)} MB`;
      });
      const { lettersSent, lettersArrived, syncErrors } = correspondence.totals();
      const report = await probe.report();
      const latency = summariseLatency({
        ...report,
        arrivals: report.arrivals.slice(reported.letters),
      });
      if (latency.p95Ratio >= slowRatio) slowAtVisitors ??= online();
      const waits = distributionOf(crowd.secondsUntilOnline.slice(reported.waits));
      reported = { letters: report.arrivals.length, waits: crowd.secondsUntilOnline.length };
      return [
        `${online()} online`,
        `${await servers.villages()} villages`,
        ...(real.length > 0 ? [`a real nara ${kilobytesOf(median(bytes))} KB`] : []),
        `${missing()} MISSING`,
        `${lettersArrived} of ${lettersSent} letters arrived`,
        ...(latency.arrivals.samples > 0
          ? [`p95 ${latency.arrivals.p95} ms (${latency.p95Ratio} × idle)`]
          : []),
        ...(waits.samples > 0 ? [`median wait ${waits.median} s`] : []),
        `${syncErrors} sync errors`,
        ...Object.entries(crowd.failures).map(([error, count]) => `${count} failed (${error})`),
        ...serverTexts,
        `load generator ${percents.own} %`,
      ].join(", ");
    },
    summary: async () => ({
      online: online(),
      failures: crowd.failures,
      secondsUntilOnline: distributionOf(crowd.secondsUntilOnline),
      letterLatencyMs: summariseLatency(await probe.report()),
      slowAtVisitors,
      rejections: await servers.rejections(),
      villages: await servers.villages(),
      firstThreeMinutesKb: spreadOf(real.flatMap((visitor) => visitor.firstThreeMinutes() ?? [])),
      laterMinuteKb: spreadOf(real.flatMap((visitor) => visitor.laterMinute() ?? [])),
      neighboursOnline: real.map((visitor) => visitor.neighboursOnline()),
      falselyMissing: missing(),
      ...correspondence.totals(),
      restartsOfVisitors: sumOf((visitor) => visitor.restarts().ofVisitors),
      restartsOfResidents: sumOf((visitor) => visitor.restarts().ofResidents),
      servers: servers.usage().map(({ cpuS, peakMegabytes }, index) => ({
        cpuSeconds: toTenths(cpuS - (first.serversS[index] ?? 0)),
        cpuSecondsByMinute: cpuSecondsByMinute.map((seconds) => toTenths(seconds[index] ?? 0)),
        percentOfCore: percentsSince(first).servers[index],
        percentInBusiestMinute: Math.max(
          ...percentsByMinute.map((percents) => percents[index] ?? 0),
        ),
        peakMegabytes: Math.round(peakMegabytes),
      })),
      visitorsPercentOfCore: percentsSince(first).own,
      generatorLagMs: {
        p99: Math.round(ownLag.percentile(99) / 1e6),
        max: Math.round(ownLag.max / 1e6),
      },
      serverWarnings: servers.warnings().slice(0, maxWarnings),
    }),
  };
}

const totalOf = ({ plaza, tunnel }: ReceivedBytes): number => plaza + tunnel;
const kilobytesOf = (bytes: number): number => Math.round(bytes / 1024);
const toTenths = (value: number): number => Math.round(10 * value) / 10;

function distributionOf(values: readonly number[]) {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (rank: number) => toTenths(sorted[Math.ceil(rank * sorted.length) - 1] ?? Number.NaN);
  return { samples: sorted.length, median: at(0.5), p95: at(0.95), max: at(1) };
}

function summariseLatency(report: ProbeReport) {
  const [idle, arrivals] = [distributionOf(report.idle), distributionOf(report.arrivals)];
  return { idle, arrivals, p95Ratio: toTenths(arrivals.p95 / idle.p95), lost: report.lost };
}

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
