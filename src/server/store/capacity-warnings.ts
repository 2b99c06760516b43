/** Warns in the log before a table is full, because a full table rejects new users and mail. */
import type { Cancel } from "../../nara/base/ports.ts";
import type { ServerContext } from "../base/context.ts";
import type { Store } from "./store.ts";

const checkIntervalMs = 60_000;
/** Highest first. */
const thresholds = [1, 0.9, 0.8];

/** Logs each threshold once, and again only after the table has dropped below the lowest one. */
export function watchCapacity(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  store: Pick<Store, "usage">,
): Cancel {
  const loggedThresholds = new Map<string, number>();

  const check = async (): Promise<void> => {
    cancel = clock.after(checkIntervalMs, check);
    for (const [table, { entries, ratio }] of await store.usage()) {
      const threshold = thresholds.find((candidate) => ratio >= candidate);
      if (threshold === undefined) loggedThresholds.delete(table);
      else if (threshold > (loggedThresholds.get(table) ?? 0)) {
        loggedThresholds.set(table, threshold);
        const effect = ratio < 1 ? "will reject new entries at 100 %" : "rejects new entries";
        const text = `the table ${table} is ${Math.floor(ratio * 100)} % full (entries: ${entries}), and ${effect}`;
        log({ level: "warn", service: "store", text });
      }
    }
  };
  let cancel = clock.after(checkIntervalMs, check);
  return () => cancel();
}
