/** The public way to declare a collection, which keeps custom records apart from built-in ones. */
import type * as v from "valibot";
import type { Collection } from "../app/user-data/records.ts";

/**
 * Declares a collection of records, which a service reads and writes through `userDataService`.
 *
 * @param name a name without a slash, which no other custom collection uses
 * @param schema the valibot schema of a record. Records are stored as JSON, so writing a value
 *   throws unless its JSON form matches the schema. Stored records that do not match are
 *   kept, and listed in the view `unreadableRecords`
 * @category Service storage
 */
export function collection<Value>(
  name: string,
  schema: v.GenericSchema<unknown, Value>,
): Collection<Value> {
  if (typeof name !== "string" || !/^[^/]+$/.test(name))
    throw new TypeError("The name of a collection must be a non-empty string without a slash.");
  return { name: `custom:${name}`, schema, validatesWrites: true };
}
