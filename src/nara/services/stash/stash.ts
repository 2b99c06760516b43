/**
 * The stash service. This nara backs up its encrypted note (a text that the user writes) on other
 * naras (its confidants), and is itself a confidant for other owners. Their notes are held in
 * memory, and only a resident also persists them.
 *
 * | received message | what this nara does |
 * |---|---|
 * | stash:store | stores the note if the sender owns it, it is not older than the stored one, and there is capacity. Responds with the result |
 * | stash:request | sends the note back, but only to its owner |
 * | stash-refresh, or an owner's hey_there | sends the note back unsolicited |
 * | stash:response | decrypts this nara's own note. The newest version wins |
 *
 * owner.ts replicates this nara's note to the device and to three confidants, and reports its
 * recovery to other services with the local message stash:recovered.
 *
 * Sources: docs/reference/protocol/mesh-runtime-checkpoints.md §4; docs/reference/differences.md,
 * Stash.
 */

import * as v from "valibot";
import { detach } from "../../base/listeners.ts";
import { msOf, secondsOf } from "../../base/nanoseconds.ts";
import { err, ok } from "../../base/result.ts";
import { chau, heyThere } from "../../events/presence.ts";
import { social } from "../../events/social.ts";
import { isOnline, reachableNeighbours } from "../../neighbours/neighbour.ts";
import type { StashStats } from "../../neighbours/status.ts";
import { type Message, namePrefix } from "../../runtime/behaviour.ts";
import {
  type Addressee,
  type ApiOf,
  builtInService,
  type ServiceContext,
} from "../../runtime/service.ts";
import { command, query } from "../../runtime/service-api.ts";
import { createNoteReturns, createNoteStore, maxOwners, responseOf } from "./confidant.ts";
import { type Candidate, upToDateConfidants, wantedConfidants } from "./confidant-selection.ts";
import {
  createConfidantClient,
  createStashRefresh,
  readReturnedNote,
  stashBehaviours,
  stashRequest,
  stashResponse,
  stashStore,
  validateRequestPayload,
} from "./messages.ts";
import { createOwnNote } from "./owner.ts";

/** If the plaza has not opened after this time, the search for the note starts without it. */
const withoutPlazaMs = 10_000;
/** The interval between checks of the confidants. */
const checkPeriodMs = 15_000;
/** The delay after a chau, by which time the presence service has marked the sender as offline. */
const afterChauMs = 1000;
/**
 * An older hey_there is a historical event fetched from a peer, and does not mean that its author
 * has just returned.
 */
const maxHeyThereAgeNs = 300_000_000_000n;

export type Stash = ApiOf<typeof stashService>;
export type StashView = ReturnType<Stash["views"]["stash"]>;

export const stashService = builtInService({
  name: "stash",
  messages: stashBehaviours,
  viewIntervalMs: 500,
  setup(nara) {
    const { me, clock, settings } = nara;
    const capacity = (): number => maxOwners(settings.memory.mode);
    const noteStore = createNoteStore(capacity, nara.trust.tierOf);
    const hasNoteOf = (name: string): boolean => noteStore.of(name) !== undefined;
    const stashRefresh = nara.register(createStashRefresh(hasNoteOf));

    const candidates = (): readonly Candidate[] =>
      reachableNeighbours(nara, nara).flatMap(({ name, status }) => {
        const id = nara.keyring.idOf(name) || status.id || namePrefix + name;
        if (name === me.name) return [];
        return { name, id, onlineMinutes: nara.lives.onlineMinutesOf(name) };
      });

    /** A confidant responds with a request of its own, which cannot reach a private address. */
    const needsPublicAddress = (): boolean =>
      (nara.mesh.relayStatus?.()?.mesh ?? "private") !== "private" &&
      nara
        .neighbours()
        .some((neighbour) => isOnline(neighbour) && nara.mesh.peers.isOutOfReach(neighbour.name));

    const nowS = (): number => secondsOf(clock.nowNs());
    const returns = createNoteReturns(nara, noteStore);
    nara.keyring.onKeyForgotten(noteStore.delete);
    settings.onMemoryChange(nara.viewChanged);
    const own = createOwnNote({
      nara,
      mayHaveNote: settings.mayHaveNote,
      confidantClient: createConfidantClient(nara),
      candidates,
      needsPublicAddress,
      broadcastRequest() {
        if (nara.plaza.isOpen()) nara.emit(stashRefresh, { owner_id: me.id, owner: me.name });
      },
      onChange: nara.viewChanged,
    });
    const confidants = () => upToDateConfidants(own.situation()).map(({ name }) => name);

    // ── Notes of others ──────────────────────────────────────────────────────────────────────

    nara.onRequest(stashStore, async (message) => {
      const { owner_id } = message.payload;
      const owner = authorOf(message);
      const result = await noteStore.store(owner, message.payload, nowS());
      const ack = { owner_id, stored_at: nowS(), success: result.ok };
      if (!result.ok) {
        nara.drop(message, result.error.reason);
        nara.log.info(`rejected the note of ${owner.name}: ${result.error.message}`);
        return { ...ack, reason: result.error.message };
      }
      nara.log.info(`stored a note for ${owner.name}`);
      if (result.value.isNew) emitStashStored(nara, owner.name);
      nara.viewChanged();
      return { ...ack, reason: "" };
    });

    nara.onRequest(stashRequest, (message) => {
      const { owner_id, request_id } = message.payload;
      const isOwn =
        validateRequestPayload(message.payload) === undefined && owner_id === message.fromId;
      if (!isOwn) nara.drop(message, owner_id === "" ? "invalid" : "not_its_author");
      const note = isOwn ? noteStore.of(message.from) : undefined;
      if (note !== undefined) detach(noteStore.renew(message.from), nara.log);
      return responseOf(owner_id, request_id, note);
    });

    nara.on(stashRefresh, (message) => {
      const { payload, from, fromId } = message;
      if (payload.owner_id !== fromId) nara.drop(message, "not_its_author");
      else returns.push(from);
    });

    nara.on(heyThere, ({ payload, tsNs }) => {
      const { From: name } = payload;
      const ageNs = clock.nowNs() - tsNs;
      if (ageNs <= maxHeyThereAgeNs) returns.pushAfterRestart(name);
      // A restart erases a confidant's copy, so even an old hey_there shows that the copy is lost.
      own.handleHeyThere(name, msOf(ageNs));
    });

    // ── The note of this nara ────────────────────────────────────────────────────────────────

    nara.on(chau, ({ payload }) => {
      if (confidants().includes(payload.From)) nara.after(afterChauMs, own.step);
    });

    nara.on(stashResponse, (message) => {
      const note = readReturnedNote(message.payload);
      if (message.payload.owner_id !== me.id) nara.drop(message, "not_for_me");
      else if (note !== undefined) own.receiveCopy(note, message.from);
    });

    let meshError = nara.mesh.unreachableReason();
    let address = nara.mesh.announcedAddress();
    const stopListening = nara.mesh.onChange(() => {
      const before = meshError;
      meshError = nara.mesh.unreachableReason();
      if (meshError !== before) own.connectionChanged();
      const hadAddress = address !== undefined;
      address = nara.mesh.announcedAddress();
      if (!hadAddress && address !== undefined) own.addressGained();
    });

    const stats = (): StashStats => ({
      stored: noteStore.count,
      bytes: noteStore.bytes,
      confidants: confidants().length,
    });

    return {
      write: own.write,
      note: own.note,
      /** Keeps a copy of the note in a storage. Call it in `setup`. */
      useStorage: own.useStorage,
      /** Persists the notes of other naras. Call it before the start. */
      useArchive: noteStore.useArchive,
      stats,
      /** Returns whether this nara stores a note for the given name. */
      hasNoteOf,
      views: {
        /** The view omits the note's text, which pages fetch with `readNote`. */
        stash: () => ({
          /** Whether the nara is still searching for a note from an earlier run. */
          isSearching: own.isSearching(),
          /** When the note was written, or 0 if there is no note. */
          savedAtMs: own.note()?.savedAtMs ?? 0,
          /** Whether the note has any text. A cleared note is stashed too, to replace its copies. */
          exists: Boolean(own.note()?.text),
          /** Whether there is a concurrent older version that the user has not overwritten. */
          hasEarlier: own.earlier() !== undefined,
          /** The names of the confidants that hold the current version, sorted. */
          confidants: confidants().sort(),
          /** The target number of confidants. */
          wanted: wantedConfidants,
          /** The notes stored for other naras. `capacity` is the maximum number of owners. */
          keeping: { owners: noteStore.count, bytes: noteStore.bytes, capacity: capacity() },
        }),
      },
      commands: {
        /**
         * Saves a note in place of the versions with these `savedAtMs`, by default the newest.
         * Succeeds when the device has persisted it, so it works offline. Without device storage,
         * succeeds when a confidant has stored it.
         */
        writeNote: command({
          takes: [v.string(), v.optional(v.array(v.number()))],
          sends: false,
          run: (text: string, replaces?: number[]) =>
            nara.settings.preferences.readOnly
              ? err({ code: "read-only" })
              : own.write(text, "device", replaces),
        }),
        /** Starts to verify the copies of the note, if there is one. The view has the result. */
        refreshStash: command({ takes: [], sends: true, run: () => ok(own.refresh()) }),
        /**
         * Returns the note, and as `earlier` a concurrent older version that the user has not
         * overwritten.
         */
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
 * Emits the event that adds to the clout of both confidant and owner
 * (docs/reference/protocol/events-and-ledger.md §8, Clout). Called only for an owner's first note.
 */
function emitStashStored(nara: ServiceContext, owner: string): void {
  nara.emit(social, {
    type: "service",
    actor: nara.me.name,
    target: owner,
    reason: "stash-stored",
  });
}
