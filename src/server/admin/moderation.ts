/**
 * The commands `nara-tab reports`, `block` and `unblock`. Each key of the table `blocks` is a
 * nara's name, a public key or a network.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, ok } from "../../nara/base/result.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { escapeControls } from "../../relay/base/log.ts";
import { describeWidening } from "../../relay/base/network-address.ts";
import {
  classifyTarget,
  formatName,
  formatTarget,
  parseTarget,
  withoutNamePrefix,
} from "../access/block-target.ts";
import { blocksChangedSubject, unknownNameNotice } from "../access/blocklist.ts";
import { type AbuseReport, abuseReportSchema } from "../api/abuse-reports.ts";
import { ownerIn } from "../store/name-row.ts";
import { openNameRows } from "../store/name-rows.ts";
import { decodeJson, encodeJson, type Table } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { type AdminCommand, formatDate } from "./command.ts";

export const reportsCommand: AdminCommand = {
  async run({ operands: [id], switches }, { store, print }) {
    const table = store.table(tables.reports);
    const read = async (key: string) => {
      const stored = await table.get(key);
      return stored && (decodeJson(abuseReportSchema, stored) ?? "damaged");
    };
    if (id === undefined) {
      if (switches.has("dismiss")) return err("usage: `nara-tab reports ID --dismiss`");
      const lines = [];
      for (const key of await table.list("")) {
        const report = await read(key);
        if (report === "damaged") lines.push(`Report ${key} is damaged.`);
        else if (report !== undefined) lines.push(summarise(key, report));
      }
      // Each line starts with its ISO timestamp, so sorting orders the reports by time.
      for (const line of lines.sort()) print(escapeLine(line));
      if (lines.length === 0) print("There are no reports.");
      return ok(undefined);
    }
    const report = /^[0-9a-f]{16}$/.test(id) ? await read(id) : undefined;
    if (report === undefined) return err(`there is no report ${id}`);
    if (switches.has("dismiss")) {
      await table.delete(id);
      print(`Dismissed report ${id}.`);
    } else if (report === "damaged")
      return err(`report ${id} is damaged; \`--dismiss\` deletes it`);
    else for (const line of formatReport(report)) print(escapeLine(line));
    return ok(undefined);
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
  ...quote(
    { letter: "Letter", postcard: "Postcard", event: "Text", profile: "Nickname" }[type],
    text,
  ),
  ...quote("Reporter's comment", comment),
];

/**
 * Quotes user-supplied text with a prefix on every line, so that it cannot imitate the report's own
 * fields.
 */
const quote = (title: string, text: string): string[] =>
  text === "" ? [] : ["", `${title}:`, ...text.split("\n").map((line) => `> ${line}`)];

/**
 * Escapes terminal control sequences and bidirectional overrides, which could hide or rewrite the
 * output. Unlike a log, a report keeps the joiners that emoji and some scripts need.
 */
const escapeLine = (line: string): string =>
  escapeControls(line, /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu);

/** A stored block. If a key was blocked together with a name, `keyOf` is that name. */
const blockSchema = v.object({ atMs: v.number(), keyOf: v.optional(v.string()) });
type StoredBlock = v.InferOutput<typeof blockSchema> & { readonly target: string };

export const blockCommand: AdminCommand = {
  async run({ operands: [operand] }, { store, bus, clock, print }) {
    const table = store.table(tables.blocks);
    if (operand === undefined) {
      const blocks = await listBlocks(table);
      for (const block of blocks) print(`${formatDate(block.atMs)}  ${formatBlock(block)}`);
      if (blocks.length === 0) print("There are no blocks in the store.");
      return ok(undefined);
    }
    if (classifyTarget(operand) === "address" && isValidPeerName(operand))
      return err(
        `${operand} is ambiguous: it could be an IP address or a nara name. Write ${operand}/32 or ${formatName(operand)}`,
      );
    const parsed = parseTarget(operand);
    if (!parsed.ok) return parsed;
    const [target, atMs] = [parsed.value, msOf(clock.nowNs())];
    const isName = classifyTarget(target) === "name";
    const name = withoutNamePrefix(target);
    const row = isName ? await openNameRows({ store, clock }).read(name) : undefined;
    const key = row && ownerIn(row);
    const blocks: StoredBlock[] = [{ target, atMs }];
    if (key !== undefined) blocks.push({ target: key, atMs, keyOf: target });
    for (const block of blocks) {
      const result = await table.put(block.target, encodeJson({ atMs, keyOf: block.keyOf }));
      if (result === "full") return err("the blocklist is full; remove entries with unblock");
      if (result !== "stored") return err(`failed to store the block of ${block.target}`);
      bus.publish(blocksChangedSubject, new Uint8Array());
      print(`Blocked ${formatBlock(block)}.`);
    }
    const widening = describeWidening(operand);
    if (widening !== undefined) print(`${widening}.`);
    if (isName && key === undefined)
      print(
        row?.key === undefined
          ? unknownNameNotice
          : "No verified key is known for this name, so only the name is blocked.",
      );
    return ok(undefined);
  },
};

export const unblockCommand: AdminCommand = {
  async run({ operands: [operand = ""] }, { store, bus, print }) {
    const parsed = parseTarget(operand);
    const table = store.table(tables.blocks);
    // A stored block can always be removed by its exact text.
    const isWanted = (stored: string): boolean =>
      stored === operand || (parsed.ok && formatTarget(stored) === parsed.value);
    const blocks = (await listBlocks(table)).filter(
      ({ target, keyOf }) => isWanted(target) || (keyOf !== undefined && isWanted(keyOf)),
    );
    if (blocks.length === 0 && !parsed.ok) return parsed;
    if (blocks.length === 0)
      return err(
        `${operand} is not in the list that \`nara-tab block\` prints; also check the --blocklist file`,
      );
    for (const block of blocks) {
      await table.delete(block.target);
      bus.publish(blocksChangedSubject, new Uint8Array());
      print(`Unblocked ${formatBlock(block)}.`);
    }
    return ok(undefined);
  },
};

/** Returns all stored blocks, oldest first, with each name before its key. */
async function listBlocks(table: Table): Promise<StoredBlock[]> {
  const blocks: StoredBlock[] = [];
  for (const target of await table.list("")) {
    const stored = await table.get(target);
    // The key alone makes a block, so a block with a damaged value is listed too.
    if (stored !== undefined) blocks.push({ atMs: 0, ...decodeJson(blockSchema, stored), target });
  }
  return blocks.sort((a, b) => a.atMs - b.atMs || Number(!!a.keyOf) - Number(!!b.keyOf));
}

const formatBlock = ({ target, keyOf }: StoredBlock): string =>
  keyOf === undefined ? formatTarget(target) : `${target} (the key of ${formatTarget(keyOf)})`;
