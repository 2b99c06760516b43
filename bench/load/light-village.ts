/**
 * The state that all light clients (light-client.ts) of one village share. Only one client decodes
 * the plaza's messages, and nothing is verified. The clients can therefore send zines and responses
 * of a realistic size without the CPU cost of a real nara.
 */

import type { MeshHint, PlazaFrame } from "../../src/nara/base/ports.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { howdyTopic, namesInHowdy } from "../../src/nara/runtime/greeting-topics.ts";
import { createEventPrinter, type PrintEvent } from "../../src/nara/sync/sync-response.ts";

export interface LightNeighbour extends MeshHint {
  readonly id: string;
  /** When the neighbour's first hey_there arrived, in Unix seconds. */
  readonly sinceS: number;
}

/** A hey_there, and the howdys that have answered it so far. */
export interface LightGreeting {
  readonly target: string;
  readonly answeredBy: Set<string>;
  readonly mentioned: Set<string>;
}

export interface LightListener {
  onGreeting(greeting: LightGreeting): void;
}

export interface LightVillage {
  readonly ledger: Ledger;
  readonly printEvent: PrintEvent;
  /** By name. */
  readonly neighbours: Map<string, LightNeighbour>;
  /** The clients that are connected to the plaza. */
  readonly listeners: Set<LightListener>;
  /** Processes a plaza message. Only the first of `listeners` passes its copy on. */
  receive(frame: PlazaFrame): void;
  isFromPlaza(id: string): boolean;
  store(event: SyncEvent): void;
}

export function createLightVillage(): LightVillage {
  const ledger = createLedger({ capacity: memoryProfile("short").maxEvents });
  const neighbours = new Map<string, LightNeighbour>();
  const listeners = new Set<LightListener>();
  const greetings = new Map<string, LightGreeting>();
  const idsFromPlaza = new Set<string>();
  const store = (event: SyncEvent): void => void ledger.add(alreadyChecked(event));

  const handleEvent = (event: SyncEvent): void => {
    idsFromPlaza.add(event.id);
    store(event);
    if (event.kind !== "hey-there") return;
    const { From: name, PublicKey: publicKey, MeshIP: meshIp, ID: id } = event.payload;
    const sinceS = neighbours.get(name)?.sinceS ?? Math.floor(Date.now() / 1000);
    neighbours.set(name, { name, publicKey, meshIp, id, sinceS });
    const greeting = { target: name, answeredBy: new Set<string>(), mentioned: new Set<string>() };
    greetings.set(name, greeting);
    for (const listener of listeners) listener.onGreeting(greeting);
  };

  return {
    ledger,
    neighbours,
    listeners,
    store,
    printEvent: createEventPrinter(1024 * 1024, (name) => neighbours.get(name)?.id ?? ""),
    isFromPlaza: (id) => idsFromPlaza.has(id),
    receive({ topic, payload }) {
      if (!topic.startsWith("nara/plaza/")) return;
      if (topic === howdyTopic) {
        const names = namesInHowdy(fromUtf8(payload));
        return void (names && greetings.get(names.to)?.answeredBy.add(names.from));
      }
      const event = decodeSyncEvent(fromUtf8(payload));
      if (event.ok) handleEvent(event.value);
    },
  };
}
