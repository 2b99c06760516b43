/**
 * Two plaza messages list unsigned claims about third parties, which Go naras believe. An honest
 * sender may have been misled, so the plaza removes single entries, and forwards the rest.
 *
 * | list | removed entries |
 * |---|---|
 * | The neighbours in a howdy | Those with a wrong key, id or address, or with an address that the sender may not pass on |
 * | The events in a ledger response | Those of naras on the external broker, which serve their own |
 */

import { maxEntries } from "../../nara/base/limits.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { decodeGo, type GoType, list, raw, struct, text } from "../../nara/codec/go-types.ts";
import {
  jsonKindOf,
  jsonReader,
  peek,
  plazaLimits,
  readObject,
  readRaw,
} from "../../nara/codec/json-reader.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { IdentityGuard } from "./identity-guard.ts";
import { isUnreadable } from "./message-filter.ts";
import { patternOf, topicPatterns } from "./topics.ts";

interface HearsayList<Entry> {
  /** Matching is case-insensitive, as in Go's JSON decoder. */
  readonly field: RegExp;
  readonly entry: GoType<Entry>;
  readonly maxLength: number;
}

const neighbours = {
  field: /^neighbors$/iu,
  entry: struct({ Name: text, PublicKey: text, ID: text, MeshIP: text }),
  // Twice as many as a nara sends (presence-and-life.md §2). Each may cost a look-up in the store.
  maxLength: 20,
};
const events = { field: /^events$/iu, entry: struct({ Actor: text }), maxLength: maxEntries };

/** Returns the payload to forward, or an error if the message exceeds the limits for inspection. */
export async function filterHearsay(
  guard: Pick<IdentityGuard, "isMisstated" | "isOnBroker">,
  mayIntroduce: (name: string, address: string) => boolean,
  topic: string,
  payload: Uint8Array,
): Promise<Result<Uint8Array>> {
  switch (patternOf(topic)) {
    case topicPatterns.howdy:
      return removeEntries(
        payload,
        neighbours,
        ({ Name, PublicKey, ID, MeshIP }) =>
          (MeshIP !== "" && !mayIntroduce(Name, MeshIP)) ||
          guard.isMisstated({ name: Name, publicKey: PublicKey, id: ID, meshIp: MeshIP }),
      );
    case topicPatterns.ledgerResponse:
      return removeEntries(payload, events, ({ Actor }) => guard.isOnBroker(Actor) === true);
    default:
      return ok(payload);
  }
}

/** Edits the list in place, so that the rest of the message stays as it was checked. */
async function removeEntries<Entry>(
  payload: Uint8Array,
  { field, entry, maxLength }: HearsayList<Entry>,
  mustRemove: (entry: Entry) => boolean | Promise<boolean>,
): Promise<Result<Uint8Array>> {
  const json = fromUtf8(payload);
  const [found, duplicate] = findFields(json, field);
  if (found === undefined) return ok(payload);
  const [entries, texts] = [decodeGo(list(entry), found.text), decodeGo(list(raw), found.text)];
  if (!entries.ok) return isUnreadable(entries.error) ? ok(payload) : entries;
  if (!texts.ok || duplicate || (texts.value?.length ?? 0) > maxLength)
    return err("too_many_entries");
  const removals = await Promise.all((entries.value ?? []).map(mustRemove));
  if (!removals.includes(true)) return ok(payload);
  const remaining = (texts.value ?? []).filter((_, index) => !removals[index]);
  const [before, after] = [json.slice(0, found.end - found.text.length), json.slice(found.end)];
  return ok(utf8(`${before}[${remaining.join()}]${after}`));
}

/** Returns the text and the end position of each matching top-level field. */
function findFields(json: string, name: RegExp) {
  const reader = jsonReader(json, plazaLimits);
  const found: { readonly text: string; readonly end: number }[] = [];
  if (jsonKindOf(peek(reader)) !== "object") return found;
  readObject(reader, (key) => {
    const value = readRaw(reader);
    if (name.test(key)) found.push({ text: value, end: reader.position });
  });
  return found;
}
