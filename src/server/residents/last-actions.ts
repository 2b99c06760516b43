/** Follows the last action of each nara, which its embed animates. */

import { findCharacter } from "../../app/base/characters.ts";
import type { LastAction } from "../../app/view/view.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { BootstrapPeer } from "../../nara/base/ports.ts";
import { factsOf } from "../../nara/events/event-facts.ts";
import { chosenQuip, hasQuips } from "../../nara/events/quips.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";

/**
 * Returns a nara's last action. Returns null if the nara has not acted, if the ledger has evicted
 * that action, or if its target is blocked.
 */
export type LastActionOf = (name: string) => LastAction | null;

/**
 * Maintains an index of each nara's last action, because scanning a large ledger takes up to 20 ms.
 */
export function followLastActions(ledger: Ledger, roster: readonly BootstrapPeer[]): LastActionOf {
  const latest = new Map<string, SyncEvent>();
  const add = (event: SyncEvent): void => {
    if (actionIn(event, roster) === null) return;
    const before = latest.get(event.emitter);
    if (before === undefined || before.tsNs <= event.tsNs) latest.set(event.emitter, event);
  };
  for (const event of ledger.events()) add(event);
  ledger.onAdd(({ event }) => add(event));
  ledger.onRemove(({ event }) => {
    if (latest.get(event.emitter) === event) latest.delete(event.emitter);
  });
  return (name) => {
    const event = latest.get(name);
    return event === undefined || ledger.mentionsBlocked(event) ? null : actionIn(event, roster);
  };
}

/**
 * Converts an event to the action that an embed animates, or returns null if embeds do not show the
 * event.
 */
function actionIn(event: SyncEvent, roster: readonly BootstrapPeer[]): LastAction | null {
  const atMs = msOf(event.tsNs);
  if (event.kind === "hey-there" || event.kind === "chau") return { action: event.kind, atMs };
  const facts = factsOf(event);
  if (facts.type === "wave") return { action: facts.type, atMs };
  if (facts.type !== "tease") return null;
  const { type: action, reason, actor, target } = facts;
  // A tease can have any reason, but only the known reasons have a quip (a canned line of text).
  if (!hasQuips(reason)) return null;
  const quipIndex = chosenQuip(reason, target, actor);
  return {
    action,
    atMs,
    reason,
    quipIndex,
    target,
    targetCharacter: findCharacter(roster, target),
  };
}
