/** Turns the trace into the map's signals. A message without a proven sender is not drawn. */

import type { TraceBatch, TracedEvent } from "../../../../app/view/trace-view.ts";
import type { TracedMessage } from "../../../../nara/runtime/trace.ts";
import type { NameResolver } from "../../../../shared/display-name.ts";
import type { NetworkTexts } from "../base/network-texts.ts";
import type { SkySignal, SkyTone } from "./sky/model.ts";

type MapTexts = NetworkTexts["map"];
type BatchEntry = TraceBatch["entries"][number];

export interface SignalDeps {
  /** The name of the nara whose trace it is. */
  readonly me: string;
  readonly texts: MapTexts;
  readonly shownName: NameResolver;
}

/** By the first word of a message's kind. Other kinds are grey and routine, like pings. */
const styles = new Map<string, readonly [SkyTone, SkySignal["importance"]]>([
  ["social", ["social", "routine"]],
  ["postcard", ["social", "notable"]],
  ["journey", ["social", "notable"]],
  ["hey", ["presence", "notable"]],
  ["chau", ["presence", "notable"]],
  ["howdy", ["presence", "routine"]],
  ["newspaper", ["presence", "routine"]],
  ["observation", ["sighting", "routine"]],
  ["zine", ["sighting", "routine"]],
  ["sync", ["sighting", "routine"]],
  ["ledger", ["sighting", "routine"]],
  ["checkpoint", ["milestone", "notable"]],
  ["stash", ["milestone", "notable"]],
]);

/** An older event is history that the nara has fetched, and not something that happens now. */
const maxRemarkAgeMs = 60_000;

/** Remarks come first, so that they get the best places for their labels. */
export function signalsOf(entries: readonly BatchEntry[], deps: SignalDeps): readonly SkySignal[] {
  const remarks = new Map<string | undefined, SkySignal>();
  for (const entry of entries) {
    const event = newEventOf(entry);
    const remark = event && remarkOn(event, deps);
    if (remark) remarks.set(event.id, remark);
  }
  const messages = entries.flatMap((entry): SkySignal | [] => {
    if (entry.type !== "sent" && entry.type !== "received") return [];
    const { peer, transport, eventId } = entry.message;
    const [from, to] = entry.type === "sent" ? [deps.me, peer] : [peer, deps.me];
    const look = remarks.has(eventId)
      ? ({ tone: "social", importance: "notable" } as const)
      : lookOf(entry.message, deps.texts);
    if (from === undefined) return [];
    if (transport === "plaza") return { type: "ripple", from, ...look };
    return to === undefined ? [] : { type: "flight", from, to, ...look };
  });
  return [...remarks.values(), ...messages];
}

/** Returns the names of the naras that a signal concerns. */
export const narasIn = (signal: SkySignal): readonly (string | undefined)[] => [
  signal.from,
  signal.type === "flight" ? signal.to : undefined,
  signal.type === "remark" ? signal.about : undefined,
];

/** Returns the entry's event if it is authentic and recent, even if the nara ignores it. */
function newEventOf(entry: BatchEntry): TracedEvent | undefined {
  if (!("event" in entry) || (entry.type !== "stored" && entry.reason !== "filtered")) return;
  const { event, atMs } = entry;
  return !event.isHearsay && atMs - event.atMs <= maxRemarkAgeMs ? event : undefined;
}

function remarkOn(
  { type, actor, target }: TracedEvent,
  { texts, shownName }: SignalDeps,
): SkySignal | undefined {
  if (type !== "tease" && type !== "wave") return undefined;
  const label = texts.remarks[type](shownName(target));
  return {
    type: "remark",
    from: actor,
    about: target,
    label,
    tone: "social",
    importance: "notable",
  };
}

/** Returns the colour, the importance and the name of a message. */
export function lookOf({ kind, eventCount }: TracedMessage, texts: MapTexts) {
  const [family = kind] = kind.split(/[:-]/);
  const [tone, importance] = styles.get(family) ?? (["ping", "routine"] as const);
  const names: Readonly<Record<string, string>> = texts.messages;
  const name = names[kind] ?? names[family] ?? kind;
  return { tone, importance, label: eventCount ? texts.withEvents(name, eventCount) : name };
}
