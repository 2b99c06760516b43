/**
 * The one store for text that the user has typed, but not yet sent or saved. It is in local storage,
 * which is written synchronously, so a killed app loses nothing. Secrets, such as a pasted backup or a
 * broker's address with its password, must not be stored here.
 *
 * Invariants:
 * 1. A draft ends only when it is sent or discarded.
 * 2. A tab changes only the draft that it shows. Typing into a field without a draft starts a new one,
 *    so two tabs can have different drafts for one field.
 * 3. A field opens with this tab's draft, or else with the newest. Tabs that show the same draft follow
 *    each other's changes.
 * 4. Typing over a draft that a field has merely opened with starts a new one, because another tab may
 *    still be writing it.
 *
 * The name of a stored draft is `KIND-draft:OWNER:SUBJECT TIME`. The time is that of its first keystroke.
 * Session storage maps the part before the time to the name of the draft that this tab shows.
 */
import { createSignal, untrack } from "solid-js";
import type { PageStorage } from "./page-storage.ts";

export interface DraftField {
  readonly kind:
    | "letter"
    | "postcard"
    | "note"
    | "report"
    | "nickname"
    | "name"
    | "site"
    | "village";
  /** What distinguishes the fields of a kind, such as the key of a letter's recipient. */
  readonly subject?: string;
  /** Drafts from before this time belong to something that has ended, such as a friendship. */
  readonly sinceMs?: number;
}

export interface Draft {
  /** Reactive. Undefined if there is no draft. */
  text(): string | undefined;
  /** Replaces the text. Undefined discards the draft. */
  set(text: string | undefined): void;
  /** Empties the field, and leaves its draft for later. */
  setAside(): void;
  /** Ends the draft after `text` has been sent, unless the user has gone on typing. */
  settle(text: string | undefined): void;
}

export interface Drafts {
  /** Call it when the field is created. */
  open(field: DraftField): Draft;
  /** Returns all drafts of a field, oldest first. Reactive. */
  list(field: DraftField): readonly string[];
  /** Returns the drafts of a kind, whatever their subject. Reactive. */
  listAll(kind: DraftField["kind"]): readonly string[];
  /** Discards the drafts of all tabs for a field. */
  discard(field: DraftField): void;
  /** Discards all drafts of the nara with this public key. */
  discardAllOf(owner: string): void;
  /** Returns whether the browser has refused to store a draft, which then ends with this page. */
  isVolatile(): boolean;
  /** Call it when another tab may have changed the storage. */
  refresh(): void;
}

export interface DraftsDeps {
  readonly storage: PageStorage;
  readonly session: PageStorage;
  /** Returns the public key of the user's nara. Reactive. */
  owner(): string;
  nowMs(): number;
}

export function createDrafts({ storage, session, owner, nowMs }: DraftsDeps): Drafts {
  const [track, refresh] = createSignal(undefined, { equals: false });
  const volatile = new Map<string, string>();
  const shown = new Map<string, string | undefined>();

  const keyOf = ({ kind, subject = "" }: DraftField): string =>
    `${kind}-draft:${owner()}:${subject}`;
  const read = (name: string | undefined): string | undefined => {
    track();
    return name === undefined ? undefined : (volatile.get(name) ?? storage.read(name));
  };
  const write = (name: string, text: string | undefined): void => {
    if (storage.write(name, text) || text === undefined) volatile.delete(name);
    else volatile.set(name, text);
    refresh();
  };
  const allNames = (): string[] => {
    track();
    return [...new Set([...storage.names(), ...volatile.keys()])].sort();
  };
  const namesOf = (field: DraftField): string[] =>
    allNames().filter((name) => name.split(" ")[0] === keyOf(field));

  const shownName = (field: DraftField): string | undefined =>
    shown.get(keyOf(field)) ?? session.read(keyOf(field));
  const show = (field: DraftField, name: string | undefined): void => {
    shown.set(keyOf(field), name);
    session.write(keyOf(field), name);
    refresh();
  };

  const open = (field: DraftField): Draft => {
    const { sinceMs = 0 } = field;
    const text = () => read(shownName(field));
    const add = (typed: string): void => {
      const afterOthersMs = (timeOf(namesOf(field).at(-1)) ?? 0) + 1;
      const name = `${keyOf(field)} ${Math.ceil(Math.max(nowMs(), sinceMs, afterOthersMs))}`;
      write(name, typed);
      show(field, name);
    };
    const set = (typed: string | undefined): void => {
      const [name, before] = [shownName(field), text()];
      const isTypedOver = isAdopted && before && typed && !continues(typed, before);
      isAdopted = false;
      if (name !== undefined && before !== undefined && !isTypedOver) write(name, typed);
      else if (typed !== undefined) add(typed);
    };

    for (const name of namesOf(field))
      if ((timeOf(name) ?? sinceMs) < sinceMs) write(name, undefined);
    let isAdopted = text() === undefined;
    if (isAdopted) show(field, namesOf(field).at(-1));
    return {
      text,
      set,
      setAside: () => show(field, undefined),
      settle(sent) {
        if (text() === sent) set(undefined);
      },
    };
  };

  return {
    open: (field) => untrack(() => open(field)),
    list: (field) => namesOf(field).flatMap((name) => read(name) ?? []),
    listAll: (kind) =>
      allNames().flatMap((name) => (name.startsWith(keyOf({ kind })) && read(name)) || []),
    discard(field) {
      for (const name of namesOf(field)) write(name, undefined);
    },
    discardAllOf(key) {
      for (const name of allNames()) if (name.includes(`-draft:${key}:`)) write(name, undefined);
    },
    isVolatile() {
      track();
      return volatile.size > 0;
    },
    refresh: () => refresh(),
  };
}

/** Returns undefined for a letter that an earlier release has stored. */
function timeOf(name: string | undefined): number | undefined {
  const time = name?.split(" ")[1];
  return time === undefined ? undefined : Number(time);
}

/** Returns whether an edit has kept at least half of a text, at its start and at its end. */
function continues(typed: string, before: string): boolean {
  const indexes = Array.from(before, (_, index) => index);
  const start = indexes.find((index) => typed[index] !== before[index]) ?? before.length;
  const end = indexes.find((index) => typed.at(-1 - index) !== before.at(-1 - index)) ?? 0;
  return 2 * (start + end) >= before.length;
}
