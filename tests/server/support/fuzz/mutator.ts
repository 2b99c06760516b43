/**
 * Turns a valid conversation into a hostile one.
 *
 * The code that builds a conversation passes each part through a `Mutator`, at every layer: before
 * and after it is signed, encrypted or framed. Each such call is a site, and an input changes only
 * one or two sites. The layers around a mutation stay valid, so it reaches the code behind them.
 */
import fc from "fast-check";
import {
  byteEdits,
  editBytes,
  editJson,
  hostileValues,
  jsonEdits,
} from "../../../support/mutations.ts";

const hostileTexts = [
  ...hostileValues.map((value) => value.replace(/^"|"$/g, "")),
  ...[
    "%",
    "%00",
    "%0d%0a",
    "%ff",
    "%ed%a0%80",
    "..",
    "%2e%2e%2f",
    "//",
    "\\",
    "[",
    "@",
    "+",
    ":99999",
  ],
];

const mutation = fc.record({
  site: fc.nat(),
  style: fc.nat(3),
  from: fc.nat(),
  to: fc.nat(),
  bytes: byteEdits,
  json: jsonEdits,
  text: fc.constantFrom(...hostileTexts),
});
const input = fc.record({
  choices: fc.array(fc.nat(), { minLength: 16, maxLength: 16 }),
  mutations: fc.array(mutation, { minLength: 1, maxLength: 2 }),
});

type Generated<Source> = Source extends fc.Arbitrary<infer Value> ? Value : never;
type Mutation = Generated<typeof mutation>;
export type Input = Generated<typeof input>;

/** Returns the input with this number. A longer run with the same seed begins like a shorter one. */
export const inputAt = (seed: number, index: number): Input =>
  fc.sample(input, { seed: seed ^ Math.imul(index, 0x9e3779b1), numRuns: 1, unbiased: true })[0]!;

export interface Mutator {
  /** Chooses among valid alternatives. This is not a site. */
  pick<const Item>(items: readonly Item[]): Item;
  /** Truncates, flips, cuts, inserts or repeats bytes. */
  bytes(bytes: Uint8Array): Buffer;
  /** Replaces one word, or edits the bytes. */
  text(text: string): string;
  /** Replaces, removes, repeats or renames a value. */
  json(text: string): string;
  /** Drops, repeats, moves or splices messages. */
  sequence(messages: readonly Buffer[]): readonly Buffer[];
}

/** Calls `build` twice: to count its sites, and then to mutate those that the input selects. */
export function mutate<Built>({ choices, mutations }: Input, build: (m: Mutator) => Built): Built {
  let sites = 0;
  build(createMutator(choices, () => void sites++));
  const bySite = new Map(mutations.map((each) => [each.site % sites, each]));
  let site = 0;
  return build(createMutator(choices, () => bySite.get(site++)));
}

function createMutator(choices: readonly number[], next: () => Mutation | undefined): Mutator {
  let picks = 0;
  const site =
    <Value>(edit: (value: Value, mutation: Mutation) => Value) =>
    (value: Value): Value => {
      const selected = next();
      return selected === undefined ? value : edit(value, selected);
    };
  return {
    pick: (items) => items[choices[picks++ % choices.length]! % items.length]!,
    bytes: (bytes) => Buffer.from(site(editBuffer)(bytes)),
    text: site(editText),
    json: site((text, edit) =>
      edit.style === 0 ? editText(text, edit) : editJson(text, edit.json.slice(0, edit.style)),
    ),
    sequence: site(editSequence),
  };
}

/** Half of the edits fall into the first bytes, where binary formats have their structure. */
function editBuffer(bytes: Uint8Array, edit: Mutation): Uint8Array {
  const span = Math.max(1, edit.to % 2 === 0 ? Math.min(bytes.length, 48) : bytes.length);
  if (edit.style === 0) return bytes.subarray(0, edit.from % span);
  return editBytes(
    bytes,
    edit.bytes.slice(0, edit.style).map((each) => ({ ...each, at: each.at % span })),
  );
}

function editText(text: string, edit: Mutation): string {
  const words = [...text.matchAll(/[\w.-]+/g)];
  const word = words[edit.from % words.length];
  if (word === undefined || edit.to % 4 === 0)
    return String(Buffer.from(editBytes(Buffer.from(text), edit.bytes)));
  return text.slice(0, word.index) + edit.text + text.slice(word.index + word[0].length);
}

function editSequence(messages: readonly Buffer[], edit: Mutation): readonly Buffer[] {
  const [from, to] = [edit.from % messages.length, edit.to % messages.length];
  const [first, second] = [messages[from]!, messages[to]!];
  if (edit.style === 0) return messages.toSpliced(from, 1);
  if (edit.style === 1) return messages.toSpliced(to, 0, first);
  if (edit.style === 2) return messages.toSpliced(from, 1).toSpliced(to, 0, first);
  const parts = [
    first.subarray(0, edit.to % first.length),
    second.subarray(edit.from % second.length),
  ];
  return messages.with(from, Buffer.concat(parts));
}
