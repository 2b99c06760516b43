/**
 * Limits in how many names plaza clients speak. A nara remembers everybody who greets it or
 * publishes a newspaper, and anybody can invent names and keys.
 */

import { maxNameCodePoints } from "../../nara/base/limits.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import type { NetworkSource } from "../entry/sources.ts";
import type { SenderNameLimits } from "../limits.ts";
import { createBudgets, createSourceBudgets } from "../relay/budgets.ts";
import { maxSources } from "../relay/limits.ts";

/** The messages that make a nara remember their sender (docs/reference/protocol/presence-and-life.md §2). */
const presenceTopic = /^nara\/(?:plaza\/(?:hey_there|howdy|chau)|newspaper\/(.+))$/;

/**
 * All names that a message may give as its sender. The message is not parsed, because Go accepts
 * `From` in any case and with escaped letters, and takes the last one. So all of them count.
 *
 * The names are copied, so that remembering them does not keep the whole message in memory.
 */
export function senderNamesOf(topic: string, payload: Buffer): readonly string[] {
  const match = presenceTopic.exec(topic);
  if (match === null) return [];
  const names = findNames(payload, "from");
  return (match[1] === undefined ? names : [match[1], ...names]).map(copyText);
}

/**
 * True if every sender that the message names is `name`. Social events count, too, because they
 * keep a known nara online. So do answers with old events, which could contain hey_theres.
 */
export function isOnlyFrom(name: string, topic: string, payload: Buffer): boolean {
  return [
    ...senderNamesOf(topic, payload),
    ...(topic === "nara/plaza/social" ? findNames(payload, "emitter") : []),
    ...(/^nara\/ledger\/.+\/response$/.test(topic) ? findNames(payload, "from") : []),
  ].every((sender) => sender === name);
}

function findNames(payload: Buffer, field: "from" | "emitter"): readonly string[] {
  const text = payload
    .toString("utf8")
    .replace(/\\u00([4-7][0-9a-f])/gi, (_, hex) => String.fromCharCode(Number.parseInt(hex, 16)));
  const values = new RegExp(`"${field}"\\s*:\\s*"([^"]*)"`, "gi");
  return [...text.matchAll(values)].map(([, name = ""]) => name);
}

export interface SenderNameBudgets {
  /**
   * Whether a client from this source may use this name. Names that the source used recently are
   * always allowed, and names that no nara can have never are.
   */
  mayUseName(source: NetworkSource, name: string): boolean;
}

export function createSenderNameBudgets(
  { newNamesPerAddress }: SenderNameLimits,
  nowMs: () => number,
): SenderNameBudgets {
  const newNames = createSourceBudgets(newNamesPerAddress, nowMs);
  const usedNames = createBudgets({
    nowMs,
    fullAfterMs: (newNamesPerAddress.burst / newNamesPerAddress.perSecond) * 1_000,
    maxKept: maxSources,
    create: () => true,
  });
  return {
    mayUseName: (source, name) => {
      if (name.length > 2 * maxNameCodePoints) return false;
      const key = `${source.keys[0] ?? source.address} ${name}`;
      if (!usedNames.has(key) && !newNames.take(source)) return false;
      return usedNames.of(key);
    },
  };
}
