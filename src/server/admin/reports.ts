/** `nara-tab reports` */
import { accept, refuse } from "../../nara/base/outcome.ts";
import { type AbuseReport, reportSchema } from "../api/reports.ts";
import { formatName } from "../entry/blocklist.ts";
import { decodeJson } from "../store/stored-json.ts";
import { tables } from "../store/tables.ts";
import type { AdminCommand } from "./command.ts";

export const reportsCommand: AdminCommand = {
  operands: ["[ID]"],
  switches: ["dismiss"],
  help: "list the reports of users, show one, or delete one that you have handled",
  async run({ operands: [id], switches }, { store, print }) {
    const table = store.table(tables.reports);
    const read = async (key: string) => decodeJson(reportSchema, await table.get(key));
    if (id === undefined) {
      if (switches.has("dismiss")) return refuse("usage: nara-tab reports ID --dismiss");
      const lines = [];
      for (const key of await table.list("")) {
        const report = await read(key);
        if (report !== undefined) lines.push(summarise(key, report));
      }
      // Each line starts with its time.
      for (const line of lines.sort()) print(escapeControls(line));
      if (lines.length === 0) print("There are no reports.");
      return accept(undefined);
    }
    const report = /^[0-9a-f]{16}$/.test(id) ? await read(id) : undefined;
    if (report === undefined) return refuse(`there is no report ${id}`);
    if (switches.has("dismiss")) {
      if (!(await table.delete(id))) return refuse(`report ${id} could not be deleted`);
      print(`Dismissed report ${id}.`);
    } else for (const line of formatReport(report)) print(escapeControls(line));
    return accept(undefined);
  },
};

const verdicts: Readonly<Record<AbuseReport["proof"], readonly [label: string, meaning: string]>> =
  {
    author: ["proven", "the reported nara signed this text"],
    forwarder: [
      "passed on",
      "the reported nara was the first to sign it, but may not have written it",
    ],
    none: ["unproven", "there is no valid signature, so the reporter may have made it up"],
    "wrong-name": ["unproven", "the reported name is not registered to the reported key"],
  };

const formatTime = (atMs: number): string => `${new Date(atMs).toISOString().slice(0, 19)}Z`;

const summarise = (id: string, { atMs, type, proof, reported, reporter }: AbuseReport): string =>
  [
    formatTime(atMs),
    id,
    type.padEnd(8),
    verdicts[proof][0].padEnd(9),
    `${formatName(reported.name)}, reported by ${formatName(reporter.name)}`,
  ].join("  ");

const formatReport = ({ atMs, type, proof, reported, reporter, text, comment }: AbuseReport) => [
  `Received:    ${formatTime(atMs)}`,
  `Reported:    ${formatName(reported.name)} (key ${reported.key})`,
  `Reporter:    ${formatName(reporter.name)} (key ${reporter.key})`,
  `Authorship:  ${verdicts[proof].join(": ")}`,
  ...quote({ letter: "Letter", postcard: "Postcard", profile: "Nickname" }[type], text),
  ...quote("Reporter's comment", comment),
];

/** Every line gets a prefix, so that a user's text cannot imitate the fields above it. */
const quote = (title: string, text: string): string[] =>
  text === "" ? [] : ["", `${title}:`, ...text.split("\n").map((line) => `> ${line}`)];

/** Terminal control sequences and bidirectional overrides could hide or rewrite the output. */
const escapeControls = (line: string): string =>
  line.replace(
    /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
