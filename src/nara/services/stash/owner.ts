/**
 * The owner's side of the stash. Stores this nara's note (a text that the user writes) on the
 * device and with three confidants, and recovers the note after a restart.
 * This module holds the versions of the note. It works as a reconciliation loop: after each
 * state change, `step` sends the requests that `planRequests` (confidant-selection.ts) returns. What each
 * neighbour holds is in note-peers.ts, and the search after a start is in note-recovery.ts.
 * Invariant: the newest version wins. Every copy is merged by `selectCurrent` (note.ts), whatever
 * its source.
 */

import { BoundedMap } from "../../base/bounded-map.ts";
import type { Failure, StorageError } from "../../base/failure.ts";
import { maxNoteBytes } from "../../base/limits.ts";
import { msOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { utf8Length } from "../../codec/utf8.ts";
import { looksLikeGoNara } from "../../life/go-naras.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import {
  type Candidate,
  confidantsAmong,
  type NoteRequest,
  type NoteSituation,
  type PeerState,
  planAtStop,
  planRequests,
  upToDateConfidants,
  wantedConfidants,
} from "./confidant-selection.ts";
import { type ConfidantClient, type ReturnedNote, stashRecovered } from "./messages.ts";
import {
  type CurrentVersions,
  createVersion,
  createVolatileNoteStorage,
  type Note,
  type NoteStorage,
  notePlaintext,
  parseNote,
  selectCurrent,
} from "./note.ts";
import { createNotePeers } from "./note-peers.ts";
import { createNoteSearch } from "./note-recovery.ts";

interface OwnNoteDeps {
  readonly nara: ServiceContext;
  /** False if no note from before this start can exist, as for a newly created soul. */
  readonly mayHaveNote: boolean;
  readonly confidantClient: ConfidantClient;
  /** Returns the neighbours that are online and reachable over the mesh. */
  candidates(): readonly Candidate[];
  /** Returns whether a neighbour could return the note only if this nara had a public address. */
  needsPublicAddress(): boolean;
  /** Broadcasts a request for the note on the plaza. */
  broadcastRequest(): void;
  onChange(): void;
}

/** This nara's note, and the state of its replication. */
export interface OwnNote {
  note(): Note | undefined;
  /** Returns a concurrent older version that the user has not overwritten. */
  earlier(): Note | undefined;
  isSearching(): boolean;
  situation(): NoteSituation;
  /** Runs one iteration of the reconciliation loop. */
  step(): void;
  /** Sets where the note is persisted on the device. */
  useStorage(storage: NoteStorage): void;
  /**
   * Saves a new version of the note. By default, resolves when a confidant has stored it.
   *
   * @param durability With `device`, resolves when the device has persisted the note. A device
   *   without storage still waits for a confidant.
   * @param replaces see `createVersion`
   */
  write(
    text: string,
    durability?: "device",
    replaces?: readonly number[],
  ): Promise<Result<void, StorageError | Failure<"note-not-replicated">>>;
  /** Verifies the confidants' copies, and replaces those that are lost. */
  refresh(): void;
  /** Handles an unsolicited copy. It makes its sender a confidant only during recovery. */
  receiveCopy(returned: ReturnedNote, from: string): void;
  /**
   * Handles a neighbour's hey_there. A neighbour that has restarted has lost its copy of the
   * note, and may have free capacity again.
   */
  handleHeyThere(name: string, ageMs: number): void;
  /**
   * Handles a change in plaza or mesh connectivity. Invalidates all peer states, because
   * neighbours may have restarted unnoticed.
   */
  connectionChanged(): void;
  /** Restarts an unfinished search, because a new public address lets more neighbours respond. */
  addressGained(): void;
  /** Sends the note to neighbours that can fill the free slots, without waiting for responses. */
  stop(): void;
}

/**
 * The state of the mesh connection. Requests are sent only while it is `ready`. While it is `new`,
 * other naras may not know this nara yet.
 */
type MeshLink = "lost" | "new" | "ready";

/**
 * The time from connecting until other naras know this nara. The hey_there is sent within 5 s, and
 * the howdys follow within 3 s. The remaining 0.5 s is a margin.
 */
const knownAfterMs = 8500;
/** The retry delay for a neighbour that rejected the note, and for one that did not respond. */
const retryDelayMs = { rejected: 600_000, silent: 60_000 };
/** The delay between a failure and trying the next neighbour. */
const nextTryMs = 1000;
/** Two naras know each other's keys within this time after a hey_there. */
const keysKnownMs = 4000;
const firstConfidantTimeoutMs = 12_000;
/**
 * Bounds `recipients` (the naras that have been sent the note), because Sybil identities could fill
 * it.
 */
const maxRecipients = 1000;

export function createOwnNote(deps: OwnNoteDeps): OwnNote {
  const { nara } = deps;
  const { me, clock } = nara;
  let storage = createVolatileNoteStorage();
  let versions: CurrentVersions = [];
  let link: MeshLink = "new";
  const peers = createNotePeers(nara.random);
  /**
   * When all peer states were last invalidated. A hey_there from before this time has no effect.
   */
  let invalidatedAtMs = clock.monotonicMs();
  /** Whether a version of the note may come from an earlier run or from another device. */
  let hasOtherWriters = deps.mayHaveNote;
  let hasEmittedRecovery = false;
  let onReplicated = (): void => {};
  let cancelReady: Cancel | undefined;

  const situation = (): NoteSituation => ({
    phase: search.phase(),
    version: versions[0]?.savedAtMs,
    peers: peers.all(),
  });

  // ── The note and the device ────────────────────────────────────────────────────────────────

  /** Merges copies, and returns whether one of them is a new current version. */
  const mergeCopies = (copies: readonly Note[]): boolean => {
    const before = versions;
    versions = selectCurrent([...copies, ...before], storage.hasTombstone);
    const hasNew = versions.some((version) => !before.includes(version));
    if (hasNew && before.length === 0) search.recordFirstCopy();
    hasOtherWriters ||= hasNew;
    return hasNew;
  };

  const useStorage = (next: NoteStorage): void => {
    storage = next;
    storage.watch((stored) => {
      mergeCopies(stored);
      step();
    });
  };

  // ── The neighbours ─────────────────────────────────────────────────────────────────────────

  /**
   * A Go nara logs a warning when it is asked for a note that it lacks, and returns one that it has
   * after every hey_there. So it is left alone until a note is known to exist.
   */
  const isWorthAsking = ({ name }: Candidate): boolean => {
    const neighbour = nara.neighbourStore.get(name);
    return versions.length > 0 || neighbour === undefined || !looksLikeGoNara(nara, neighbour);
  };

  const step = (): void => {
    if (search.hasFoundNothing() && !deps.mayHaveNote) return;
    peers.update(deps.candidates().filter(isWorthAsking));
    if (link === "ready")
      for (const request of planRequests(situation(), clock.monotonicMs())) void send(request);
    if (upToDateConfidants(situation()).length > 0) onReplicated();
    deps.onChange();
  };

  const send = async (request: NoteRequest): Promise<void> => {
    peers.markPending(request);
    const [note] = versions;
    const state = await (request.type === "store" && note
      ? requests.store(request.to, note)
      : requests.fetchCopy(request.to));
    peers.recordResponse(request, state);
    if (state.status === "paused") nara.after(nextTryMs, step);
    else step();
  };

  /** Any neighbour can send an undecryptable copy, so only the first event may have a count of 0. */
  const emitRecovery = (count: 0 | 1): void => {
    if (count === 0 && hasEmittedRecovery) return;
    hasEmittedRecovery = true;
    nara.emit(stashRecovered, { count });
  };

  /** Decrypts and merges a copy from the nara `from`, and returns that nara's new state. */
  const openCopy = (returned: ReturnedNote, from: string): PeerState => {
    const atMs = clock.monotonicMs();
    const opened = nara.open(returned);
    const copy = opened.ok ? parseNote(opened.value, me.id, returned.storedAtS) : opened;
    if (!copy.ok) {
      if (copy.error !== "probe") {
        nara.log.error(`failed to decrypt the note returned by ${from}: ${copy.error}`);
        emitRecovery(0);
      }
      return { status: "empty", atMs };
    }
    if (mergeCopies([copy.value])) {
      void storage.store(versions);
      emitRecovery(1);
    }
    return { status: "holding", version: copy.value.savedAtMs, atMs };
  };

  const requests = createNoteRequests(deps, {
    hasOtherWriters: () => hasOtherWriters,
    open: openCopy,
  });

  // ── The search ─────────────────────────────────────────────────────────────────────────────

  const search = createNoteSearch({
    nara: deps.nara,
    peers,
    mayHaveNote: deps.mayHaveNote,
    broadcastRequest: deps.broadcastRequest,
    situation,
    step,
    canBeReached: () => link === "ready" && !deps.needsPublicAddress(),
    onEnd() {
      emitRecovery(0);
      deps.onChange();
    },
  });

  /**
   * Waits until at least one confidant holds the current version. Details are worded as in the Go
   * reference implementation.
   */
  const waitForConfidant = async () => {
    if (peers.count() < wantedConfidants && confidantsAmong(situation().peers).length === 0) {
      const reason = `need at least ${wantedConfidants} online peers, only found ${peers.count()}`;
      return err({
        code: "note-not-replicated",
        detail: `failed to auto-select confidants: ${reason}`,
      });
    }
    await new Promise<void>((resolve) => {
      onReplicated = resolve;
      nara.after(firstConfidantTimeoutMs, resolve);
    });
    if (upToDateConfidants(situation()).length > 0) return ok(undefined);
    return err({
      code: "note-not-replicated",
      detail: `only found 0 willing confidants, need ${wantedConfidants}`,
    });
  };

  return {
    note: () => versions[0],
    earlier: () => versions.slice(1).find(({ text }) => text !== ""),
    isSearching: () => search.phase() === "searching" && link !== "lost",
    situation,
    step,
    useStorage,

    async write(text, durability, replaces) {
      if (utf8Length(text) > maxNoteBytes) {
        return err({ code: "too-large", detail: `a note may have at most ${maxNoteBytes} bytes` });
      }
      const known = [createVersion(versions, text, msOf(clock.nowNs()), replaces), ...versions];
      versions = selectCurrent(known, storage.hasTombstone);
      search.recordWrite();
      const stored = storage.store(known);
      step();
      const isWithConfidant = waitForConfidant();
      if (durability !== "device") return isWithConfidant;
      if (storage.isPersistent() || (await isWithConfidant).ok) return stored;
      return isWithConfidant;
    },

    refresh(): void {
      for (const { name } of upToDateConfidants(situation())) peers.invalidate(name);
      step();
    },

    receiveCopy(returned: ReturnedNote, from: string): void {
      const state = openCopy(returned, from);
      if (search.phase() === "recovering" && state.status === "holding")
        peers.recordCopy(from, state);
      step();
    },

    handleHeyThere(name: string, ageMs: number): void {
      if (search.hasFoundNothing() || clock.monotonicMs() - ageMs < invalidatedAtMs) return;
      nara.after(keysKnownMs, () => {
        peers.invalidate(name);
        step();
      });
    },

    connectionChanged(): void {
      cancelReady?.();
      link = nara.mesh.unreachableReason() === undefined ? "new" : "lost";
      if (link === "new") {
        cancelReady = nara.after(knownAfterMs, () => {
          link = "ready";
          search.start();
          step();
        });
      }
      if (!search.hasFoundNothing()) for (const { name } of peers.all()) peers.invalidate(name);
      invalidatedAtMs = clock.monotonicMs();
      deps.onChange();
    },

    addressGained: () => search.restartAfter(knownAfterMs),

    stop(): void {
      link = "lost";
      const [note] = versions;
      if (note === undefined) return;
      for (const to of planAtStop(situation(), clock.monotonicMs()))
        requests.storeWithoutWaiting(to, note);
    },
  };
}

/** What the requests need to know about the copies of the note. */
interface NoteCopies {
  hasOtherWriters(): boolean;
  open(returned: ReturnedNote, from: string): PeerState;
}

/** Creates the requests to a neighbour, which resolve with that neighbour's new state. */
function createNoteRequests({ nara, confidantClient }: OwnNoteDeps, copies: NoteCopies) {
  const { me, clock } = nara;
  const recipients = new BoundedMap<string, true>(maxRecipients);
  const sealed = (note: Note) => nara.seal(notePlaintext(note, me.id));

  const fetchCopy = async (to: Candidate): Promise<PeerState> => {
    // Skip the request if the neighbour cannot have a copy and runs the Go reference
    // implementation, which would log a warning.
    const mayHaveCopy = copies.hasOtherWriters() || recipients.has(to.name);
    if (!mayHaveCopy && nara.lives.mayBeGoNara(to.name))
      return { status: "empty", atMs: clock.monotonicMs() };
    const response = await confidantClient.requestFrom(to);
    if (response.ok) return copies.open(response.value, to.name);
    return response.isDeclined ? { status: "empty", atMs: clock.monotonicMs() } : paused("silent");
  };

  const store = async (to: Candidate, note: Note): Promise<PeerState> => {
    const stored = await confidantClient.storeWith(to, sealed(note));
    // Without a response, the neighbour may still have stored the note.
    if (stored.ok || !stored.isDeclined) recipients.set(to.name, true);
    if (stored.ok) return { status: "holding", version: note.savedAtMs, atMs: clock.monotonicMs() };
    nara.log.info(`failed to store the note with ${to.name}: ${stored.error}`);
    return paused(stored.isDeclined ? "rejected" : "silent");
  };

  const paused = (cause: keyof typeof retryDelayMs): PeerState => ({
    status: "paused",
    untilMs: clock.monotonicMs() + retryDelayMs[cause],
  });

  return {
    fetchCopy,
    store,
    storeWithoutWaiting: (to: Candidate, note: Note): void =>
      void confidantClient.storeWith(to, sealed(note)),
  };
}
