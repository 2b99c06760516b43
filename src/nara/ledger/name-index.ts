/** Finds the events of the ledger by the names in them. */
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { createColumn, createSlotLists, emptyList, type SlotList } from "./slots.ts";

interface NameEntry {
  readonly number: number;
  /** Number of events that it signed, but of which it is neither actor nor target. */
  emittedCount: number;
  readonly asActor: SlotList;
  readonly asTarget: SlotList;
  readonly pings: SlotList;
  readonly checkpoints: SlotList;
  /** Observations about it, by name of the observer. */
  readonly observedBy: Map<string, SlotList>;
}

export function createNameIndex() {
  const byName = new Map<string, NameEntry>();
  const actorLinks = createSlotLists();
  const targetLinks = createSlotLists();
  /**
   * Links for the lists of pings, checkpoints and observations. An event is in at most one of them.
   */
  const sameKindLinks = createSlotLists();
  /** For each slot, the number of a name. */
  const actors = createColumn(Int32Array);
  const targets = createColumn(Int32Array);
  const emitters = createColumn(Int32Array);
  /** Numbers of deleted entries, to be used again. */
  const freeNumbers: number[] = [];

  const entryOf = (name: string): NameEntry => {
    const known = byName.get(name);
    if (known !== undefined) return known;
    const entry = {
      number: freeNumbers.pop() ?? byName.size + 1,
      emittedCount: 0,
      asActor: emptyList(),
      asTarget: emptyList(),
      pings: emptyList(),
      checkpoints: emptyList(),
      observedBy: new Map<string, SlotList>(),
    };
    byName.set(name, entry);
    return entry;
  };

  /**
   * The list of events of the same kind with the same target. For observations there is a list for
   * each observer, which is created with its first event.
   */
  const sameKindList = (event: SyncEvent, target: NameEntry): SlotList | undefined => {
    if (event.kind === "ping") return target.pings;
    if (event.kind === "checkpoint") return target.checkpoints;
    if (event.kind !== "observation") return undefined;
    const { observer } = event.payload;
    const known = target.observedBy.get(observer);
    if (known !== undefined) return known;
    const list = emptyList();
    target.observedBy.set(observer, list);
    return list;
  };

  const deleteIfUnused = (name: string): void => {
    const known = byName.get(name);
    if (known === undefined) return;
    if (known.asActor.size > 0 || known.asTarget.size > 0 || known.emittedCount > 0) return;
    byName.delete(name);
    freeNumbers.push(known.number);
  };

  return {
    add(slot: number, event: SyncEvent): void {
      const actor = actorOf(event);
      const name = targetOf(event);
      const target = entryOf(name);
      targetLinks.append(target.asTarget, slot);
      targets.set(slot, target.number);
      actors.set(slot, nobody);
      if (actor !== "") {
        const known = entryOf(actor);
        actorLinks.append(known.asActor, slot);
        actors.set(slot, known.number);
      }
      if (isByOther(event, actor, name)) {
        const emitter = entryOf(event.emitter);
        emitter.emittedCount++;
        emitters.set(slot, emitter.number);
      } else if (emitters.at(slot) !== nobody) {
        emitters.set(slot, nobody);
      }
      const list = sameKindList(event, target);
      if (list !== undefined) sameKindLinks.append(list, slot);
    },
    /** The slot must have been added with this event. */
    remove(slot: number, event: SyncEvent): void {
      const actor = actorOf(event);
      const name = targetOf(event);
      if (actor !== "") actorLinks.remove(entryOf(actor).asActor, slot);
      const target = entryOf(name);
      targetLinks.remove(target.asTarget, slot);
      const list = sameKindList(event, target);
      if (list !== undefined) sameKindLinks.remove(list, slot);
      if (event.kind === "observation" && list?.size === 0) target.observedBy.delete(actor);
      if (isByOther(event, actor, name)) {
        entryOf(event.emitter).emittedCount--;
        deleteIfUnused(event.emitter);
      }
      deleteIfUnused(actor);
      deleteIfUnused(name);
    },
    /**
     * Returns a function that tells whether the event in a slot has an actor, target or emitter whose
     * name fits. `fits` is called once for each name, not for each slot. The function must be used
     * before events are added or removed.
     */
    matchNames(fits: (name: string) => boolean): (slot: number) => boolean {
      const isNamed = new Uint8Array(byName.size + freeNumbers.length + 1);
      for (const [name, { number }] of byName) if (name !== "" && fits(name)) isNamed[number] = 1;
      return (slot) =>
        isNamed[targets.at(slot)] === 1 ||
        isNamed[actors.at(slot)] === 1 ||
        isNamed[emitters.at(slot)] === 1;
    },
    /** Slots of events whose actor has this name, in order of arrival. */
    byActor: (name: string) => actorLinks.walk(byName.get(name)?.asActor),
    /** Slots of events whose target has this name, in order of arrival. */
    targeting: (name: string) => targetLinks.walk(byName.get(name)?.asTarget),
    /** Number of events whose actor has this name, plus the number of those whose target has it. */
    countAbout(name: string): number {
      const entry = byName.get(name);
      return entry === undefined ? 0 : entry.asActor.size + entry.asTarget.size;
    },
    /**
     * Slots of the events with which a new event competes for a place, in order of arrival: for a
     * ping the pings to the same target, for an observation those by the same observer about the same
     * subject. Other events have no rivals.
     */
    rivalsOf: (event: SyncEvent) => sameKindLinks.walk(rivalsIn(byName, event)),
    /** Slots of checkpoints about this nara, in order of arrival. */
    checkpointsOf: (name: string) => sameKindLinks.walk(byName.get(name)?.checkpoints),
    /** Number of rivals. */
    rivalCount: (event: SyncEvent): number => rivalsIn(byName, event)?.size ?? 0,
  };
}

/** The number for "no name". */
const nobody = 0;

const isByOther = ({ emitter }: SyncEvent, actor: string, target: string): boolean =>
  emitter !== "" && emitter !== actor && emitter !== target;

function rivalsIn(byName: ReadonlyMap<string, NameEntry>, event: SyncEvent): SlotList | undefined {
  if (event.kind === "ping") return byName.get(event.payload.target)?.pings;
  if (event.kind !== "observation") return undefined;
  return byName.get(event.payload.subject)?.observedBy.get(event.payload.observer);
}
