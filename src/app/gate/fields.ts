/**
 * What each field name means to the gate (gate.ts). A name has one meaning in all views, events and
 * results, so give a new field one of these names where it fits, and a new rule otherwise.
 */

import { cleanText } from "../../nara/codec/written-text.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { hasQuips } from "../../nara/events/quips.ts";
import { founderOf } from "../../nara/identity/appearance.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { maskedName, type NaraReference, type Standing, type Visibility } from "./standing.ts";

export type Data = Readonly<Record<string, unknown>>;

/** What a rule knows about its field, and can do to the record that has it. */
export interface Field {
  readonly record: Data;
  /** How the nara that wrote the record may be shown. */
  readonly author: Visibility;
  mayName(name: string): boolean;
  /** Returns whether a name is that of a known nara, or has only words from the fixed lists. */
  exists(name: string): boolean;
  /** Like `mayName`, for the nara that the record is about. */
  mayNameSubject(name: string): boolean;
  /** Returns what stands for a name that may not be shown: the mask, unless it is a deleted friend's. */
  mask(nara: NaraReference): string;
  standingOf(nara: NaraReference): Standing;
  /** The key of the nara that the record is about, if it has one. */
  readonly key: string | undefined;
  /** Returns how a nara could be shown if the user had not blocked it. */
  ignoringBlock(nara: NaraReference): Visibility;
  /** Admits a nested record, which stays even if its name is masked. */
  masked(nested: Data): Data;
  /** Admits a nested record, or returns undefined if it is about a nara without a place. */
  unlessOmitted(nested: Data): Data | undefined;
  /** Omits the nearest enclosing item of a list. */
  omit(): void;
  /** Changes other fields of the record. */
  set(fields: Data): void;
}

/** Returns what may be shown of a text, which is not empty. */
type TextRule = (text: string, field: Field) => string;

/** Text that only identifies or proves something, and is never shown as words. */
const token: TextRule = (text) => text;

/** The nara that a record is about. */
const subject: TextRule = (name, field) => {
  if (field.mayNameSubject(name)) return name;
  field.omit();
  return field.mask({ name, key: field.key });
};

/** A nara that a record only mentions. Masking keeps the length of a list, such as a route. */
const mention: TextRule = (name, field) => (field.mayName(name) ? name : field.mask({ name }));

/** Text for which the protocol has a form. Nobody would read a stranger's free text in its place. */
const formed =
  (toForm: (text: string) => string): TextRule =>
  (text, { author }) =>
    author.text === "shown" ? cleanText(text) : toForm(text);

const matching = (form: RegExp): TextRule => formed((text) => (form.test(text) ? text : ""));

const emoji = formed((text) =>
  text.replace(/(?!\p{VS}|\u200d|\p{Emoji_Modifier})\P{Extended_Pictographic}/gu, ""),
);
const naraId = matching(/^[1-9A-HJ-NP-Za-km-z]{42,44}$/);
const eventId: TextRule = (id) => (/^[\da-f]+$/.test(id) ? id : "");
const colour: TextRule = (text, { author }) =>
  author.place !== "no" && /^#[\da-f]{6}$/i.test(text) ? text : "";

/** Free text that no view can fold. */
const unfolded: TextRule = (text, { author }) => (author.text === "shown" ? text : "");

/** Text that is already behind a tap, or that the user has read. */
const opened: TextRule = (text, { author }) => (author.text === "removed" ? "" : text);

/** The naras in an event's JSON. Its facts omit some, such as the signer of a rejected event. */
const namesIn = (json: string): string[] =>
  [...json.matchAll(/"(?:emitter|actor|target|observer|subject|witness)": ?"([^"]+)"/g)]
    .map(([, name = ""]) => name)
    .filter(isValidPeerName);

/** Finds the visitor's name in a resident's welcome (locales/en/resident-lines.ts). */
const welcomed =
  /(?<=^(?:welcome, |welcome back, |hello, |dear ))\S+(?=[!.,] )|(?<=^found: one )\S+(?=, good)|^\S+(?= is here\. )/;

/** Returns whether a text is a resident's welcome to a nara that may not be named. */
function welcomesUnnamed(text: string, writer: NaraReference, field: Field): boolean {
  const name = welcomed.exec(text)?.[0];
  return name !== undefined && !field.mayName(name) && field.standingOf(writer) === "resident";
}

/** A trend is named after its founder, and anybody may follow it, or make a founder up. */
function hidesTrend({ record, mayName, exists }: Field): boolean {
  const founder = founderOf(String(record.trend ?? ""));
  return founder !== "" && !(mayName(founder) && exists(founder));
}

const rules = {
  name: subject,
  actor: subject,
  target: subject,
  observer: subject,
  subject,
  about: subject,
  founder: subject,
  peer: subject,

  nara: mention,
  author: mention,
  from: mention,
  takenBy: mention,
  seenBy: mention,
  carriers: mention,
  confidants: mention,
  sources: mention,
  subjects: mention,
  vouchers: mention,

  nickname: (nickname, { author }) => (author.showsNickname ? nickname : ""),

  /** A postcard's text. The user has read a card that has an `answer`. */
  message(message, field) {
    const { record, author } = field;
    if (author.text === "removed" || welcomesUnnamed(message, record.from ?? {}, field))
      field.omit();
    else if (author.text === "shown" || record.answer !== undefined) return message;
    else field.set({ foldedMessage: message });
    return "";
  },
  /** The reason of a tease or of gossip. Without an `actor`, it is one of our own codes. */
  reason(reason, field) {
    const { record, author } = field;
    if (record.actor === undefined || hasQuips(reason)) return reason;
    const text = cleanText(reason);
    if (author.text === "shown" && text !== "") return text;
    if (author.text === "folded" && text !== "") field.set({ foldedReason: text });
    return record.type === "tease" ? "random" : "";
  },
  foldedMessage: opened,
  foldedReason: opened,
  /** A letter or a note. With an `authorKey`, the postcard that an item of the album quotes. */
  text(text, field) {
    if (!field.record.authorKey) return unfolded(text, field);
    return welcomesUnnamed(text, { key: field.key }, field) ? "" : opened(text, field);
  },
  /** An event's JSON. Escapes keep it equal, and keep invisible characters from taking effect. */
  source: (json, field) =>
    opened(namesIn(json).every(field.mayName) ? json : "", field).replace(/\p{Cf}/gu, (character) =>
      character.replace(/./g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
    ),

  trend: (trend, field) => (hidesTrend(field) ? "" : trend),
  trendEmoji: (text, field) => (hidesTrend(field) ? "" : emoji(text, field)),
  /** The ledger holds only kinds that this nara has declared. The trace also shows dropped events. */
  serviceKind: (kind, { record }) => (record.isHearsay === true ? maskedName : kind),
  /** The sender chooses the id of a nara, and that of an event until it is verified. */
  id(id, field) {
    const { record, author } = field;
    if ("name" in record) return author.place === "no" ? "" : naraId(id, field);
    return "kind" in record && "actor" in record ? eventId(id, field) : id;
  },
  eventId,
  /** Only the next carrier signs a hop's stamp. The album's other postmarks have no signature. */
  stamp: (stamp, { record }) =>
    !record.signature || stamps.some((known) => known === stamp) ? stamp : stamps[0],
  emoji,
  flair: emoji,
  primary: colour,
  secondary: colour,
  version: matching(/^\d{1,4}(\.\d{1,4}){1,3}$/),
  memoryMode: matching(/^(short|medium|hog|custom|auto)$/),
  via: matching(/^(zine|mesh|ping|sync)$/),

  key: token,
  publicKey: token,
  authorKey: token,
  friendKey: token,
  askedKey: token,
  serverKey: token,
  signature: token,
  signedCard: token,
  code: token,
  cardId: token,
  naraId: token,
  previousId: token,
  cursor: token,
  place: token,
  kind: token,
  answer: token,

  /** Only the user lists sites, so nobody else has written the text. */
  site: (site) => cleanText(site),
  gemstone: unfolded,
  formerName: unfolded,
  address: unfolded,
  url: unfolded,
  endpoint: unfolded,
  contact: unfolded,
  detail: unfolded,
  domain: unfolded,
  unreadableRecords: unfolded,
} satisfies Record<string, TextRule>;

export const textRules: Readonly<Partial<Record<string, TextRule>>> = rules;

const asItIs = (value: unknown): unknown => value;
const allMasked = (items: readonly Data[], { masked }: Field): Data[] => items.map(masked);

interface AlbumItem {
  readonly kind: string;
  readonly authorKey?: string | undefined;
  readonly marks: readonly { readonly nara: string }[];
}

/**
 * The album is the user's collection. Only a block takes out a game or a reply, while it lasts. An
 * `authorKey` is that of the first mark.
 */
export const isInAlbum = (
  { kind, marks, authorKey }: AlbumItem,
  standingOf: Field["standingOf"],
): boolean =>
  (kind !== "game" && kind !== "stamp") ||
  marks.every(
    ({ nara }, index) =>
      standingOf({ name: nara, key: index === 0 ? authorKey : undefined }) !== "blocked",
  );

/** The records and lists to which the second invariant of the gate does not apply as it stands. */
export const containerRules: Readonly<
  Partial<Record<string, (value: never, field: Field) => unknown>>
> = {
  // A service's own data.
  payload: asItIs,
  // These have a `name` that is no other nara's. The user's own may be a former one.
  barrio: asItIs,
  characters: asItIs,
  dreamer: asItIs,
  nara: asItIs,
  marks: (marks: readonly Data[], { record, masked }) =>
    marks.map((mark) => (mark.nara === (record.nara as Data).name ? mark : masked(mark))),

  listAlbumItems: (items: readonly (Data & AlbumItem)[], { masked, standingOf }) =>
    items.filter((item) => isInAlbum(item, standingOf)).map(masked),
  // A checkpoint counts its voters.
  votes: allMasked,
  voters: allMasked,

  // Optional records are left out.
  contrast: (contrast: Data, { unlessOmitted }) => unlessOmitted(contrast),
  explainEvent: (event: Data, { unlessOmitted }) => unlessOmitted(event) ?? null,
  bestFriends: ({ from, to }: Record<"from" | "to", Data | undefined>, { unlessOmitted }) => ({
    from: from && unlessOmitted(from),
    to: to && unlessOmitted(to),
  }),

  // The user has seen the inviter's name in the link.
  inspectInvitation: (invitation: { from: Data }, { masked }) => ({
    ...invitation,
    from: { ...masked(invitation.from), name: invitation.from.name },
  }),
  // The list of blocks is the only place of a blocked nara.
  blocked: (blocks: readonly (Data & NaraReference)[], { ignoringBlock }) =>
    blocks.map((block) =>
      ignoringBlock(block).showsNickname ? block : { ...block, card: undefined },
    ),
};

/** Accepts any `Value` whose fields all have a rule. Otherwise, it names those that lack one. */
export type Admissible<Value> = [Exclude<TextFieldsOf<Value>, keyof typeof rules>] extends [never]
  ? unknown
  : { readonly fieldsWithoutRule: Exclude<TextFieldsOf<Value>, keyof typeof rules> };

/** The names of the fields, at any depth, that can hold any string. */
type TextFieldsOf<Value, Name = never> = Value extends string
  ? string extends Value
    ? Name
    : never
  : Value extends readonly (infer Item)[] | ReadonlyMap<string, infer Item>
    ? TextFieldsOf<Item, Name>
    : Value extends Blob
      ? never
      : Value extends object
        ? { [Key in keyof Value]-?: TextFieldsOf<Value[Key], Key> }[keyof Value]
        : never;
