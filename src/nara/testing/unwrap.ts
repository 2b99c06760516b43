import type { Outcome } from "../base/outcome.ts";

/** The value of a command or a request that must succeed. */
export async function unwrap<Value>(result: Promise<Outcome<Value>>): Promise<Value> {
  const outcome = await result;
  if (!outcome.ok) throw new Error(outcome.refusal);
  return outcome.value;
}
