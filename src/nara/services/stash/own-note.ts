/**
 * The note of this nara, which is only kept by other naras, its confidants. This file stores it
 * with them, finds new ones when they leave, and recovers the note after a restart.
 *
 * The copy that was written last counts, by the time that is encrypted in it. So neither an old
 * confidant nor a repeated message can replace it by an older one.
 */

import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { utf8Length } from "../../codec/utf8.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";
import type { ConfidantClient, ConfidantOutcome, ReturnedNote } from "./confidant-client.ts";
import {
  byReliability,
  type Candidate,
  isMuchMoreReliable,
  rankByReliability,
  reliability,
  wantedConfidants,
} from "./confidants.ts";
import { type Note, notePlaintext, readNote } from "./note.ts";
import { returnMs } from "./note-returns.ts";
import { maxNoteBytes } from "./note-size.ts";

export interface OwnNoteParts {
  readonly nara: Pick<
    ServiceContext,
    "me" | "mesh" | "clock" | "random" | "log" | "after" | "open" | "seal"
  >;
  /** False if nobody can have a note from an earlier run. */
  readonly mayHaveNote: boolean;
  readonly confidantClient: ConfidantClient;
  /** Neighbours that are online and can be called. */
  candidates(): readonly Candidate[];
  /** Whether this nara has said chau, and is not back. */
  hasSaidChau(name: string): boolean;
  /** A copy was received. @param count readable copies so far; 0 if this one is unreadable */
  onRecovered(count: number): void;
  onChange(): void;
}

export interface Confidant extends Addressee {
  /** Time by the clock of this nara; 0 until it has confirmed the note after a lost connection. */
  readonly keptAtMs: number;
}

export type SearchState = "searching" | "found" | "nothing";

export interface OwnNote {
  note(): Note | undefined;
  /** An older note that was recovered after a new one was written. */
  earlier(): Note | undefined;
  /**
   * Writes a new note. Resolves when the first confidant keeps it. A refusal is the reason why
   * there is none yet. The search for confidants continues in both cases.
   */
  write(text: string): Promise<Outcome<void>>;
  /** The naras that keep the current version of the note. */
  confidants(): readonly Confidant[];
  /** Whether three naras keep the note. A refusal is the reason why not. */
  checkConfidants(): Outcome<void>;
  search(): SearchState;
  /** Whether this nara still looks for its note, or for the other confidants of a note that has just come back. */
  lacksCopies(): boolean;
  /**
   * Requests the note from some neighbours that were not asked yet. Refused if nobody has sent a
   * note so far.
   */
  askConfidants(): Promise<Outcome<void>>;
  /** Returns false if a silent nara is more reliable than all that have answered. Then the search goes on, and all can be asked again. */
  tryEndSearch(): boolean;
  /** Receives a copy of the note, also one that was not requested. */
  receiveCopy(given: ReturnedNote, from: Addressee): void;
  /**
   * A confidant has sent a hey_there, so it may have restarted and lost the note.
   *
   * @param sentAtMs by its clock
   */
  mayHaveLost(name: string, sentAtMs: number): void;
  /** Confidants may crash unnoticed while the mesh is lost. So they get the note again when it is back. */
  meshChanged(): void;
  /** Stores the note with other naras, until three of them keep it. */
  distribute(): Promise<void>;
  /** The naras with which the note should be stored before this one stops. */
  missingHoldersAtShutdown(): readonly Addressee[];
}

interface Holder extends Confidant {
  /** `savedAtMs` of its copy; -1 if it may have lost the copy. */
  readonly version: number;
  /** Its last known restart at the time of the request, in Unix seconds. Undefined until it is a candidate. */
  readonly restartedAtS?: number;
}

/** A nara that has refused the note, or has not answered. */
interface Unwilling {
  readonly restartedAtS: number;
  /** It is asked again at this monotonic time, or after its next restart. */
  readonly untilMs: number;
  /** `freshStarts` at the time of a request that got no answer; infinite after a refusal. */
  readonly silentInStart: number;
}

/** Number of neighbours with which the note may be stored in one round. */
const maxTries = 12;
/** Number of neighbours that are asked for the note in one round. */
const askedAtOnce = 4;
/** A nara without room is tried again later than one that did not answer. */
const retryAfterRefusalMs = 600_000;
const retryAfterSilenceMs = 60_000;
/** The note is stored again in this period, in case a confidant has lost it. */
const renewMs = 3_600_000;
/** Others can answer only when they know the address. A new one is announced 6 s after the mesh is back (announcer.ts). */
const addressKnownMs = 8000;
/** How long `write` waits for the first confidant. */
const firstConfidantTimeoutMs = 12_000;

export function createOwnNote(parts: OwnNoteParts): OwnNote {
  const { nara, confidantClient, onChange } = parts;
  const { me, clock } = nara;
  // All maps and sets of naras use their names, because anybody can claim an id.
  const holders = new Map<string, Holder>();
  const unwilling = new Map<string, Unwilling>();
  /** Requests to store the note that wait for their answer. */
  const storing = new Map<string, Promise<void>>();
  const asked = new Set<string>();
  /** Those that have answered a request for the note. */
  const answered = new Set<string>();
  /** `savedAtMs` of the versions that the person has replaced in this run. */
  const replacedVersions = new Set<number>();
  let note: Note | undefined;
  let earlier: Note | undefined;
  let wasWrittenHere = false;
  let copies = 0;
  /** Number of saves and reconnections. Each ends the pauses of silent naras, because the connection may have been at fault. */
  let freshStarts = 0;
  let waitsForMesh = false;
  let cancelResume: Cancel | undefined;
  /** Until this monotonic time, the confidants of the last run may still send their copies. */
  let recoversUntilMs = 0;
  let search: SearchState = "searching";
  let confidantSearch: Promise<void> | undefined;
  let onKept: () => void = () => {};

  const nowMs = (): number => msOf(clock.nowNs());
  const upToDateHolders = (): readonly Holder[] =>
    [...holders.values()].filter(({ version }) => version === note?.savedAtMs);
  const isHolder = ({ name }: Candidate): boolean => holders.has(name);
  const isRecovering = (): boolean => !wasWrittenHere && clock.monotonicMs() < recoversUntilMs;
  const mayStillAppear = (name: string): boolean => isRecovering() && !parts.hasSaidChau(name);
  const mayHaveUnseenCopy = (candidate: Candidate): boolean =>
    !isHolder(candidate) && !answered.has(candidate.name);
  const retryAtMs = ({ name }: Candidate): number => unwilling.get(name)?.untilMs ?? 0;
  const mayAsk = (candidate: Candidate): boolean =>
    retryAtMs(candidate) <= clock.monotonicMs() ||
    (unwilling.get(candidate.name)?.silentInStart ?? 0) < freshStarts;
  const rankedCandidates = (): readonly Candidate[] =>
    rankByReliability(parts.candidates(), nara.random);

  const bestReliabilityOf = (names: ReadonlySet<string>): number =>
    Math.max(
      ...parts
        .candidates()
        .filter(({ name }) => names.has(name))
        .map(({ acquaintance }) => reliability(acquaintance)),
    );

  const addHolder = ({ name, id, life }: Candidate, version: number): void => {
    const restartedAtS = life.lastRestartS;
    holders.set(name, { name, id, version, keptAtMs: nowMs(), restartedAtS });
    unwilling.delete(name);
    // Anybody who has seen the encrypted note can send it back. Only the most reliable naras count.
    const ranked = parts.candidates().filter(isHolder).toSorted(byReliability);
    for (const extra of ranked.slice(wantedConfidants)) holders.delete(extra.name);
    onChange();
  };

  /** A copy can arrive before the howdy of its sender. That nara has until the end of the recovery to become a candidate. */
  const addOldHolder = ({ name, id }: Addressee, version: number): void => {
    const candidate = parts.candidates().find((other) => other.name === name);
    if (candidate !== undefined) addHolder(candidate, version);
    else if (mayStillAppear(name) && holders.size < wantedConfidants)
      holders.set(name, { name, id, version, keptAtMs: nowMs() });
  };

  const markUnwilling = (
    { name, life }: Candidate,
    { refusal, isDeclined }: ConfidantOutcome<never> & { ok: false },
    start: number,
  ): void => {
    nara.log.info(`${name} does not keep the note: ${refusal}`);
    unwilling.set(name, {
      untilMs: clock.monotonicMs() + (isDeclined ? retryAfterRefusalMs : retryAfterSilenceMs),
      silentInStart: isDeclined ? Number.POSITIVE_INFINITY : start,
      restartedAtS: life.lastRestartS,
    });
    if (holders.delete(name)) onChange();
  };

  const requestCopy = async (candidate: Candidate): Promise<ConfidantOutcome<ReturnedNote>> => {
    const given = await confidantClient.requestFrom(candidate);
    if (given.ok) receiveCopy(given.value, candidate);
    if (given.ok || given.isDeclined) answered.add(candidate.name);
    return given;
  };

  const storeLatestWith = async (candidate: Candidate): Promise<void> => {
    const start = freshStarts;
    // A recovered note may be old, and another device may have saved a newer one. That must not be overwritten,
    // and neither must an old note that the person has not seen yet.
    const isJustWritten =
      wasWrittenHere && nowMs() - (note?.savedAtMs ?? 0) < firstConfidantTimeoutMs;
    if (!isJustWritten || (parts.mayHaveNote && mayHaveUnseenCopy(candidate))) {
      const given = await requestCopy(candidate);
      if (!given.ok && !given.isDeclined) return markUnwilling(candidate, given, start);
    }
    if (note === undefined) return;
    const { savedAtMs } = note;
    const stored = await confidantClient.storeWith(
      candidate,
      nara.seal(notePlaintext(note, me.id)),
    );
    if (!stored.ok) return markUnwilling(candidate, stored, start);
    addHolder(candidate, savedAtMs);
    if (note.savedAtMs === savedAtMs) onKept();
    else await storeLatestWith(candidate);
  };

  /** Sends one request at a time to each nara. */
  const storeWith = (candidate: Candidate): Promise<void> => {
    const { name } = candidate;
    const request =
      storing.get(name) ?? storeLatestWith(candidate).finally(() => storing.delete(name));
    storing.set(name, request);
    return request;
  };

  /** Forgets the failures of naras that have left or restarted. */
  const forgetUnwilling = (online: ReadonlyMap<string, Candidate>): void => {
    for (const [name, { restartedAtS }] of unwilling) {
      if (online.get(name)?.life.lastRestartS !== restartedAtS) unwilling.delete(name);
    }
  };

  /** Removes confidants that have left, and marks those that have restarted and lost the note. */
  const forgetLost = (online: ReadonlyMap<string, Candidate>): void => {
    for (const [name, holder] of holders) {
      const candidate = online.get(name);
      const { restartedAtS, version } = holder;
      if (candidate === undefined) {
        if (restartedAtS === undefined && mayStillAppear(name)) continue;
        holders.delete(name);
      } else if (restartedAtS === undefined) addHolder(candidate, version);
      else if (candidate.life.lastRestartS > restartedAtS)
        holders.set(name, { ...holder, version: -1 });
      else continue;
      onChange();
    }
  };

  /** One nara for each free place, and the best one if it is much more reliable than all confidants. */
  const nextToStoreWith = (): readonly Candidate[] => {
    const ranked = rankedCandidates();
    // Those that have failed before come last, so that silent naras cannot take all turns.
    const willing = ranked
      .filter((candidate) => !isHolder(candidate) && mayAsk(candidate))
      .toSorted((one, other) => retryAtMs(one) - retryAtMs(other));
    const [best] = willing.toSorted(byReliability);
    const isMuchBetter = (candidate: Candidate): boolean =>
      candidate === best &&
      ranked.filter(isHolder).every((holder) => isMuchMoreReliable(candidate, holder));
    return willing.filter(
      (candidate, at) => at < wantedConfidants - holders.size || isMuchBetter(candidate),
    );
  };

  const findConfidants = async (): Promise<void> => {
    let tries = 0;
    while (tries < maxTries) {
      const next = nextToStoreWith();
      if (next.length === 0) return;
      tries += next.length;
      await Promise.all(next.map(storeWith));
    }
  };

  /** Silent naras can delay `findConfidants` for minutes, so the present confidants do not wait for it. */
  const distribute = async (): Promise<void> => {
    if (note === undefined) return;
    const candidates = parts.candidates();
    const online = new Map(candidates.map((candidate) => [candidate.name, candidate]));
    forgetUnwilling(online);
    forgetLost(online);
    if (waitsForMesh) return;
    const { savedAtMs } = note;
    const outdated = candidates.filter(({ name }) => {
      const holder = holders.get(name);
      if (holder === undefined) return false;
      return holder.version !== savedAtMs || nowMs() - holder.keptAtMs > renewMs;
    });
    await Promise.all(outdated.map(storeWith));
    // Go naras never delete a note, so each unneeded confidant loses a place forever.
    if (isRecovering() && holders.size > 0 && candidates.some(mayHaveUnseenCopy)) return;
    confidantSearch ??= findConfidants().finally(() => {
      confidantSearch = undefined;
    });
    await confidantSearch;
  };

  const checkConfidants = (): Outcome<void> => {
    if (note === undefined) return refuse("no stash data to distribute");
    const count = upToDateHolders().length;
    if (count === 0) return refuse("no confidants configured");
    if (count >= wantedConfidants) return accept(undefined);
    return refuse(`minimum ${wantedConfidants} confidants required, only have ${count}`);
  };

  const adoptCopy = (copy: Note): void => {
    if (wasWrittenHere && note !== undefined && note.text !== copy.text) earlier = note;
    if (note === undefined) recoversUntilMs = clock.monotonicMs() + returnMs;
    note = copy;
    wasWrittenHere = false;
    copies = 0;
    search = "found";
  };

  const receiveCopy = (given: ReturnedNote, from: Addressee): void => {
    const opened = nara.open(given);
    if (!opened.ok) {
      nara.log.error(`the note that ${from.name} sent back cannot be decrypted: ${opened.refusal}`);
      if (copies === 0) parts.onRecovered(0);
      return;
    }
    const read = readNote(opened.value, me.id, given.storedAtS);
    if (!read.ok) {
      nara.log.info(`${from.name} sent an invalid note: ${read.refusal}`);
      return;
    }
    const copy = read.value;
    if (note === undefined || copy.savedAtMs > note.savedAtMs) adoptCopy(copy);
    else if (copy.savedAtMs < note.savedAtMs) {
      const isNews =
        wasWrittenHere && copy.text !== note.text && !replacedVersions.has(copy.savedAtMs);
      if (isNews && copy.savedAtMs > (earlier?.savedAtMs ?? -1)) earlier = copy;
      onChange();
      return;
    }
    // After the recovery, this nara chooses its confidants itself. Otherwise anybody with a copy could take a free place.
    if (isRecovering()) addOldHolder(from, copy.savedAtMs);
    copies += 1;
    parts.onRecovered(copies);
    onChange();
  };

  return {
    note: () => note,
    earlier: () => earlier,
    search: () => search,
    lacksCopies: () => search === "searching" || (isRecovering() && !checkConfidants().ok),
    confidants: () =>
      upToDateHolders()
        .map(({ name, id, keptAtMs }) => ({ name, id, keptAtMs }))
        .sort((one, other) => (one.name < other.name ? -1 : 1)),
    checkConfidants,
    receiveCopy,
    distribute,

    async write(text) {
      if (utf8Length(text) > maxNoteBytes) {
        return refuse(`a note may have at most ${maxNoteBytes} bytes`);
      }
      if (earlier !== undefined && text.includes(earlier.text)) {
        replacedVersions.add(earlier.savedAtMs);
        earlier = undefined;
      }
      if (note !== undefined) replacedVersions.add(note.savedAtMs);
      freshStarts += 1;
      note = { text, savedAtMs: Math.max(nowMs(), (note?.savedAtMs ?? 0) + 1) };
      wasWrittenHere = true;
      onChange();
      const found = parts.candidates().length;
      if (holders.size === 0 && found < wantedConfidants) {
        nara.after(0, () => void distribute());
        const why = `need at least ${wantedConfidants} online peers, only found ${found}`;
        return refuse(`failed to auto-select confidants: ${why}`);
      }
      const isKept = await new Promise<boolean>((resolve) => {
        onKept = () => resolve(true);
        nara.after(firstConfidantTimeoutMs, () => resolve(false));
        if (!waitsForMesh) void distribute().then(() => resolve(upToDateHolders().length > 0));
      });
      if (isKept) return accept(undefined);
      return refuse(
        `only found ${upToDateHolders().length} willing confidants, need ${wantedConfidants}`,
      );
    },

    async askConfidants() {
      const next = rankedCandidates().filter(({ name }) => !asked.has(name) && !holders.has(name));
      await Promise.all(
        next.slice(0, askedAtOnce).map((candidate) => {
          asked.add(candidate.name);
          return requestCopy(candidate);
        }),
      );
      if (note !== undefined) return accept(undefined);
      return refuse(asked.size === 0 ? "no confidants configured" : "no confidant had our stash");
    },

    tryEndSearch() {
      if (search !== "searching") return true;
      if (bestReliabilityOf(asked) > bestReliabilityOf(answered)) {
        asked.clear();
        return false;
      }
      search = "nothing";
      onChange();
      return true;
    },

    mayHaveLost(name, sentAtMs) {
      const holder = holders.get(name);
      if (holder === undefined || sentAtMs < holder.keptAtMs) return;
      holders.set(name, { ...holder, version: -1 });
      onChange();
    },

    meshChanged() {
      cancelResume?.();
      if (nara.mesh.trouble() === "") {
        cancelResume = nara.after(addressKnownMs, () => {
          waitsForMesh = false;
          freshStarts += 1;
          void distribute();
        });
        return;
      }
      waitsForMesh = true;
      for (const [name, holder] of holders) holders.set(name, { ...holder, keptAtMs: 0 });
      onChange();
    },

    missingHoldersAtShutdown() {
      if (note === undefined) return [];
      const keeping = new Set(upToDateHolders().map(({ name }) => name));
      const others = rankedCandidates().filter(
        (candidate) => !keeping.has(candidate.name) && mayAsk(candidate),
      );
      // There is no time to ask who has a newer copy than the recovered one. If the note would be lost
      // otherwise, one nara gets it anyway.
      const mayOverwrite = (candidate: Candidate, at: number): boolean =>
        wasWrittenHere || !mayHaveUnseenCopy(candidate) || (keeping.size === 0 && at === 0);
      // Confidants may have crashed while the connection was lost. So one of them gets the note again.
      const unconfirmed = upToDateHolders().filter(({ keptAtMs }) => keptAtMs === 0);
      return [
        ...unconfirmed.slice(0, 1),
        ...others.filter(mayOverwrite).slice(0, Math.max(0, wantedConfidants - keeping.size)),
      ];
    },
  };
}
