/**
 * What a page can ask of its nara. Services bring their own commands (nara/services/service-list.ts).
 * Those of the host are declared in {@link commands}: the schema of the input and the type of the
 * result. command-handlers.ts carries commands out. Instead of a result a page may get a refusal,
 * which is a sentence for the person who looks at the page.
 */
import * as v from "valibot";
import { maxDumpBytes } from "../nara/base/limits.ts";
import { utf8Length } from "../nara/codec/utf8.ts";
import { shortText as text } from "../nara/runtime/service-api.ts";
import type { ServiceCommands } from "../nara/services/service-list.ts";
import type { Note } from "../nara/services/stash/note.ts";
import { maxNoteBytes } from "../nara/services/stash/note-size.ts";
import type { RestoreReport } from "../nara/sync/dump.ts";
import type {
  AcquaintanceView,
  BeliefView,
  CheckpointView,
  CloutView,
  DistanceView,
  EventView,
  LifeView,
  MemoryPage,
  NaraLooks,
} from "../nara/view/view.ts";
import { wholeNumber } from "./base/whole-number.ts";
import type { LastVisit } from "./hosted-nara/visits.ts";
import { settingChange } from "./storage/settings.ts";
import type { NamedSoul } from "./storage/soul-store.ts";

const nothing = v.object({});
const nameOfNara = v.object({ name: text });
/** `name` "" stands for the name that the soul itself generates. `userData` is from `exportUserData`. */
const backup = v.object({ soul: text, name: text, userData: v.optional(v.string()) });
const textList = (maxLength: number): v.GenericSchema<readonly string[]> =>
  v.pipe(v.array(text), v.maxLength(maxLength));

/** Events as in `ExportedEvents`. */
export const memoryDump = v.pipe(
  v.blob("choose a file with memories"),
  v.check(
    ({ size }) => size <= maxDumpBytes,
    `a file with memories can have at most ${maxDumpBytes >> 20} MB`,
  ),
);

export const commands = {
  /** Says how the nara would look under another name, and changes nothing. */
  "preview-rename": takes(nameOfNara).returns<InspectedSoul>(),
  /** Starts over under another name, with another key. */
  rename: takes(nameOfNara).returns<void>(),
  "export-soul": takes(nothing).returns<NamedSoul>(),
  /** Stores the nara after the browser has deleted it. The state of the host says whether that worked. */
  "store-again": takes(nothing).returns<void>(),
  /** Says what importing a soul would do, and changes nothing. */
  "inspect-soul": takes(backup).returns<InspectedSoul>(),
  /** Replaces the stored soul, and merges the user data of its backup. */
  "import-soul": takes(backup).returns<void>(),
  /** Replaces the stored soul too, but an empty newborn is discarded and cannot be brought back. */
  "sign-in": takes(v.object({ soul: text, name: text })).returns<void>(),
  /** Mints a new soul in place of the one that is stored. */
  "start-anew": takes(nothing).returns<void>(),
  /** The naras that were replaced in the last day, the newest one first. */
  "replaced-naras": takes(nothing).returns<readonly ReplacedNara[]>(),
  /**
   * Brings back one of them, or the newest one if there is no id. It replaces the present nara, which is
   * kept for a day, too.
   */
  "bring-back-replaced": takes(v.object({ id: v.optional(text) })).returns<void>(),
  /** Runs the nara here again that another device has taken over. */
  "use-here": takes(nothing).returns<void>(),
  /** Removes the recovery cookie and all stored data from this device. */
  "sign-out": takes(nothing).returns<void>(),
  /** Erases the nara at its server, and then signs out. */
  erase: takes(nothing).returns<void>(),
  /** Brings the nara to the village of a website, or back to its plaza if that is "". */
  "go-to-village": takes(v.object({ village: text })).returns<void>(),
  /** Encrypts the soul for another device that knows the link code. */
  "wrap-soul": takes(v.object({ key: text })).returns<string>(),
  /** Decrypts a soul with a link code or a recovery key, and changes nothing. */
  "unwrap-soul": takes(v.object({ key: text, wrappedSoul: text })).returns<
    InspectedSoul & NamedSoul
  >(),
  /** Takes effect immediately. */
  "change-setting": takes(settingChange).returns<void>(),
  /** Puts a postcard into the outbox, or sends a failed one again. */
  "send-postcard": takes(v.object({ message: text })).returns<void>(),
  /** Deletes a postcard from the outbox. */
  "discard-postcard": takes(v.object({ message: text })).returns<void>(),
  /** Saves a note on the device and with confidants. It replaces the one before, and the earlier one. */
  "write-note": takes(
    v.object({
      text: v.pipe(
        v.string(),
        v.check(
          (note) => utf8Length(note) <= maxNoteBytes,
          `a note can have at most ${maxNoteBytes} bytes`,
        ),
      ),
    }),
  ).returns<void>(),
  /** The note, and an earlier one. */
  "read-note": takes(nothing).returns<Notes>(),
  /** Proposes a checkpoint about the nara. The view shows the vote and its result. */
  "propose-checkpoint": takes(nothing).returns<void>(),
  /** The checkpoints about a nara, the latest first. */
  checkpoints: takes(nameOfNara).returns<readonly CheckpointView[]>(),
  /** Remembered events, page by page. */
  recall: takes(
    v.object({
      kinds: textList(32),
      name: text,
      words: text,
      jokeKeys: v.optional(textList(256)),
      cursor: text,
      limit: wholeNumber(1),
    }),
  ).returns<MemoryPage>(),
  /** One remembered event; null if the nara does not remember it. */
  event: takes(v.object({ id: text })).returns<EventView | null>(),
  /** The opinions about a nara, now (`agoMs` 0) or earlier, and the events behind them. */
  beliefs: takes(v.object({ name: text, agoMs: wholeNumber(0) })).returns<readonly BeliefView[]>(),
  /** What this nara and another one have done together. */
  acquaintance: takes(nameOfNara).returns<AcquaintanceView>(),
  /** How a nara lives, this one or another one. */
  life: takes(nameOfNara).returns<LifeView>(),
  /** How far away the online neighbours are, the nearest first. */
  distances: takes(nothing).returns<readonly DistanceView[]>(),
  /** How popular all naras are, in the view of this one and of its neighbours. */
  clout: takes(nothing).returns<CloutView>(),
  /** What the nara knew at the end of the last visit; null if there was none. */
  "last-visit": takes(nothing).returns<LastVisit | null>(),
  /** All remembered events, for a file. */
  "export-events": takes(nothing).returns<ExportedEvents>(),
  /** Remembers the events of such a file, or of one that the reference's backup tool wrote. */
  "import-events": takes(v.object({ dump: memoryDump })).returns<RestoreReport>(),
};

export interface InspectedSoul extends Pick<NaraLooks, "name" | "id" | "aura" | "personality"> {
  readonly bondValid: boolean;
  /** It is the soul of the present nara. */
  readonly same: boolean;
}

export interface ReplacedNara extends InspectedSoul {
  /** "" for none. */
  readonly nickname: string;
  readonly friendCount: number;
  readonly replacedAtMs: number;
  /** It does not expire. */
  readonly isPinned?: boolean;
}

export interface Notes {
  /** Null if there is none. */
  readonly note: Note | null;
  /** An older version that the person has not replaced. */
  readonly earlier: Note | null;
}

export interface ExportedEvents {
  /** One event a line, as JSON. */
  readonly dump: Blob;
  readonly events: number;
}

export type HostCommandName = keyof typeof commands;
export type CommandName = keyof CommandInputs;

/** The input of each command. That of a service is the list of its arguments. */
export type CommandInputs = {
  readonly [Name in HostCommandName]: v.InferOutput<(typeof commands)[Name]["schema"]>;
} & { readonly [Name in keyof ServiceCommands]: Parameters<ServiceCommands[Name]> };

/** The result of each command. */
export type CommandResults = {
  readonly [Name in HostCommandName]: (typeof commands)[Name] extends Command<unknown, infer Result>
    ? Result
    : never;
} & {
  readonly [Name in keyof ServiceCommands]: Extract<
    Awaited<ReturnType<ServiceCommands[Name]>>,
    { ok: true }
  >["value"];
};

interface Command<Input, Result> {
  readonly schema: v.GenericSchema<unknown, Input>;
  /** Never set: it only carries the type of the result. */
  readonly result?: Result;
}

function takes<Input>(schema: v.GenericSchema<unknown, Input>) {
  return { returns: <Result>(): Command<Input, Result> => ({ schema }) };
}
