/**
 * The stash: other naras keep a note for this one, and it keeps notes for them. Notes are never
 * written to a disk.
 *
 * | received message | what this nara does |
 * |---|---|
 * | stash:store | keeps the note if it belongs to the sender, is newer, and there is room. Answers with the result |
 * | stash:request | sends the note back to its owner, and to nobody else |
 * | stash-refresh, or a hey_there of an owner | sends the note back without a request |
 * | stash:response | decrypts the note. The one that was written last counts |
 *
 * After its start, a nara sends stash-refresh, and asks reliable neighbours for its note. While it
 * runs, it makes sure that three naras keep the note. Before it stops, it sends away all notes that
 * would be lost.
 *
 * Sources: docs/reference/protocol/mesh-runtime-checkpoints.md §4;
 * docs/reference/differences.md, Stash.
 */

import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome } from "../../base/outcome.ts";
import { chau } from "../../events/chau.ts";
import { heyThere } from "../../events/hey-there.ts";
import { social } from "../../events/social.ts";
import type { MemoryProfile } from "../../identity/memory-mode.ts";
import { type Neighbours, reachableNeighbours } from "../../neighbours/reachable.ts";
import type { StashFigures } from "../../neighbours/status.ts";
import { type Message, namePrefix } from "../../runtime/message.ts";
import {
  type Addressee,
  forward,
  type Service,
  type ServiceContext,
  service,
} from "../../runtime/service.ts";
import { createConfidantClient, readReturnedNote } from "./confidant-client.ts";
import { type Candidate, wantedConfidants } from "./confidants.ts";
import { createKeeper, maxOwners } from "./keeper.ts";
import {
  createStashRefresh,
  stashBehaviours,
  stashRecovered,
  stashRequest,
  stashResponse,
  stashStore,
  whyRequestIsInvalid,
} from "./messages.ts";
import { type Note, notePlaintext } from "./note.ts";
import { createNoteReturns, responseOf } from "./note-returns.ts";
import { createOwnNote, type OwnNote } from "./own-note.ts";
import type { StashView } from "./stash-view.ts";

export interface StashParts {
  /** False if nobody can have a note of this nara. Then it does not ask for one. */
  readonly mayHaveNote: boolean;
  /** It can change at any time. */
  memory(): MemoryProfile;
  readonly neighbours: Neighbours;
  /** The view has changed. */
  onChange(): void;
}

export interface Stash {
  readonly service: Service;
  /**
   * Writes a new note. A refusal is the reason why nobody keeps it yet. The search for confidants
   * continues.
   */
  write(text: string): Promise<Outcome<void>>;
  note(): Note | undefined;
  /** An older note that was recovered after a new one was written. */
  earlier(): Note | undefined;
  /** Whether this nara keeps a note for the nara with this name. */
  keepsNoteOf(name: string): boolean;
  figures(): StashFigures;
  view(): StashView;
}

/**
 * Times of the searches for the note, after the plaza has opened. The hey_there is sent within 5 s,
 * and howdys follow within 3 s. Two of the searches also send a stash-refresh, for naras that
 * missed the hey_there. Not all of them do, because everybody on the plaza receives it.
 */
const searches = [
  { atMs: 8500, isOnPlaza: true },
  { atMs: 20_000, isOnPlaza: false },
  { atMs: 45_000, isOnPlaza: true },
  { atMs: 90_000, isOnPlaza: false },
] as const;
/** Start of the searches for naras that do not use the plaza. */
const withoutPlazaMs = 10_000;
/** Time between two checks of the confidants. */
const distributePeriodMs = 15_000;
/** A check waits this long after a message of a confidant. By then, both know each other's keys. */
const settledMs = 4000;
/** An older hey_there was recovered from others. Its author has not just returned. */
const maxHeyThereAgeNs = 300_000_000_000n;

export function createStash(parts: StashParts): Stash {
  const { neighbours, onChange } = parts;
  const room = (): number => maxOwners(parts.memory().mode);
  const keeper = createKeeper(room, (name) => stash.running.minutesOnline(name));
  const keepsNoteOf = (name: string): boolean => keeper.of(name) !== undefined;
  const stashRefresh = createStashRefresh(keepsNoteOf);

  const candidatesOf = (nara: ServiceContext): readonly Candidate[] =>
    reachableNeighbours(nara, neighbours).flatMap(({ name, status, life }) => {
      const id = nara.keyring.idOf(name) || status.id || namePrefix + name;
      if (name === nara.me.name) return [];
      return { name, id, life, acquaintance: nara.standing.acquaintanceWith(name) };
    });

  const stash = service("stash", [...stashBehaviours, stashRefresh], (nara) => {
    const { me, clock } = nara;
    const nowS = (): number => secondsOf(clock.nowNs());
    const returns = createNoteReturns(nara, keeper);
    const own = createOwnNote({
      nara,
      mayHaveNote: parts.mayHaveNote,
      confidantClient: createConfidantClient(nara),
      candidates: () => candidatesOf(nara),
      hasSaidChau: (name) => neighbours.neighbour(name)?.life.online === "OFFLINE",
      onRecovered: (count) => void nara.emit(stashRecovered, { count }),
      onChange,
    });
    const distributeNote = (): void => void own.distribute();
    const distributeSoon = () => nara.after(settledMs, distributeNote);
    const isConfidant = (name: string): boolean =>
      own.confidants().some((confidant) => confidant.name === name);

    // ── Notes of others ──────────────────────────────────────────────────────────────────────

    nara.answer(stashStore, (message) => {
      const { owner_id } = message.payload;
      const owner = authorOf(message);
      const outcome = keeper.store(owner, message.payload, nowS());
      const ack = { owner_id, stored_at: nowS(), success: outcome.ok };
      if (!outcome.ok) {
        nara.countDrop(outcome.refusal.reason);
        nara.log.info(`refuses the note of ${owner.name}: ${outcome.refusal.why}`);
        return { ...ack, reason: outcome.refusal.why };
      }
      nara.log.info(`keeps a note for ${owner.name}`);
      if (outcome.value.isNew) emitStashStored(nara, owner.name);
      onChange();
      return { ...ack, reason: "" };
    });

    nara.answer(stashRequest, (message) => {
      const { owner_id, request_id } = message.payload;
      const isOwn =
        whyRequestIsInvalid(message.payload) === undefined && owner_id === message.fromId;
      if (!isOwn) nara.countDrop(owner_id === "" ? "invalid" : "not_its_author");
      const kept = isOwn ? keeper.of(message.from) : undefined;
      return responseOf(owner_id, request_id, kept);
    });

    nara.on(stashRefresh, ({ payload, from, fromId }) => {
      if (payload.owner_id !== fromId) nara.countDrop("not_its_author");
      else returns.push(from);
    });

    nara.on(heyThere, ({ payload, tsNs }) => {
      const { From: name } = payload;
      if (clock.nowNs() - tsNs > maxHeyThereAgeNs) return;
      returns.pushAfterRestart(name);
      if (isConfidant(name)) {
        own.mayHaveLost(name, msOf(tsNs));
        distributeSoon();
      }
    });

    // ── The note of this nara ────────────────────────────────────────────────────────────────

    nara.on(chau, ({ payload }) => {
      if (isConfidant(payload.From)) distributeSoon();
    });

    nara.on(stashResponse, (message) => {
      const given = readReturnedNote(message.payload);
      if (message.payload.owner_id !== me.id) nara.countDrop("not_for_me");
      else if (given !== undefined) {
        own.receiveCopy(given, authorOf(message));
        distributeSoon();
      }
    });

    const stopListening = nara.mesh.onChange(own.meshChanged);

    let hasStarted = false;
    const search = (): void => {
      if (hasStarted) return;
      hasStarted = true;
      if (parts.mayHaveNote) planSearches(1);
      else own.tryEndSearch();
    };
    /** A search that cannot end is repeated with twice the pauses. */
    const planSearches = (slowdown: number): void => {
      for (const { atMs, isOnPlaza } of searches) {
        nara.after(atMs * slowdown, async () => {
          await look(isOnPlaza);
          if (atMs === searches.at(-1)?.atMs && !own.tryEndSearch()) planSearches(2 * slowdown);
        });
      }
    };
    const look = async (isOnPlaza: boolean): Promise<void> => {
      // Without a mesh address, this nara cannot receive its note.
      if (own.lacksCopies() && nara.mesh.address() !== "") {
        if (isOnPlaza && nara.plazaIsOpen()) {
          nara.emit(stashRefresh, { owner_id: me.id, owner: me.name });
        }
        const outcome = await own.askConfidants();
        if (outcome.ok) distributeSoon();
        else nara.log.info(outcome.refusal);
      }
    };

    return {
      write: own.write,
      note: own.note,
      earlier: own.earlier,
      figures: () => ({
        stored: keeper.count,
        bytes: keeper.bytes,
        confidants: own.confidants().length,
      }),
      view: () => viewOf(own),
      minutesOnline: (name: string) =>
        nara.standing.has(name)
          ? Number.POSITIVE_INFINITY
          : nara.standing.acquaintanceWith(name).onlineMinutes,
      start() {
        nara.onPlazaOpen(search);
        nara.after(withoutPlazaMs, search);
        nara.every(() => distributePeriodMs, distributeNote);
        return accept(undefined);
      },
      stop() {
        stopListening();
        sendBeforeShutdown(nara, own);
      },
    };
  });

  /** Sends notes before this nara stops, without waiting for answers. */
  const sendBeforeShutdown = (nara: ServiceContext, own: OwnNote): void => {
    const note = own.note();
    for (const to of own.missingHoldersAtShutdown()) {
      if (note === undefined) break;
      const sealed = nara.seal(notePlaintext(note, nara.me.id));
      const ts = secondsOf(nara.clock.nowNs());
      nara.emit(stashStore, { owner_id: nara.me.id, owner: nara.me.name, ...sealed, ts }, { to });
    }
    const reachableNames = new Set(reachableNeighbours(nara, neighbours).map(({ name }) => name));
    for (const kept of keeper.all()) {
      if (!reachableNames.has(kept.owner.name)) continue;
      nara.emit(stashResponse, responseOf(kept.owner.id, "", kept), { to: kept.owner });
    }
  };

  const viewOf = (own: OwnNote): StashView => ({
    search: own.search(),
    savedAtMs: own.note()?.savedAtMs ?? 0,
    hasEarlier: own.earlier() !== undefined,
    confidants: own.confidants().map(({ name, keptAtMs }) => ({ name, keptAtMs })),
    wanted: wantedConfidants,
    keeping: { owners: keeper.count, bytes: keeper.bytes, room: room() },
  });

  return {
    service: stash,
    keepsNoteOf,
    ...forward(stash, "write", "note", "earlier", "figures", "view"),
  };
}

const authorOf = ({ from, fromId }: Message): Addressee => ({ name: from, id: fromId });

/**
 * Emits an event that adds to the clout of both naras (docs/reference/protocol/events-and-ledger.md §8,
 * Clout), once for each owner.
 */
function emitStashStored(nara: ServiceContext, owner: string): void {
  nara.emit(social, {
    type: "service",
    actor: nara.me.name,
    target: owner,
    reason: "stash-stored",
  });
}
