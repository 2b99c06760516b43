/** Fault injection for the server's store. */
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { type Store, StoreError, type Table } from "../../src/server/store/store.ts";
import { tables } from "../../src/server/store/tables.ts";

export interface Operation {
  readonly table: string;
  readonly method: keyof Table | "compact";
  /** The key, or the prefix of a listing. */
  readonly key: string;
}

/** Decides whether an operation fails before it takes effect, after that, or not at all. */
export type Fault = (operation: Operation) => "before" | "after" | undefined;

export const noFault: Fault = () => undefined;
export const outage: Fault = () => "before";

/** Wraps a store, so that its operations fail in the ways that its contract allows. */
export function withFaults(inner: Store) {
  let fault = noFault;
  const reject = (): never => {
    throw new StoreError("injected failure");
  };
  const failWrite = () => "failed" as const;
  const run = async <Output>(
    operation: Operation,
    apply: () => Promise<Output>,
    fail: () => Output = reject,
  ) => {
    const timing = fault(operation);
    if (timing === undefined) return apply();
    if (timing === "after") await apply();
    return fail();
  };
  const store: Store = {
    ...inner,
    compact: () => run({ table: "", method: "compact", key: "" }, inner.compact),
    usage: () => run({ table: "", method: "usage", key: "" }, inner.usage),
    table(spec) {
      const table = inner.table(spec);
      const named = (method: keyof Table, key = "") => ({ table: spec.name, method, key });
      return {
        get: (key) => run(named("get", key), () => table.get(key)),
        list: (prefix) => run(named("list", prefix), () => table.list(prefix)),
        delete: (...args) => run(named("delete", args[0]), () => table.delete(...args)),
        usage: () => run(named("usage"), table.usage),
        put: (...args) => run(named("put", args[0]), () => table.put(...args), failWrite),
        create: (...args) => run(named("create", args[0]), () => table.create(...args), failWrite),
        replace: (...args) =>
          run(named("replace", args[0]), () => table.replace(...args), failWrite),
        async *scan(onDamaged) {
          const timing = fault(named("scan"));
          if (timing === "before") reject();
          for await (const entry of table.scan(onDamaged)) {
            yield entry;
            if (timing === "after") break;
          }
          if (timing === "after") reject();
        },
      };
    },
  };
  return {
    ...store,
    /** Applies a fault until `work` has ended. */
    async during<Output>(injected: Fault, work: () => Promise<Output>): Promise<Output> {
      fault = injected;
      try {
        return await work();
      } finally {
        fault = noFault;
      }
    },
  };
}

/**
 * Runs a scenario without a failure, and then fails each of its operations in turn: alone, after it
 * has taken effect, and together with all later operations.
 */
export async function forEachFault(scenario: (fault: Fault) => Promise<void>): Promise<void> {
  const operations: Operation[] = [];
  await scenario((operation) => void operations.push(operation));
  if (operations.length === 0) throw new Error("The scenario does not use the store.");
  for (const [target, { table, method }] of operations.entries()) {
    for (const mode of ["before", "after", "onwards"] as const) {
      if (mode === "after" && ["get", "list", "usage"].includes(method)) continue;
      let count = 0;
      await scenario(() => {
        const index = count++;
        if (mode === "onwards") return index >= target ? "before" : undefined;
        return index === target ? mode : undefined;
      }).catch((error: Error) => {
        error.message = `operation ${target} (${method} in ${table}, ${mode}): ${error.message}`;
        throw error;
      });
    }
  }
}

/** Returns the text of every entry, by `TABLE KEY`. */
export async function contentOf(store: Store): Promise<Record<string, string>> {
  const content: Record<string, string> = {};
  for (const spec of Object.values(tables))
    for await (const { key, value } of store.table(spec).scan())
      content[`${spec.name} ${key}`] = fromUtf8(value);
  return content;
}
