/**
 * The web API's `/metrics` route, in the Prometheus text format
 * (docs/reference/protocol/ui-and-api.md §b).
 */

import type { MeshResponse } from "../base/ports.ts";
import { utf8 } from "../codec/utf8.ts";
import { type ListedNara, listedNaras } from "./naras.ts";
import type { WebApiDeps, WebRoute } from "./route.ts";

interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export const metricsRoute = (deps: WebApiDeps): WebRoute => ({
  path: "/metrics",
  handle: () => metricsResponse([...naraMetrics(listedNaras(deps)), ...ownMetrics(deps)]),
});

function naraMetrics(naras: readonly ListedNara[]): readonly string[] {
  const each = (name: string, help: string, read: (nara: ListedNara) => number | undefined) =>
    metric(
      name,
      help,
      naras.flatMap((nara) => {
        const value = read(nara);
        return value === undefined ? [] : { labels: { name: nara.name }, value };
      }),
    );
  /** Builds a metric that omits the naras whose value is 0, which means unknown. */
  const known = (name: string, help: string, read: (nara: ListedNara) => number) =>
    each(name, help, (nara) => (read(nara) > 0 ? read(nara) : undefined));
  const infos = naras.map(({ name, status }) => ({
    labels: { name, flair: status.flair, license_plate: status.licensePlate },
    value: 1,
  }));
  const traits = naras.flatMap(({ name, status }) =>
    traitNames.map((trait) => ({ labels: { name, trait }, value: status.personality[trait] })),
  );
  return [
    metric("nara_info", "flair and barrio of a nara", infos),
    each("nara_online", "1 if the nara is online", ({ life }) => Number(life.online === "ONLINE")),
    each("nara_buzz", "excitement", ({ status }) => status.buzz),
    each("nara_chattiness", "how much it talks", ({ status }) => status.chattiness),
    known("nara_last_seen", "last seen online, Unix seconds", ({ life }) => life.lastSeenS),
    known("nara_last_restart", "last restart, Unix seconds", ({ life }) => life.lastRestartS),
    known("nara_start_time", "first seen, Unix seconds", ({ life }) => life.startTimeS),
    known("nara_uptime_seconds", "how long its host is up", (nara) => host(nara).uptimeS),
    each("nara_restarts_total", "restarts", ({ life }) => life.restarts),
    metric("nara_personality", "a trait, 0 to 100", traits),
    known("nara_memory_alloc_mb", "heap in use, MB", (nara) => host(nara).memAllocMb),
    known("nara_memory_sys_mb", "memory of the process, MB", (nara) => host(nara).memSysMb),
    known("nara_memory_heap_mb", "heap, MB", (nara) => host(nara).memHeapMb),
    known("nara_memory_stack_mb", "stacks, MB", (nara) => host(nara).memStackMb),
    known("nara_goroutines", "goroutines", (nara) => host(nara).numGoroutines),
    known("nara_gc_cycles_total", "garbage collections", (nara) => host(nara).numGc),
  ];
}

const traitNames = ["chill", "sociability", "agreeableness"] as const;
const host = ({ status }: ListedNara) => status.hostStats;

function ownMetrics({ ledger, projections: { teases }, journeys }: WebApiDeps): readonly string[] {
  const by = (label: string, counts: ReadonlyMap<string, number>): readonly Sample[] =>
    [...counts].map(([key, value]) => ({ labels: { [label]: key }, value }));
  const completed = { labels: {}, value: journeys().length };
  return [
    metric("nara_events_total", "events in memory", by("service", ledger.countsByKind()), "gauge"),
    metric("nara_teases_given_total", "teases by a nara", by("name", teases.givenByName())),
    metric("nara_teases_received_total", "teases of a nara", by("name", teases.receivedByName())),
    metric("nara_journeys_completed_total", "postcards that came home", [completed]),
  ];
}

/**
 * Formats one metric. By Prometheus convention, `type` defaults to counter for names that end in
 * `_total`.
 */
const metric = (
  name: string,
  help: string,
  samples: readonly Sample[],
  type = name.endsWith("_total") ? "counter" : "gauge",
): string =>
  [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map(({ labels, value }) => `${name}${formatLabels(labels)} ${value}`),
  ].join("\n");

function metricsResponse(metrics: readonly string[]): MeshResponse {
  return {
    status: 200,
    headers: new Map([["content-type", "text/plain; charset=utf-8"]]),
    body: utf8(`${metrics.join("\n")}\n`),
  };
}

function formatLabels(labels: Sample["labels"]): string {
  const shown = Object.entries(labels).map(([key, text]) => `${key}="${escapeLabel(text)}"`);
  return shown.length === 0 ? "" : `{${shown.join(",")}}`;
}

/**
 * Escapes a label value, so that a nara's name cannot inject lines into the output. The Go
 * reference implementation does not escape labels.
 */
const escapeLabel = (text: string): string =>
  text
    .replaceAll("\\", "\\\\")
    .replaceAll('"', '\\"')
    .replaceAll("\n", "\\n")
    .replace(/\p{Cc}/gu, "");
