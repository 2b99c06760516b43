/** The server's Prometheus metrics (docs/reference/metrics.md). Each server has its own registry. */
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import { version } from "../../../package.json";

export const metricPrefix = "nara_relay_";

/** The help text and the label of each counter. Label values come from small fixed sets, never from clients. */
export const counters = {
  requests: { help: "Requests to naras from outside that got a response." },
  request_bytes: { help: "Body bytes of requests to naras from outside." },
  response_bytes: { help: "Body bytes of the responses to these requests." },
  neighbour_requests: { help: "Requests between naras of this server." },
  egress_requests: { help: "Requests to naras on other servers that got a response." },
  egress_bytes: { help: "Body bytes of these requests and their responses." },
  refusals: { help: "Rejected connections, requests and messages.", label: "reason" },
  push_attempts: {
    help: "Attempts to send a push notification: accepted, expired, gone, rejected or transient.",
    label: "result",
  },
  sync_bytes: { help: "Bytes of synced user data: upload or download.", label: "direction" },
} as const;

export const gauges = {
  daily_active_users: "Naras that connected to any server of the cluster in the last 24 hours.",
  waiting_mail: "Letters, waves, moves and friend requests that wait for their recipient.",
  ready: "1 while the plaza, the bus and the store are available.",
  tunnels: "Visitors connected to this server.",
  visitors: "Visitors connected to all servers of the cluster.",
  servers: "Servers of the cluster that this one can reach, including itself.",
  residents: "Residents that run on this server.",
  plaza_clients: "MQTT clients connected to this server.",
  plaza_heard: "1 while the relay is connected to the first village's plaza.",
  villages_open: "Villages with a plaza on this server.",
  villages_hosted: "Villages whose residents run on this server.",
  addresses: "Mesh addresses assigned in the first village.",
  announcements: "Naras whose mesh address is known from a hey_there.",
  streams: "Mesh requests that are waiting for a response.",
  bus_exchanges: "Mesh requests that are waiting for a response from another server.",
  held_bytes: "Bytes buffered for clients.",
} as const;

export const tableGauges = {
  store_entries: "Entries in a table of the store.",
  store_usage_ratio: "How full a table is, from 0 to 1. A full table rejects new entries.",
} as const;

export const otherMetrics = {
  build_info: "Always 1. The label is the version of nara-tab.",
  request_seconds: "Histogram of the duration of mesh requests.",
} as const;

type CounterName = keyof typeof counters;
type LabelOf<Name extends CounterName> = (typeof counters)[Name] extends { label: string }
  ? [label: string]
  : [];

/** The current values. A gauge that is absent or undefined is left out of the response. */
export interface MetricsSample {
  readonly gauges: { readonly [Name in keyof typeof gauges]?: number | undefined };
  readonly tables: ReadonlyMap<string, { readonly entries: number; readonly ratio: number }>;
}

export type Metrics = ReturnType<typeof createMetrics>;

export function createMetrics() {
  const registry = new Registry();
  const config = (name: string, help: string, label?: string) => ({
    name: metricPrefix + name,
    help,
    labelNames: label === undefined ? [] : [label],
    registers: [registry],
  });
  const counterByName = new Map(
    Object.entries<{ help: string; label?: string }>(counters).map(([name, { help, label }]) => [
      name,
      new Counter(config(`${name}_total`, help, label)),
    ]),
  );
  const gaugeByName = new Map(
    Object.entries(gauges).map(([name, help]) => [name, new Gauge(config(name, help))]),
  );
  const entries = new Gauge(config("store_entries", tableGauges.store_entries, "table"));
  const usage = new Gauge(config("store_usage_ratio", tableGauges.store_usage_ratio, "table"));
  const durations = new Histogram({
    ...config("request_seconds", otherMetrics.request_seconds),
    buckets: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
  });
  new Gauge(config("build_info", otherMetrics.build_info, "version")).set({ version }, 1);

  const add = <Name extends CounterName>(
    name: Name,
    amount: number,
    ...label: LabelOf<Name>
  ): void => {
    const counter = counterByName.get(name);
    // `labels` validates and hashes its arguments on every call, even if there are none.
    (label.length === 0 ? counter : counter?.labels(...label))?.inc(amount);
  };

  return {
    add,
    /** Counts something that was rejected. */
    refuse: (reason: string) => add("refusals", 1, reason),
    /** Records the duration of a mesh request. */
    observeMs: (durationMs: number) => durations.observe(durationMs / 1000),
    /** Starts measuring the process: CPU, memory, open files, garbage collection and event loop lag. */
    watchProcess: () => collectDefaultMetrics({ register: registry }),
    /** All metrics in the Prometheus text format. */
    text(sample: MetricsSample) {
      const values = new Map(Object.entries(sample.gauges));
      for (const [name, gauge] of gaugeByName) {
        const value = values.get(name);
        if (value === undefined) gauge.remove();
        else gauge.set(value);
      }
      entries.reset();
      usage.reset();
      for (const [table, current] of sample.tables) {
        entries.set({ table }, current.entries);
        usage.set({ table }, current.ratio);
      }
      return registry.metrics();
    },
  };
}
