import type { Result } from "../base/result.ts";

/** Awaits a `Result` and returns its value. Throws if the result is an error. */
export async function unwrap<Value>(
  result: Result<Value, unknown> | Promise<Result<Value, unknown>>,
): Promise<Value> {
  const settled = await result;
  if (!settled.ok) throw new Error(JSON.stringify(settled.error));
  return settled.value;
}
