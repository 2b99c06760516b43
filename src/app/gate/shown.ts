/**
 * Makes the compiler check that every text has passed the gate (gate.ts).
 *
 * Invariants:
 * 1. What leaves a nara is `Admitted`: it has `Shown` wherever it had a string.
 * 2. Another nara's name or text says in its type who has chosen it (nara/base/authorship.ts). Only
 *    that `Author` turns it into `Shown`. `verbatim` is for all else, and does not accept it.
 * 3. So a record needs a rule for each field that can hold a string, at any depth, and a missing rule
 *    does not compile. No record is keyed by names, because a key cannot be admitted.
 * 4. Admitting returns the same object where it changes nothing.
 */

import type { TextBy } from "../../nara/base/authorship.ts";

declare const isShown: unique symbol;

/** Text that the gate has returned. */
export type Shown = string & { readonly [isShown]: true };

export type Admitted<Value> = Value extends string
  ? string extends Value
    ? Shown
    : Value
  : Value extends Blob
    ? Value
    : Value extends ReadonlyMap<infer Key, infer Item>
      ? ReadonlyMap<Admitted<Key>, Admitted<Item>>
      : Value extends object
        ? string extends keyof Value
          ? never
          : { [Field in keyof Value]: Admitted<Value[Field]> }
        : Value;

export type TextRule<Writer extends string = "subject"> = (text: TextBy<Writer>) => Shown;

/** A text that no other nara has chosen. */
type OwnText = TextBy<never>;

/** Distributive versions of `keyof` and of indexed access. */
type FieldOf<Value> = Value extends unknown ? keyof Value : never;
type At<Value, Field> = Value extends unknown ? Value[Field & keyof Value] : never;

/** A rule for each field that can hold a string. It is not called for an empty or absent value. */
export type Rules<Value, Context extends readonly unknown[] = []> = {
  readonly [Field in FieldOf<Value> as [At<Value, Field>] extends [Admitted<At<Value, Field>>]
    ? never
    : Field]: (
    value: NonNullable<At<Value, Field>>,
    ...context: Context
  ) => Admitted<At<Value, Field>>;
};

/** Admits a text that no other nara has written: the user's own, our code, or a key that is never shown as words. */
export const verbatim = <Text extends OwnText | null>(text: Text) => text as Admitted<Text>;

/** Admits anything. It is for the rules themselves, and each other use says why it is safe. */
export const unchecked = <Value>(value: Value) => value as Admitted<Value>;

/** The names of the fields that can hold a string, at any depth. */
type TextField<Value, Field = "item"> = [Value] extends [Admitted<Value>]
  ? never
  : Value extends string
    ? Value extends OwnText
      ? Field
      : { needsAuthor: Field }
    : Value extends readonly (infer Item)[]
      ? TextField<Item, Field>
      : { [Key in keyof Value]-?: TextField<NonNullable<Value[Key]>, Key> }[keyof Value];

/** Admits a whole record, if `verbatim` is right for each named field, and it has no text in another. */
export const verbatimIn =
  <const Fields extends readonly string[]>(..._fields: Fields) =>
  <Value>(
    record: Value &
      ([TextField<Value>] extends [Fields[number]]
        ? unknown
        : { unnamed: Exclude<TextField<Value>, Fields[number]> }),
  ) =>
    record as Admitted<Value>;

/** Applies the rules to the fields of a record. */
export function admit<Value extends object>(record: Value, rules: NoInfer<Rules<Value>>) {
  const fields = record as Record<string, unknown>;
  let changed: typeof fields | undefined;
  for (const field in rules) {
    const value = fields[field];
    const shown = value && (rules[field] as (value: unknown) => unknown)(value);
    if (shown === value) continue;
    changed ??= { ...fields };
    changed[field] = shown;
  }
  return (changed ?? record) as Admitted<Value>;
}

/** Applies a rule to each item of a list, and leaves out those for which it returns undefined. */
export function admitEach<Item, Result>(
  items: readonly Item[],
  rule: (item: Item) => Result | undefined,
): Result[] {
  const shown = items.map((item) => rule(item)).filter((item) => item !== undefined);
  const isSame = shown.length === items.length && shown.every((it, at) => Object.is(it, items[at]));
  return isSame ? (items as unknown as Result[]) : shown;
}

/** Returns a record with some other values, or the same record if it has them already. */
export const withFields = <Value extends object>(
  record: Value,
  fields: NoInfer<Partial<Value>>,
): Value =>
  Object.entries(fields).every(([field, value]) => record[field as keyof Value] === value)
    ? record
    : { ...record, ...fields };
