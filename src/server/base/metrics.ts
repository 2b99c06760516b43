/**
 * The server's Prometheus metrics. docs/reference/metrics.md is generated from their help texts.
 * Each server instance has its own registry, so that several can run in one process.
 */

import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";
import { version } from "../../../package.json";
import type { RelayStatus } from "../../nara/base/ports.ts";
import type { RelayMetrics } from "../../relay/base/metrics.ts";

export const metricPrefix = "nara_relay_";

/**
 * The help text and label of each counter. Label values come from small fixed sets and never from
 * clients, which bounds their cardinality.
 */
export const counters = {
  ingress_requests: { help: "Completed inbound HTTP requests to the mesh addresses of naras." },
  ingress_request_bytes: { help: "Request body bytes of inbound mesh requests." },
  ingress_response_bytes: { help: "Response body bytes of inbound mesh requests." },
  internal_requests: {
    help: "Mesh requests from this server's naras to naras of the same cluster.",
  },
  egress_requests: { help: "Completed outbound mesh requests to naras on other servers." },
  egress_bytes: { help: "Request and response body bytes of outbound mesh requests." },
  deferred_connections: {
    help: "Connections that were told to retry, because this server is busy.",
  },
  rejections: { help: "Rejected connections, requests and messages.", label: "reason" },
  internal_errors: {
    help: "Exceptions that have ended a connection, request or message, by boundary. Each is a bug.",
    label: "boundary",
  },
  push_attempts: {
    help: "Push notification attempts, by result: accepted, expired, gone, rejected or transient.",
    label: "result",
  },
  set_aside_items: {
    help: "Failed attempts to process one item of a batch, by queue: mail, sync, push or directory.",
    label: "queue",
  },
  sync_bytes: {
    help: "Bytes of synced user data, by direction: upload or download.",
    label: "direction",
  },
} as const;

export const gauges = {
  daily_active_users: "Naras that connected to any server of the cluster in the last 24 hours.",
  pending_mail: "Undelivered letters, receipts, waves, game moves and friend requests.",
  ready: "1 if the plaza, the bus and the store are all available, otherwise 0.",
  tunnels: "Open tunnels: users' naras that are connected to this server's relay.",
  waiting_client_ips: "Client IPs that are waiting to connect, because this server is busy.",
  visitors: "Users' naras that are connected to any server of the cluster.",
  servers: "Reachable servers in the cluster, including this one.",
  residents: "Residents running on this server.",
  plaza_clients: "MQTT clients connected to this server.",
  plaza_connected: "1 if the relay is connected to the first village's plaza, otherwise 0.",
  villages_open: "Villages with an open plaza on this server.",
  villages_hosted: "Villages whose residents run on this server.",
  announcements: "Naras that are known from the plaza of the first village.",
  mesh_requests_in_flight: "Mesh requests in flight.",
  bus_requests_in_flight: "Mesh requests in flight to other servers of the cluster.",
  buffered_bytes: "Bytes buffered for clients.",
} as const;

export const tableGauges = {
  store_entries: "Entries in a table of the store.",
  store_usage_ratio: "Utilisation of a table, from 0 to 1. A full table rejects new entries.",
} as const;

export const statusGauges = {
  mesh_state: {
    help: "Always 1. The state is private, public or withdrawn.",
    labelNames: ["state"],
  },
  round_trip_health: {
    help: "Always 1. The health of each path (broker, outbound, inbound) is ok, failing or unknown.",
    labelNames: ["path", "health"],
  },
};

export const otherMetrics = {
  build_info: "Always 1. The version label has the version of nara-tab.",
  mesh_request_duration_seconds: "Histogram of the duration of mesh requests.",
} as const;

type CounterName = keyof typeof counters;
type LabelOf<Name extends CounterName> = (typeof counters)[Name] extends { label: string }
  ? [label: string]
  : [];

/**
 * The current gauge values at the time of a scrape. Undefined gauges are omitted from the output.
 */
export interface MetricsSample {
  readonly gauges: { readonly [Name in keyof typeof gauges]?: number | undefined };
  readonly relay: RelayStatus;
  readonly tables: ReadonlyMap<string, { readonly entries: number; readonly ratio: number }>;
}

export interface Metrics extends RelayMetrics {
  add<Name extends CounterName>(name: Name, amount: number, ...label: LabelOf<Name>): void;
  /** Starts collecting process metrics: CPU, memory, open files, GC and event loop lag. */
  watchProcess(): void;
  /** Renders all metrics in the Prometheus text format. */
  text(sample: MetricsSample): Promise<string>;
}

export function createMetrics(): Metrics {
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
  const statusGauge = (name: keyof typeof statusGauges) =>
    new Gauge({ ...config(name, ""), ...statusGauges[name] });
  const [meshState, roundTrips] = [statusGauge("mesh_state"), statusGauge("round_trip_health")];
  const durations = new Histogram({
    ...config("mesh_request_duration_seconds", otherMetrics.mesh_request_duration_seconds),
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
    countInternalError: (boundary) => add("internal_errors", 1, boundary),
    countRejection: (reason: string) => add("rejections", 1, reason),
    observeMs: (durationMs: number) => durations.observe(durationMs / 1000),
    watchProcess: () => collectDefaultMetrics({ register: registry }),
    text(sample: MetricsSample) {
      const values = new Map(Object.entries(sample.gauges));
      for (const [name, gauge] of gaugeByName) {
        const value = values.get(name);
        if (value === undefined) gauge.remove();
        else gauge.set(value);
      }
      for (const gauge of [entries, usage, meshState, roundTrips]) gauge.reset();
      const { mesh: state, isSigningOff: _, isPlazaShared: __, ...paths } = sample.relay;
      meshState.set({ state }, 1);
      for (const [path, health] of Object.entries(paths))
        if (health !== undefined) roundTrips.set({ path, health }, 1);
      for (const [table, current] of sample.tables) {
        entries.set({ table }, current.entries);
        usage.set({ table }, current.ratio);
      }
      return registry.metrics();
    },
  };
}
