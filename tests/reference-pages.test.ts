/**
 * Generates the reference pages that are derived from tables in the code, and checks that they are
 * up to date. After changing such a table, run `npx vitest run tests/reference-pages.test.ts
 * --update`.
 */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Rate } from "../src/nara/base/token-bucket.ts";
import { usage } from "../src/relay/options/given-options.ts";
import { relayOptionTable } from "../src/relay/options/option-table.ts";
import { limits } from "../src/server/base/limits.ts";
import {
  counters,
  gauges,
  metricPrefix,
  otherMetrics,
  tableGauges,
} from "../src/server/base/metrics.ts";
import { optionRows } from "../src/server/options/option-table.ts";
import type { Growth } from "../src/server/store/capacity.ts";
import { defaultMaxUsers, maxEntriesOf, tables } from "../src/server/store/tables.ts";

type Limit = Growth | number | Rate;
type Units = readonly (readonly [size: number, name: string])[];

const byteUnits: Units = [
  [1024 * 1024, "MB"],
  [1024, "KB"],
];
const timeUnits: Units = [
  [86_400_000, "days"],
  [60_000, "min"],
  [1000, "s"],
  [1, "ms"],
];

test("the options page matches the option table", async () => {
  const code = (text = ""): string => text && `\`${text.replaceAll("|", "\\|")}\``;
  const rows = optionRows.map(([name, option]) => {
    const { defaultValue, platformDefault, help, requires, conflictsWith = [] } = option;
    const defaults = [
      code(defaultValue),
      platformDefault && `with \`PORT\`: ${code(platformDefault)}`,
    ];
    const meaning = [
      help.replace(/https:\/\/[\w.]+/g, code),
      requires && `requires \`--${requires}\``,
      ...conflictsWith.map((other) => `not with \`--${other}\``),
    ];
    return row(
      code(usage(name, option)),
      name in relayOptionTable ? "yes" : "",
      ...[defaults, meaning].map((x) => x.filter(Boolean).join("; ")),
    );
  });

  await expect(
    page("Options of the server", "src/{relay,server}/options/option-table.ts", [
      "Each option is also an environment variable, and a key of the [configuration file](server.md#options).",
      "[`nara-tab relay`](../how-to/relay.md) accepts only the options marked *relay*, and ignores the variables of the others. It",
      "stores nothing, so it reserves names only until it restarts.",
      "",
      row("option", "relay", "default", "meaning"),
      "|---|---|---|---|",
      ...rows,
    ]),
  ).toMatchFileSnapshot("../docs/reference/options.md");
});

test("the limits page lists each limit with its comment", async () => {
  const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
  const source = [
    "src/relay/base/limits.ts",
    "src/server/base/limits.ts",
    "src/server/store/tables.ts",
  ]
    .map(read)
    .join("");
  // The comments are in the same order as the limits, so one iterator serves all lookups.
  const comments = source.matchAll(/\/\*\* (.+) \*\/\s+(\w+)[:,]/g);
  const commentOn = (name: string): string => {
    const [, comment = "", commented] = comments.next().value ?? [];
    expect(commented, "each limit has a comment of one line").toBe(name);
    return comment;
  };
  const rows = Object.entries(limits).flatMap(([group, members]) => [
    row(`**${group}**`, "", `**${commentOn(group)}**`),
    ...Object.entries<Limit>(members).map(([name, limit]) =>
      row(`\`${name}\``, limitText(name, limit), commentOn(name)),
    ),
  ]);
  const tableRows = Object.entries(tables).map(([id, spec]) => {
    const entries = maxEntriesOf(spec, defaultMaxUsers);
    const isFixed = typeof spec.maxEntries === "number";
    const capacity = isFixed ? `${entries}` : `${entries / defaultMaxUsers} per user`;
    return row(`\`${spec.name}\``, capacity, inUnits(spec.ttlMs, timeUnits), commentOn(id));
  });

  await expect(
    page("Limits of the server", "src/{relay,server}/base/limits.ts", [
      "[The relay's design](../explanation/relay.md#resource-limits) says what happens above a limit.",
      "",
      row("limit", "value", "meaning"),
      "|---|---|---|",
      ...rows,
      "",
      "## Tables",
      "",
      `A full table rejects new entries. \`--max-users\` sets the number of users, which is ${defaultMaxUsers} by default. A lower`,
      "number only shrinks `registrations`, and deletes nothing.",
      "",
      row("table", "entries", "TTL", "content"),
      "|---|---|---|---|",
      ...tableRows,
    ]),
  ).toMatchFileSnapshot("../docs/reference/limits.md");
});

test("the metrics page lists each metric with its help text", async () => {
  const labelled = (name: string, label?: string) => (label ? `${name}{${label}}` : name);
  const rows = [
    ...Object.entries(gauges),
    ...Object.entries(tableGauges).map(([name, help]) => [labelled(name, "table"), help]),
    ...Object.entries<{ help: string; label?: string }>(counters).map(([name, { help, label }]) => [
      labelled(`${name}_total`, label),
      help,
    ]),
    ...Object.entries(otherMetrics),
  ];

  await expect(
    page("Metrics", "src/server/base/metrics.ts", [
      "With `--metrics`, Prometheus can scrape `/metrics`. The endpoint has no authentication, so block it at your proxy.",
      "It also has the standard `process_*` and `nodejs_*` metrics. [`deploy/alerts.yml`](../../deploy/alerts.yml) has alerting rules.",
      "With or without this option, the log warns when a [table](limits.md) is 80, 90 and 100 % full.",
      "",
      row(`\`${metricPrefix}…\``, "meaning"),
      "|---|---|",
      ...rows.map(([name, help = ""]) => row(`\`${name}\``, help)),
    ]),
  ).toMatchFileSnapshot("../docs/reference/metrics.md");
});

const row = (...cells: readonly string[]): string => `| ${cells.join(" | ")} |`;

function page(title: string, source: string, lines: readonly string[]): string {
  const notice = `<!-- tests/reference-pages.test.ts writes this page from ${source}. -->`;
  return [`# ${title}`, "", notice, "", ...lines, ""].join("\n");
}

function limitText(name: string, limit: Limit): string {
  if (typeof limit === "number") return amountText(name, limit);
  if ("entries" in limit) return `${limit.entries} entries, ${inUnits(limit.bytes, byteUnits)}`;
  const { perSecond, burst } = limit;
  const rate =
    perSecond < 1 ? `${perSecond * 60} a minute` : `${amountText(name, perSecond)} a second`;
  return `${rate}, bursts of ${amountText(name, burst)}`;
}

/** Formats an amount in the unit that the suffix of the limit's name implies. */
function amountText(name: string, amount: number): string {
  if (name.endsWith("Bytes")) return inUnits(amount, byteUnits);
  if (name.endsWith("Ms")) return inUnits(amount, timeUnits);
  return name === "share" ? `${amount * 100} %` : String(amount);
}

function inUnits(amount: number, units: Units): string {
  const [size, name] = units.find(([size]) => amount >= size) ?? [1, ""];
  return `${amount / size} ${amount === size && name === "days" ? "day" : name}`;
}
