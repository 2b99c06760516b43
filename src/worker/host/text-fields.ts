/** Says where the names in some data are, in a form that the compiler checks for completeness. */

/**
 * Classifies every string in a `Value` as a nara's `name`, or as `other`. It has the shape of the
 * value, except that a list is described by its items, and a union by all its members at once.
 * String literal types, numbers and booleans are left out.
 */
export type TextFields<Value> =
  string extends ItemOf<Value>
    ? "name" | "other"
    : {
        readonly [Key in KeyOfAny<Value> as true extends HasText<At<Value, Key>>
          ? Key
          : never]: TextFields<At<Value, Key>>;
      };

type ItemOf<Value> = Value extends readonly (infer Item)[] ? ItemOf<Item> : Value;
type KeyOfAny<Value, Item = ItemOf<Value>> = Item extends object ? keyof Item : never;
type At<Value, Key, Item = ItemOf<Value>> = Item extends object ? Item[Key & keyof Item] : never;
type HasText<Value> =
  string extends ItemOf<Value>
    ? true
    : { [Key in KeyOfAny<Value>]: HasText<At<Value, Key>> }[KeyOfAny<Value>];

/** Returns a copy of `value` in which each name has gone through `replace`. */
export function mapNames<Value>(
  value: Value,
  fields: NoInfer<TextFields<Value>>,
  replace: (name: string) => string,
): Value {
  const map = (member: unknown, field: unknown): unknown => {
    if (Array.isArray(member)) return member.map((item) => map(item, field));
    if (typeof member === "string") return field === "name" ? replace(member) : member;
    if (!isObject(member) || !isObject(field)) return member;
    return Object.fromEntries(
      Object.entries(member).map(([key, item]) => [key, map(item, field[key])]),
    );
  };
  return map(value, fields) as Value;
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null;
