/**
 * The note of this nara. It has copies on the device and with three confidants. This file keeps the
 * state: the note, the phase, and what each neighbour has. Something changes the state, and then
 * `step` sends the requests that `plan` (note-plan.ts) returns.
 *
 * Invariant: the newest copy wins. Every copy passes `withCopy` (note.ts), wherever it comes from.
 */

import { BoundedMap } from "../../base/bounded-map.ts";
import { maxNoteBytes } from "../../base/limits.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { backoffMs } from "../../base/retry.ts";
import { utf8Length } from "../../codec/utf8.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { ConfidantClient, ReturnedNote } from "./messages.ts";
import {
  type Note,
  notePlaintext,
  noteVersions,
  type OwnNotes,
  readNote,
  storeNotes,
  withCopy,
  withText,
} from "./note.ts";
import {
  type Candidate,
  confidantsAmong,
  hasAllKeepers,
  isSearchAnswered,
  keepers,
  type NotePeer,
  type NotePhase,
  type NoteRequest,
  type NoteSituation,
  type PeerState,
  plan,
  planAtStop,
  wantedConfidants,
} from "./note-plan.ts";

interface OwnNoteDeps {
  readonly nara: ServiceContext;
  /** False if nobody can have a note from an earlier run. */
  readonly mayHaveNote: boolean;
  readonly confidantClient: ConfidantClient;
  /** Neighbours that are online and can be called. */
  candidates(): readonly Candidate[];
  /** Asks everybody on the plaza for the note. */
  askPlaza(): void;
  onChange(): void;
}

export type OwnNote = ReturnType<typeof createOwnNote>;

/** Requests go out only while it is `ready`. While it is `new`, others may not know this nara yet. */
type MeshLink = "lost" | "new" | "ready";

/** The hey_there is sent within 5 s, and howdys follow within 3 s. A new address is announced after 6 s. */
const knownAfterMs = 8500;
/** Confidants try for this long to send the note back. A search without enough answers is repeated for twice as long. */
const searchBackoff = { firstMs: 45_000 };
/** A nara without room is asked again later than one that did not answer. */
const pauseMs = { refused: 600_000, silent: 60_000 };
/** After a failure, the next nara is tried after this time. */
const nextTryMs = 1000;
/** After a hey_there, both naras know each other's keys within this time. */
const keysKnownMs = 4000;
const firstConfidantTimeoutMs = 12_000;
/** Bounded, because Sybil identities could fill the list of naras that were sent the note. */
const maxRecipients = 1000;

export function createOwnNote(deps: OwnNoteDeps) {
  const { nara, confidantClient } = deps;
  const { me, clock } = nara;
  let notes: OwnNotes = {};
  let phase: NotePhase = deps.mayHaveNote ? "searching" : "settled";
  let link: MeshLink = "new";
  /** By name, because anybody can claim an id. */
  let peers = new Map<string, NotePeer>();
  /** Naras whose copy has arrived before their howdy. */
  const earlySenders = new Set<string>();
  /** All answers are newer than this, so an older hey_there changes nothing. */
  let allDoubtedAtMs = clock.monotonicMs();
  /** False while every known version of the note was written in this run. */
  let hasOtherWriters = deps.mayHaveNote;
  const recipients = new BoundedMap<string, true>(maxRecipients);
  let onKept = (): void => {};
  let cancelReady: Cancel | undefined;
  let cancelSearch: Cancel | undefined;

  const situation = (): NoteSituation => ({
    phase,
    version: notes.note?.savedAtMs,
    peers: [...peers.values()],
  });
  const sealed = (note: Note) => nara.seal(notePlaintext(note, me.id));
  const hasWork = (): boolean => notes.note !== undefined || phase !== "settled";

  // ── The note and the device ────────────────────────────────────────────────────────────────

  /** @returns whether the copy has changed the notes */
  const takeCopy = (copy: Note): boolean => {
    if (notes.note === undefined && phase === "searching") phase = "recovering";
    const before = notes;
    notes = withCopy(notes, copy);
    hasOtherWriters ||= notes !== before;
    return notes !== before;
  };

  nara.userData.watch(noteVersions, () => {
    for (const [, copy] of nara.userData.entries(noteVersions)) takeCopy(copy);
    step();
  });

  const storeOnDevice = () => storeNotes(nara.userData, () => notes);

  // ── The neighbours ─────────────────────────────────────────────────────────────────────────

  /** An answer to a pending request no longer counts after this. */
  const setState = (name: string, state: PeerState): void => {
    const peer = peers.get(name);
    if (peer !== undefined) peers.set(name, { ...peer, state, pending: undefined });
  };

  const doubt = ({ name, state }: NotePeer): void =>
    setState(name, { is: state.is === "holding" || state.is === "unsure" ? "unsure" : "unasked" });

  const updatePeers = (): void => {
    const newPeer = (name: string): Omit<NotePeer, keyof Candidate> => ({
      lot: nara.random.fraction(),
      state: { is: earlySenders.delete(name) ? "unsure" : "unasked" },
      pending: undefined,
    });
    const online = deps.candidates().map((candidate) => ({
      ...(peers.get(candidate.name) ?? newPeer(candidate.name)),
      ...candidate,
    }));
    peers = new Map(online.map((peer) => [peer.name, peer]));
    // Anybody who has seen the sealed note can send it back. That must not earn a place later.
    const confidants = confidantsAmong(online);
    for (const peer of online) {
      if (peer.state.is === "holding" && !confidants.includes(peer))
        setState(peer.name, { is: "empty", atMs: peer.state.atMs });
    }
  };

  const step = (): void => {
    if (!hasWork()) return;
    updatePeers();
    if (link === "ready")
      for (const request of plan(situation(), clock.monotonicMs())) void send(request);
    if (keepers(situation()).length > 0) onKept();
    deps.onChange();
  };

  const send = async (request: NoteRequest): Promise<void> => {
    const { name } = request.to;
    const peer = peers.get(name);
    if (peer !== undefined) peers.set(name, { ...peer, pending: request });
    const { note } = notes;
    const state = await (request.type === "store" && note
      ? store(request.to, note)
      : ask(request.to));
    if (peers.get(name)?.pending === request) setState(name, state);
    if (state.is === "paused") nara.after(nextTryMs, step);
    else step();
  };

  const ask = async (to: Candidate): Promise<PeerState> => {
    // A Go nara logs a warning if it is asked for a stash that it does not have.
    const mayHaveCopy = hasOtherWriters || recipients.has(to.name);
    if (!mayHaveCopy && nara.lives.isGoNara(to.name))
      return { is: "empty", atMs: clock.monotonicMs() };
    const given = await confidantClient.requestFrom(to);
    if (given.ok) return openCopy(given.value, to.name);
    return given.isDeclined ? { is: "empty", atMs: clock.monotonicMs() } : paused("silent");
  };

  const store = async (to: Candidate, note: Note): Promise<PeerState> => {
    const stored = await confidantClient.storeWith(to, sealed(note));
    // Without a response, the note may have arrived.
    if (stored.ok || !stored.isDeclined) recipients.set(to.name, true);
    if (stored.ok) return { is: "holding", version: note.savedAtMs, atMs: clock.monotonicMs() };
    nara.log.info(`${to.name} does not keep the note: ${stored.refusal}`);
    return paused(stored.isDeclined ? "refused" : "silent");
  };

  const paused = (why: keyof typeof pauseMs): PeerState => ({
    is: "paused",
    untilMs: clock.monotonicMs() + pauseMs[why],
  });

  /** Takes a copy that a nara has sent, and returns what this nara has. */
  const openCopy = (given: ReturnedNote, from: string): PeerState => {
    const atMs = clock.monotonicMs();
    const opened = nara.open(given);
    if (!opened.ok) {
      nara.log.error(`the note that ${from} sent back cannot be decrypted: ${opened.refusal}`);
      return { is: "empty", atMs };
    }
    const copy = readNote(opened.value, me.id, given.storedAtS);
    if (!copy.ok) {
      nara.log.info(`${from} sent an invalid note: ${copy.refusal}`);
      return { is: "empty", atMs };
    }
    if (takeCopy(copy.value)) void storeOnDevice();
    return { is: "holding", version: copy.value.savedAtMs, atMs };
  };

  const search = (retries: number): void => {
    if (phase !== "settled" && !hasAllKeepers(situation())) deps.askPlaza();
    cancelSearch = nara.after(backoffMs(searchBackoff, retries), () => {
      if (phase === "searching" && (link !== "ready" || !isSearchAnswered(situation()))) {
        for (const peer of peers.values()) if (peer.state.is === "paused") doubt(peer);
        search(retries + 1);
      } else {
        if (phase === "searching")
          nara.log.info(
            peers.size === 0 ? "no confidants configured" : "no confidant had our stash",
          );
        phase = "settled";
        earlySenders.clear();
        deps.onChange();
      }
      step();
    });
  };

  /** Refusals have the reference's words. */
  const firstConfidant = async (): Promise<Outcome<void>> => {
    if (peers.size < wantedConfidants && confidantsAmong(situation().peers).length === 0) {
      const why = `need at least ${wantedConfidants} online peers, only found ${peers.size}`;
      return refuse(`failed to auto-select confidants: ${why}`);
    }
    await new Promise<void>((resolve) => {
      onKept = resolve;
      nara.after(firstConfidantTimeoutMs, resolve);
    });
    if (keepers(situation()).length > 0) return accept(undefined);
    return refuse(`only found 0 willing confidants, need ${wantedConfidants}`);
  };

  return {
    note: () => notes.note,
    earlier: () => notes.earlier,
    isSearching: () => phase === "searching" && link !== "lost",
    situation,
    step,

    /** @param enough with `device`, the result is that of the device, and errors are sentences for the user */
    async write(text: string, enough?: "device"): Promise<Outcome<void>> {
      if (utf8Length(text) > maxNoteBytes) {
        return refuse(`a note may have at most ${maxNoteBytes} bytes`);
      }
      notes = withText(notes, text, msOf(clock.nowNs()));
      if (phase === "recovering") phase = "settled";
      const stored = storeOnDevice();
      step();
      const isWithConfidant = firstConfidant();
      if (enough !== "device") return isWithConfidant;
      if (nara.userData.isPersistent || (await isWithConfidant).ok) return stored;
      return refuse(nara.texts().refusals.nobodyKeepsNote);
    },

    /** Only during the recovery, a copy without a request makes its sender a confidant. */
    receiveCopy(given: ReturnedNote, from: string): void {
      const state = openCopy(given, from);
      if (phase === "recovering" && state.is === "holding") {
        if (peers.has(from)) setState(from, state);
        else earlySenders.add(from);
      }
      step();
    },

    /** Its author may have restarted. Then it has lost its copy, and may have room again. */
    heardHeyThere(name: string, ageMs: number): void {
      if (!hasWork() || clock.monotonicMs() - ageMs < allDoubtedAtMs) return;
      nara.after(keysKnownMs, () => {
        const peer = peers.get(name);
        if (peer === undefined || (peer.state.is === "unasked" && !peer.pending)) return;
        doubt(peer);
        step();
      });
    },

    /** The plaza has opened, or the mesh was lost or is back. Others may have restarted unnoticed. */
    connectionChanged(): void {
      cancelReady?.();
      link = nara.mesh.trouble() === "" ? "new" : "lost";
      if (link === "new") {
        cancelReady = nara.after(knownAfterMs, () => {
          link = "ready";
          if (cancelSearch === undefined) search(0);
          step();
        });
      }
      for (const peer of peers.values()) doubt(peer);
      allDoubtedAtMs = clock.monotonicMs();
      deps.onChange();
    },

    /** Sends the note to naras for the free places. Nobody waits for their answers. */
    stop(): void {
      link = "lost";
      const { note } = notes;
      if (note === undefined) return;
      for (const to of planAtStop(situation(), clock.monotonicMs()))
        void confidantClient.storeWith(to, sealed(note));
    },
  };
}
