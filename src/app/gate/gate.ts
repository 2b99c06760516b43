/**
 * The gate applies standing.ts to everything that leaves a nara for a page, an embed or a program:
 * views, their deltas, the trace, events and the results of commands.
 *
 * It knows no view. A field's name says what the field holds (fields.ts), and the record around it
 * says who wrote it: by a key, by a name, or else through the record that contains it. Only a
 * postcard and a reason can be folded. Any other free text of a stranger is removed. For pages and
 * embeds, it also applies visit-times.ts.
 *
 * Invariants:
 * 1. Every field that holds a string has a rule, or the call of `admit` does not compile.
 * 2. An item of a list that is about a nara without a place is omitted. Any other mention of that
 *    nara is masked, unless it is a deleted friend.
 * 3. Text whose author is not proven counts as a stranger's, whichever name it carries.
 * 4. Admitting is idempotent, and returns the same object where it changes nothing.
 */

import {
  isGeneratedName,
  isValidPeerName,
  isVillageResidentName,
} from "../../nara/identity/names.ts";
import { type Admissible, containerRules, type Data, type Field, textRules } from "./fields.ts";
import {
  deletedFriend,
  maskedName,
  type NaraReference,
  type StrangerPolicy,
  standingOf,
  type Ties,
  type Visibility,
  visibilityOf,
} from "./standing.ts";
import { blurVisits, type Witness } from "./visit-times.ts";

export interface Gate {
  /** Returns what may be shown of the members of `data`, each of which counts as a field. */
  admit<Value extends object>(data: Value & Admissible<Value>): Value;
  /** Like `admit`, for one item of a list. Returns undefined if the item is omitted. */
  admitItem<Value extends object>(item: Value & Admissible<Value>): Value | undefined;
  /** Returns a faster `admitItem` for many items in a row. It notices no later change. */
  openBatch(): Gate["admitItem"];
  /**
   * Like `admit`, for one part of a view or the result of one command.
   *
   * @typeParam Members all parts or results by name, for the compiler to check
   */
  admitMember<Members>(name: string & Admissible<NestedIn<Members>>, value: unknown): unknown;
}

/** A mere string, such as an export, has no field name that would say what it is. */
type NestedIn<Members> = { [Name in keyof Members]: Exclude<Members[Name], string> };

export interface GateDeps {
  policy(): StrangerPolicy;
  tiesOf(nara: NaraReference): Ties;
  /** Without it, all times stay exact. A program reads the signed events, which have them anyway. */
  readonly visits?: { isPerson(name: string): boolean; wasThereAt(atMs: number): boolean };
}

export function createGate({ policy, tiesOf, visits }: GateDeps): Gate {
  const open = (): ((data: object) => Admitted) => {
    const judge = createJudge(policy(), tiesOf, visits);
    const own = judge.of({ isOwn: true });
    return (data) => admitRecord(data as Data, judge, own);
  };
  const openBatch = (): Gate["admitItem"] => {
    const run = open();
    return <Value>(item: object) => unlessOmitted(run(item)) as Value | undefined;
  };
  return {
    admit: <Value>(data: object) => open()(data).value as Value,
    admitItem: (item) => openBatch()(item),
    openBatch,
    admitMember: (name, value) => open()({ [name]: value }).value[name],
  };
}

interface Admitted {
  readonly value: Data;
  /** Whether the record is about a nara without a place. */
  readonly isOmitted: boolean;
}

const unlessOmitted = ({ value, isOmitted }: Admitted) => (isOmitted ? undefined : value);

type Judge = ReturnType<typeof createJudge>;

/** Decides about naras during one call, in which the same names recur. */
function createJudge(
  policy: StrangerPolicy,
  tiesOf: GateDeps["tiesOf"],
  visits: GateDeps["visits"],
) {
  const byName = new Map<string, Visibility>();
  const of = (ties: Ties): Visibility => visibilityOf(standingOf(ties), policy);
  const named = (name: string): Visibility => {
    const visibility = byName.get(name) ?? of(tiesOf({ name }));
    byName.set(name, visibility);
    return visibility;
  };
  const witness: Witness | undefined = visits && {
    isStranger: (nara) =>
      !["own", "friend", "resident"].includes(standingOf(tiesOf(nara))) &&
      visits.isPerson(nara.name ?? ""),
    standingOf: (name) => standingOf(tiesOf({ name })),
    wasThereAt: visits.wasThereAt,
  };
  return { tiesOf, of, named, witness };
}

const hasFixedWords = (name: string): boolean =>
  isGeneratedName(name) || isVillageResidentName(name);

const mayName = (name: string, { place }: Visibility): boolean =>
  place === "if-generated" ? hasFixedWords(name) : place === "yes" && isValidPeerName(name);

const isDeletedFriend = (ties: Ties): boolean =>
  ties.isFriend === true && standingOf(ties) === "deleted";

/** @param enclosing applies unless the record says who wrote it */
function admitRecord(given: Data, judge: Judge, enclosing: Visibility): Admitted {
  const blurred = judge.witness && blurVisits(given, judge.witness);
  const record = blurred ? { ...given, ...blurred } : given;
  const key = keyIn(record);
  const author = authorOf(record, key, judge) ?? enclosing;
  let isOmitted = key !== undefined && author.place === "no";
  let changes: Data | undefined;
  const admitNested = (nested: Data): Admitted => admitRecord(nested, judge, author);

  const field: Field = {
    record,
    key,
    author,
    mayName: (name) => mayName(name, judge.named(name)),
    exists: (name) => hasFixedWords(name) || judge.tiesOf({ name }).isKnown === true,
    mayNameSubject: (name) => mayName(name, key === undefined ? judge.named(name) : author),
    mask: (nara) => (isDeletedFriend(judge.tiesOf(nara)) && nara.name) || maskedName,
    standingOf: (nara) => standingOf(judge.tiesOf(nara)),
    ignoringBlock: (nara) => judge.of({ ...judge.tiesOf(nara), isBlockedByUser: false }),
    masked: (nested) => admitNested(nested).value,
    unlessOmitted: (nested) => unlessOmitted(admitNested(nested)),
    omit() {
      isOmitted = true;
    },
    set(fields) {
      changes = { ...changes, ...fields };
    },
  };

  const admitItem = (name: string, item: unknown): unknown =>
    isRecord(item) ? (field.unlessOmitted(item) ?? omitted) : admitMember(name, item);

  const admitMember = (name: string, member: unknown): unknown => {
    if (typeof member === "string") return member && (textRules[name]?.(member, field) ?? member);
    if (typeof member !== "object" || member === null) return member;
    const rule = containerRules[name];
    if (rule !== undefined) return rule(member as never, field);
    if (Array.isArray(member)) {
      const items = member.map((item) => admitItem(name, item));
      const isSame = items.every((item, index) => item === member[index]);
      return isSame ? member : items.filter((item) => item !== omitted);
    }
    // A patch of a keyed list (view-parts.ts), in which null removes an item.
    if (member instanceof Map)
      return new Map(
        [...member].map(([id, item]) => [id, (item && field.unlessOmitted(item)) ?? null]),
      );
    if (!isRecord(member)) return member;
    const nested = admitNested(member);
    isOmitted ||= nested.isOmitted;
    return nested.value;
  };

  for (const name in record) {
    const admitted = admitMember(name, record[name]);
    if (admitted !== record[name]) field.set({ [name]: admitted });
  }
  return { value: changes === undefined ? record : { ...record, ...changes }, isOmitted };
}

const omitted = Symbol("omitted");

const isRecord = (value: unknown): value is Data =>
  Object.prototype.toString.call(value) === "[object Object]";

const textOf = (value: unknown): string | undefined =>
  typeof value === "string" && value !== "" ? value : undefined;

/** Returns the key of the nara that a record is about. It outranks the record's names. */
const keyIn = ({ key, publicKey, authorKey, mail }: Data): string | undefined =>
  textOf(key ?? publicKey ?? authorKey ?? (isRecord(mail) ? mail.friendKey : undefined));

/** Returns how the author of a record may be shown, or undefined if the record names none. */
function authorOf(record: Data, key: string | undefined, judge: Judge): Visibility | undefined {
  const { from, actor, observer } = record;
  const name = textOf(record.name ?? record.nara ?? observer ?? actor ?? record.author ?? from);
  if (key !== undefined) {
    const ties = judge.tiesOf({ name, key });
    // Cards and messages have a `key`, unlike neighbours and activities. A signer also has a `role`.
    const isCorrespondence = "key" in record && !("role" in record);
    return isCorrespondence && isDeletedFriend(ties) ? deletedFriend : judge.of(ties);
  }
  // A postcard, whose first signer may be a mere forwarder.
  if (isRecord(from) && "role" in from)
    return from.role === "author" ? authorOf(from, keyIn(from), judge) : judge.of({});
  // A voter whose name is unknown has only the id that somebody has given it.
  if (name === undefined) return "name" in record ? judge.of({}) : undefined;
  // Activities and ledger events say whether they are proven. Bare facts do not.
  const isProven = "isMine" in record ? !record.isHearsay : record.verification === "signed";
  return actor === undefined || isProven ? judge.named(name) : judge.of({});
}
