/**
 * Indexes the slots of the event store by the nara names in their events. A slot is the integer
 * that identifies a stored event (slots.ts).
 */
import { actorOf, retentionOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { createColumn, createSlotLists, emptyList, type SlotList } from "./slots.ts";

interface NameEntry {
  /** A small integer that stands for this name in the per-slot columns. */
  readonly number: number;
  /** The number of events that this nara signed without being their actor or target. */
  emittedCount: number;
  readonly asActor: SlotList;
  readonly asTarget: SlotList;
  readonly checkpoints: SlotList;
  /** The replaceable events that target this nara, by series. */
  readonly series: Map<string, SlotList>;
}

export function createNameIndex() {
  const byName = new Map<string, NameEntry>();
  const actorLinks = createSlotLists();
  const targetLinks = createSlotLists();
  /**
   * The links of the checkpoint lists and the series. These lists can share links, because
   * an event is in at most one of them.
   */
  const sameKindLinks = createSlotLists();
  /** For each slot, the `NameEntry.number` of the event's actor, target and emitter. */
  const actors = createColumn(Int32Array);
  const targets = createColumn(Int32Array);
  const emitters = createColumn(Int32Array);
  /** A free list of the numbers of deleted entries. */
  const freeNumbers: number[] = [];

  const entryOf = (name: string): NameEntry => {
    const known = byName.get(name);
    if (known !== undefined) return known;
    const entry = {
      number: freeNumbers.pop() ?? byName.size + 1,
      emittedCount: 0,
      asActor: emptyList(),
      asTarget: emptyList(),
      checkpoints: emptyList(),
      series: new Map<string, SlotList>(),
    };
    byName.set(name, entry);
    return entry;
  };

  /** Returns the list of a checkpoint or a replaceable event. A series is created on demand. */
  const sameKindList = (event: SyncEvent, target: NameEntry): SlotList | undefined => {
    if (event.kind === "checkpoint") return target.checkpoints;
    const series = seriesOf(event);
    if (series === undefined) return undefined;
    const known = target.series.get(series);
    if (known !== undefined) return known;
    const list = emptyList();
    target.series.set(series, list);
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
      actors.set(slot, noName);
      if (actor !== "") {
        const known = entryOf(actor);
        actorLinks.append(known.asActor, slot);
        actors.set(slot, known.number);
      }
      if (isByOther(event, actor, name)) {
        const emitter = entryOf(event.emitter);
        emitter.emittedCount++;
        emitters.set(slot, emitter.number);
      } else if (emitters.at(slot) !== noName) {
        emitters.set(slot, noName);
      }
      const list = sameKindList(event, target);
      if (list !== undefined) sameKindLinks.append(list, slot);
    },
    /** Removes a slot from the index. `event` must be the event with which the slot was added. */
    remove(slot: number, event: SyncEvent): void {
      const actor = actorOf(event);
      const name = targetOf(event);
      if (actor !== "") actorLinks.remove(entryOf(actor).asActor, slot);
      const target = entryOf(name);
      targetLinks.remove(target.asTarget, slot);
      const list = sameKindList(event, target);
      if (list !== undefined) sameKindLinks.remove(list, slot);
      const emptySeries = list?.size === 0 ? seriesOf(event) : undefined;
      if (emptySeries !== undefined) target.series.delete(emptySeries);
      if (isByOther(event, actor, name)) {
        entryOf(event.emitter).emittedCount--;
        deleteIfUnused(event.emitter);
      }
      deleteIfUnused(actor);
      deleteIfUnused(name);
    },
    /**
     * Returns a predicate that tests whether the actor, target or emitter of a slot's event
     * satisfies `matches`. `matches` is called once per name rather than once per slot. The
     * predicate is valid only until an event is added or removed.
     */
    matchNames(matches: (name: string) => boolean): (slot: number) => boolean {
      const isNamed = new Uint8Array(byName.size + freeNumbers.length + 1);
      for (const [name, { number }] of byName)
        if (name !== "" && matches(name)) isNamed[number] = 1;
      return (slot) =>
        isNamed[targets.at(slot)] === 1 ||
        isNamed[actors.at(slot)] === 1 ||
        isNamed[emitters.at(slot)] === 1;
    },
    /** Iterates over the slots of events whose actor has this name, in order of arrival. */
    byActor: (name: string) => actorLinks.walk(byName.get(name)?.asActor),
    /** Iterates over the slots of events whose target has this name, in order of arrival. */
    targeting: (name: string) => targetLinks.walk(byName.get(name)?.asTarget),
    /** Returns the number of events with this name as actor, plus the number with it as target. */
    countAbout(name: string): number {
      const entry = byName.get(name);
      return entry === undefined ? 0 : entry.asActor.size + entry.asTarget.size;
    },
    /**
     * Iterates over the slots of an event's "rivals", in order of arrival. Rivals are the events
     * of the same series (retention.ts). A regular event has none.
     */
    rivalsOf: (event: SyncEvent) => sameKindLinks.walk(rivalsIn(byName, event)),
    /** Iterates over the slots of checkpoints about the named nara, in order of arrival. */
    checkpointsOf: (name: string) => sameKindLinks.walk(byName.get(name)?.checkpoints),
    /** Returns the number of slots that `rivalsOf` would yield. */
    rivalCount: (event: SyncEvent): number => rivalsIn(byName, event)?.size ?? 0,
  };
}

/** The sentinel name number for "no name". */
const noName = 0;

const isByOther = ({ emitter }: SyncEvent, actor: string, target: string): boolean =>
  emitter !== "" && emitter !== actor && emitter !== target;

function rivalsIn(byName: ReadonlyMap<string, NameEntry>, event: SyncEvent): SlotList | undefined {
  const series = seriesOf(event);
  return series === undefined ? undefined : byName.get(targetOf(event))?.series.get(series);
}

function seriesOf(event: SyncEvent): string | undefined {
  const retention = retentionOf(event);
  return retention.class === "replaceable" ? retention.series : undefined;
}
