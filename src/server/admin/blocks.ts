/** `nara-tab block` and `nara-tab unblock`. Each key of the table `blocks` is a name, a public key or a network. */
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { readIpRange } from "../base/ip-ranges.ts";
import {
  blocksChangedSubject,
  classifyBlock,
  formatName,
  withoutNamePrefix,
} from "../entry/blocklist.ts";
import { quoted } from "../options/given-options.ts";
import { readProvenKey } from "../relay/names.ts";
import { readLooks } from "../residents/embedded-naras.ts";
import type { Table } from "../store/store.ts";
import { decodeJson, encodeJson } from "../store/stored-json.ts";
import { tables } from "../store/tables.ts";
import type { AdminCommand } from "./command.ts";

/** `keyOf` is the name with which a key was blocked. */
const blockSchema = v.object({ atMs: v.number(), keyOf: v.optional(v.string()) });
type StoredBlock = v.InferOutput<typeof blockSchema> & { readonly target: string };

export const blockCommand: AdminCommand = {
  operands: ["[TARGET]"],
  help: "block a name with its key, a key, or a CIDR; without TARGET, list the blocks",
  async run({ operands: [operand] }, { store, bus, clock, print }) {
    const table = store.table(tables.blocks);
    if (operand === undefined) {
      const blocks = await listBlocks(table);
      for (const block of blocks)
        print(`${new Date(block.atMs).toISOString().slice(0, 10)}  ${formatBlock(block)}`);
      if (blocks.length === 0) print("There are no blocks in the store.");
      return accept(undefined);
    }
    if (classifyBlock(operand) === "address" && isValidPeerName(operand))
      return refuse(
        `${operand} can be an address or the name of a nara. Write ${operand}/32 or ${formatName(operand)}`,
      );
    const parsed = parseTarget(operand);
    if (!parsed.ok) return parsed;
    const [target, atMs] = [parsed.value, msOf(clock.nowNs())];
    const isName = classifyBlock(target) === "name";
    const name = withoutNamePrefix(target);
    const key = isName ? await readProvenKey(store, name) : undefined;
    const blocks: StoredBlock[] = [{ target, atMs }];
    if (key !== undefined) blocks.push({ target: key, atMs, keyOf: target });
    for (const block of blocks) {
      const result = await table.put(block.target, encodeJson({ atMs, keyOf: block.keyOf }));
      if (result === "full") return refuse("there are too many blocks; remove some with unblock");
      if (result !== "stored") return refuse(`the block of ${block.target} could not be stored`);
      bus.publish(blocksChangedSubject, new Uint8Array());
      print(`Blocked ${formatBlock(block)}.`);
    }
    if (isName && key === undefined)
      print(
        (await readLooks(store, name)) === undefined
          ? "The server does not know this name. Check the spelling."
          : "No key has proven this name, so only the name is blocked.",
      );
    return accept(undefined);
  },
};

export const unblockCommand: AdminCommand = {
  operands: ["TARGET"],
  help: "remove a block; for a name, also that of its key",
  async run({ operands: [operand = ""] }, { store, bus, print }) {
    const parsed = parseTarget(operand);
    if (!parsed.ok) return parsed;
    const table = store.table(tables.blocks);
    const blocks = (await listBlocks(table)).filter(({ target, keyOf }) =>
      [target, keyOf].includes(parsed.value),
    );
    if (blocks.length === 0)
      return refuse(
        `${parsed.value} is not in the list that "nara-tab block" prints; also check the --blocklist file`,
      );
    for (const block of blocks) {
      if (!(await table.delete(block.target)))
        return refuse(`the block of ${block.target} could not be deleted`);
      bus.publish(blocksChangedSubject, new Uint8Array());
      print(`Unblocked ${formatBlock(block)}.`);
    }
    return accept(undefined);
  },
};

/** Normalises names and addresses, so that `unblock` finds them in any notation. */
export function parseTarget(text: string): Outcome<string> {
  if (classifyBlock(text) === undefined)
    return refuse(`${quoted(text)} is not a name, a public key, an IP address or a CIDR`);
  const [address, bits] = readIpRange(text) ?? [];
  if (address === undefined) return accept(formatName(withoutNamePrefix(text)));
  return accept(bits === 8 * address.toByteArray().length ? `${address}` : `${address}/${bits}`);
}

/** Oldest first, and each name before its key. */
async function listBlocks(table: Table): Promise<StoredBlock[]> {
  const blocks: StoredBlock[] = [];
  for (const target of await table.list(""))
    blocks.push({ atMs: 0, ...decodeJson(blockSchema, await table.get(target)), target });
  return blocks.sort((a, b) => a.atMs - b.atMs || Number(!!a.keyOf) - Number(!!b.keyOf));
}

const formatBlock = ({ target, keyOf }: StoredBlock): string =>
  keyOf === undefined ? target : `${target} (the key of ${keyOf})`;
