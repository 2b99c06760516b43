/** Finds the behaviour of a received message, by its topic or its kind. */
import type { DropReason } from "../base/drops.ts";
import { readWireMessage } from "../mesh/protocol.ts";
import type { Behaviour, EventBehaviour } from "./behaviour.ts";

export type AnyBehaviour = Behaviour | EventBehaviour;

export interface Registry {
  /** The plaza filters to subscribe to. */
  readonly filters: readonly string[];
  /** Adds a behaviour and its answer, unless they are known. One service may send what another one answers. */
  add(behaviour: AnyBehaviour): void;
  /** Whether it is a kind of event, or a message that a service lists. */
  has(behaviour: AnyBehaviour): boolean;
  ofTopic(topic: string): AnyBehaviour | undefined;
  /** The behaviour of a runtime message, or the reason why there is none. */
  ofMessage(text: string): Behaviour | DropReason;
  /** The same for one that came over the plaza. Only kinds with `alsoOverPlaza` may do so. */
  ofPlazaMessage(text: string): Behaviour | DropReason;
}

/** @throws Error if a kind or a topic is declared twice, which is a mistake in the program */
export function createRegistry(behaviours: readonly AnyBehaviour[]): Registry {
  const kinds = new Map<string, AnyBehaviour>();
  const byTopic = new Map<string, AnyBehaviour>();
  const byPrefix = new Map<string, AnyBehaviour>();
  const filters: string[] = [];
  const add = (behaviour: AnyBehaviour): void => {
    if (kinds.get(behaviour.kind) === behaviour) return;
    if (kinds.has(behaviour.kind)) throw new Error(`${behaviour.kind} is declared twice`);
    kinds.set(behaviour.kind, behaviour);
    if (behaviour.type === "message" && behaviour.answer) add(behaviour.answer);
    const filter = behaviour.plaza?.filter;
    if (filter === undefined) return;
    const places = filter.endsWith("/#") ? byPrefix : byTopic;
    const place = filter.endsWith("/#") ? filter.slice(0, -1) : filter;
    if (places.has(place)) throw new Error(`two kinds have the topic ${filter}`);
    places.set(place, behaviour);
    filters.push(filter);
  };
  behaviours.forEach(add);
  const ofMessage: Registry["ofMessage"] = (text) => {
    const read = readWireMessage(text);
    if (!read.ok) return read.refusal;
    const behaviour = kinds.get(read.value.kind);
    return behaviour?.type === "message" ? behaviour : "unknown_kind";
  };
  return {
    filters,
    add,
    has: (behaviour) => kinds.get(behaviour.kind) === behaviour,
    ofTopic(topic) {
      const exactMatch = byTopic.get(topic);
      if (exactMatch !== undefined) return exactMatch;
      for (const [prefix, behaviour] of byPrefix) if (topic.startsWith(prefix)) return behaviour;
      return undefined;
    },
    ofMessage,
    ofPlazaMessage(text) {
      const found = ofMessage(text);
      return typeof found === "string" || found.alsoOverPlaza ? found : "wrong_topic";
    },
  };
}
