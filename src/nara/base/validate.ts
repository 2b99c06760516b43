/** Validates an object of options, which may come from plain JavaScript. */
import * as v from "valibot";

/** @throws TypeError that names the invalid or unknown option */
export function validate(
  schemas: Readonly<Record<string, v.GenericSchema>>,
  options: unknown,
): void {
  if (typeof options !== "object" || options === null)
    throw new TypeError("The options must be an object.");
  const given = new Map(Object.entries(options));
  for (const name of given.keys()) {
    if (Object.hasOwn(schemas, name)) continue;
    const known = Object.keys(schemas).join(", ");
    throw new TypeError(`Unknown option "${name}". The options are: ${known}.`);
  }
  for (const [name, schema] of Object.entries(schemas)) {
    const [issue] = v.safeParse(schema, given.get(name)).issues ?? [];
    if (issue !== undefined) throw new TypeError(`The option "${name}" ${issue.message}.`);
  }
}
