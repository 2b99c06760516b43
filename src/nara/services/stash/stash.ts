/**
 * The stash: other naras keep a note for this one, and it keeps notes for them. The notes of
 * others are only in memory.
 *
 * | received message | what this nara does |
 * |---|---|
 * | stash:store | keeps the note if it belongs to the sender, is newer, and there is room. Answers with the result |
 * | stash:request | sends the note back to its owner, and to nobody else |
 * | stash-refresh, or a hey_there of an owner | sends the note back without a request |
 * | stash:response | decrypts the note. The one that was written last counts |
 *
 * own-note.ts sees to it that the device and three naras keep the note of this nara.
 *
 * Sources: docs/reference/protocol/mesh-runtime-checkpoints.md §4;
 * docs/reference/differences.md, Stash.
 */

import * as v from "valibot";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { refuse } from "../../base/outcome.ts";
import { chau, heyThere } from "../../events/presence.ts";
import { social } from "../../events/social.ts";
import { reachableNeighbours } from "../../neighbours/neighbour.ts";
import type { StashFigures } from "../../neighbours/status.ts";
import { type Message, namePrefix } from "../../runtime/behaviour.ts";
import {
  type Addressee,
  type ApiOf,
  builtInService,
  type ServiceContext,
} from "../../runtime/service.ts";
import { command, query } from "../../runtime/service-api.ts";
import { createKeeper, createNoteReturns, maxOwners, responseOf } from "./keeper.ts";
import {
  createConfidantClient,
  createStashRefresh,
  readReturnedNote,
  stashBehaviours,
  stashRequest,
  stashResponse,
  stashStore,
  whyRequestIsInvalid,
} from "./messages.ts";
import { type Candidate, keepers, wantedConfidants } from "./note-plan.ts";
import { createOwnNote } from "./own-note.ts";

/** Start of the search for naras that do not use the plaza. */
const withoutPlazaMs = 10_000;
/** Time between two checks of the confidants. */
const checkPeriodMs = 15_000;
/** Presence has handled a chau by then. */
const afterChauMs = 1000;
/** An older hey_there was recovered from others. Its author has not just returned. */
const maxHeyThereAgeNs = 300_000_000_000n;

export type Stash = ApiOf<typeof stashService>;
export type StashView = ReturnType<Stash["views"]["stash"]>;

export const stashService = builtInService({
  name: "stash",
  messages: stashBehaviours,
  viewIntervalMs: 500,
  setup(nara) {
    const { me, clock, settings } = nara;
    const room = (): number => maxOwners(settings.memory.mode);
    const keeper = createKeeper(room, nara.trust.tierOf);
    const keepsNoteOf = (name: string): boolean => keeper.of(name) !== undefined;
    const stashRefresh = nara.register(createStashRefresh(keepsNoteOf));

    const candidates = (): readonly Candidate[] =>
      reachableNeighbours(nara, nara).flatMap(({ name, status }) => {
        const id = nara.keyring.idOf(name) || status.id || namePrefix + name;
        if (name === me.name) return [];
        return { name, id, onlineMinutes: nara.lives.onlineMinutesOf(name) };
      });

    const nowS = (): number => secondsOf(clock.nowNs());
    const returns = createNoteReturns(nara, keeper);
    nara.onErased(keeper.delete);
    settings.onMemoryChange(nara.viewChanged);
    const own = createOwnNote({
      nara,
      mayHaveNote: settings.mayHaveNote,
      confidantClient: createConfidantClient(nara),
      candidates,
      askPlaza() {
        if (nara.plaza.isOpen()) nara.emit(stashRefresh, { owner_id: me.id, owner: me.name });
      },
      onChange: nara.viewChanged,
    });
    const confidants = () => keepers(own.situation()).map(({ name }) => name);

    // ── Notes of others ──────────────────────────────────────────────────────────────────────

    nara.answer(stashStore, (message) => {
      const { owner_id } = message.payload;
      const owner = authorOf(message);
      const outcome = keeper.store(owner, message.payload, nowS());
      const ack = { owner_id, stored_at: nowS(), success: outcome.ok };
      if (!outcome.ok) {
        nara.drops.count(outcome.refusal.reason);
        nara.log.info(`refuses the note of ${owner.name}: ${outcome.refusal.why}`);
        return { ...ack, reason: outcome.refusal.why };
      }
      nara.log.info(`keeps a note for ${owner.name}`);
      if (outcome.value.isNew) emitStashStored(nara, owner.name);
      nara.viewChanged();
      return { ...ack, reason: "" };
    });

    nara.answer(stashRequest, (message) => {
      const { owner_id, request_id } = message.payload;
      const isOwn =
        whyRequestIsInvalid(message.payload) === undefined && owner_id === message.fromId;
      if (!isOwn) nara.drops.count(owner_id === "" ? "invalid" : "not_its_author");
      const kept = isOwn ? keeper.of(message.from) : undefined;
      return responseOf(owner_id, request_id, kept);
    });

    nara.on(stashRefresh, ({ payload, from, fromId }) => {
      if (payload.owner_id !== fromId) nara.drops.count("not_its_author");
      else returns.push(from);
    });

    nara.on(heyThere, ({ payload, tsNs }) => {
      const { From: name } = payload;
      if (clock.nowNs() - tsNs > maxHeyThereAgeNs) return;
      returns.pushAfterRestart(name);
      own.heardHeyThere(name, msOf(clock.nowNs() - tsNs));
    });

    // ── The note of this nara ────────────────────────────────────────────────────────────────

    nara.on(chau, ({ payload }) => {
      if (confidants().includes(payload.From)) nara.after(afterChauMs, own.step);
    });

    nara.on(stashResponse, (message) => {
      const given = readReturnedNote(message.payload);
      if (message.payload.owner_id !== me.id) nara.drops.count("not_for_me");
      else if (given !== undefined) own.receiveCopy(given, message.from);
    });

    let meshTrouble = nara.mesh.trouble();
    const stopListening = nara.mesh.onChange(() => {
      const before = meshTrouble;
      meshTrouble = nara.mesh.trouble();
      if (meshTrouble !== before) own.connectionChanged();
    });

    const figures = (): StashFigures => ({
      stored: keeper.count,
      bytes: keeper.bytes,
      confidants: confidants().length,
    });

    return {
      write: own.write,
      note: own.note,
      figures,
      /** Whether this nara keeps a note for the nara with this name. */
      keepsNoteOf,
      views: {
        /** The page requests the text of the note with a command. */
        stash: () => ({
          /** The nara still asks others for a note of an earlier run. */
          isSearching: own.isSearching(),
          /** When the note was written; 0 if there is none. */
          savedAtMs: own.note()?.savedAtMs ?? 0,
          /** There is an older version that the user has not replaced. */
          hasEarlier: own.earlier() !== undefined,
          /** The naras that keep the current version of the note, sorted. */
          confidants: confidants().sort(),
          /** Number of naras that should keep it. */
          wanted: wantedConfidants,
          /** Notes that are kept for others. `room` is the largest number of owners. */
          keeping: { owners: keeper.count, bytes: keeper.bytes, room: room() },
        }),
      },
      commands: {
        /**
         * Replaces the note and its earlier version. Succeeds when the device has persisted it or, without a
         * device, a confidant has it. So it needs no connection.
         */
        writeNote: command({
          takes: [v.string()],
          sends: false,
          run: (text: string) =>
            nara.settings.manners.readOnly
              ? refuse(nara.texts().refusals.readOnly)
              : own.write(text, "device"),
        }),
        /** `earlier` is an older version that the user has not replaced. */
        readNote: query([], () => ({ note: own.note(), earlier: own.earlier() })),
      },
      start() {
        const cancelStart = nara.after(withoutPlazaMs, own.connectionChanged);
        nara.plaza.onOpen(() => {
          cancelStart();
          own.connectionChanged();
        });
        nara.every(() => checkPeriodMs, own.step);
      },
      stop() {
        stopListening();
        own.stop();
      },
    };
  },
});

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
