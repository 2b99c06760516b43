/** Reads the files that earlier versions kept beside the souls. They are never written or deleted. */
import { existsSync, readFileSync } from "node:fs";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Log } from "../../nara/base/ports.ts";
import { decodeSyncEvent } from "../../nara/events/sync-event.ts";
import type { Acquaintance } from "../../nara/trust/acquaintances.ts";

export interface EarlierFiles {
  /** From `.visitors`. */
  readonly summaries: readonly Acquaintance[];
  /** The lines of `.embedded`. */
  readonly looks: readonly string[];
}

/** Logs one line if there are any. A file that cannot be read, and a damaged line, are left out. */
export function readEarlierFiles(soulsFile: string | undefined, log: Log): EarlierFiles {
  if (soulsFile === undefined) return { summaries: [], looks: [] };
  const found = ["visitors", "visits", "uptimes", "embedded"]
    .map((ending) => `${soulsFile}.${ending}`)
    .filter(existsSync);
  const text = `files of an earlier version: ${found.join(", ")}. Visitors and looks are taken over once, and the rest is ignored. You can delete them after a minute`;
  if (found.length > 0) log({ level: "warn", service: "backup", text });
  return {
    summaries: linesOf(`${soulsFile}.visitors`).flatMap(readVisitor),
    looks: linesOf(`${soulsFile}.embedded`),
  };
}

function linesOf(file: string): readonly string[] {
  try {
    return readFileSync(file, "utf8").split("\n");
  } catch {
    return [];
  }
}

/** `[MINUTES_ONLINE] [SAVED_AT,START,RESTARTS,LAST_RESTART] EVENT`, with times in Unix seconds. */
function readVisitor(line: string): readonly Acquaintance[] {
  const [, minutes = 0, startS = 0, restarts = 0, lastRestartS = 0, text = ""] =
    /^(?:(\d{1,9}) )?(?:\d+,(\d{1,10}),(\d{1,10}),(\d{1,10}) )?(.*)$/.exec(line) ?? [];
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) return [];
  const { kind, emitter: name, payload, tsNs } = decoded.value;
  if (kind !== "hey-there" && kind !== "chau") return [];
  const life = {
    online: kind === "chau" ? "OFFLINE" : "",
    startMs: Number(startS) * 1000 || msOf(tsNs),
    restarts: Number(restarts),
    lastRestartMs: Number(lastRestartS) * 1000,
    uptimeMs: Number(minutes) * 60_000,
    lastSeenMs: msOf(tsNs),
  } as const;
  return [{ name, publicKey: payload.PublicKey, id: payload.ID, isTrusted: false, life }];
}
