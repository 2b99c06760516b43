/**
 * Remembers when the residents were online, in a file beside their souls. Each line contains the runs of
 * one resident and its latest checkpoint. After a restart, all residents get the checkpoints back, and the
 * runs as signed status changes. Other naras fetch these like all reports, so everybody counts the same
 * uptimes (docs/explanation/reports.md). The time in which the machine sleeps is reported in the same way.
 */
import { nsOfMs, nsOfS, secondsOf } from "../../nara/base/nanoseconds.ts";
import type { Clock, Crypto, Log } from "../../nara/base/ports.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  type SyncEvent,
  type SyncEventOf,
} from "../../nara/events/sync-event.ts";
import { oldestFirst } from "../../nara/events/time-order.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { OnlineState } from "../../nara/identity/looks.ts";
import { missingAfterNs } from "../../nara/projections/online-status.ts";
import { createLineFile, stateFilesWrittenEveryMs } from "./line-file.ts";
import { createReportSigner, type RememberingResident, type WithRuntime } from "./report-signer.ts";

export interface ResidentUptimes {
  /** Tells a resident about the earlier runs of all. To be called before it joins. Never rejects. */
  introduceTo(resident: RememberingResident): Promise<void>;
  /**
   * Tells the residents if their machine has slept since the last call. To be called every few seconds.
   * Never rejects.
   *
   * @returns when the sleep began, Unix nanoseconds; undefined if there was none
   */
  reportSleep(residents: readonly RememberingResident[]): Promise<bigint | undefined>;
  /** Writes the runs of these residents until now, or until their chau. Never rejects. */
  write(residents: readonly WithRuntime[]): Promise<void>;
}

export interface ResidentUptimesParts {
  /** Undefined if the souls are not stored. */
  readonly file: string | undefined;
  /**
   * True unless `--plaza` is given. With `--plaza`, other naras stay awake while this server sleeps, and
   * report its residents as missing.
   */
  readonly hasOwnPlaza: boolean;
  /** The naras that reach a remote plaza and the mesh through this server now. Its sleep cuts them off. */
  dependentNames(): readonly string[];
  /** When the server started, Unix nanoseconds. It is not later than the start that visitors.ts uses. */
  readonly startedNs: bigint;
  readonly clock: Pick<Clock, "nowNs">;
  readonly crypto: Pick<Crypto, "keyPair">;
  readonly log: Log;
  readonly residents: readonly Identity[];
}

interface Period {
  readonly fromNs: bigint;
  readonly toNs: bigint;
}

interface StatusChange {
  readonly state: OnlineState;
  readonly atNs: bigint;
}

interface History {
  /**
   * The oldest first. A run begins with the first hey_there of the resident, or when its machine wakes. It
   * ends with its chau, when the machine goes to sleep, or when the file was last written.
   */
  readonly runs: readonly Period[];
  readonly checkpoint: SyncEventOf<"checkpoint"> | undefined;
}

/** Older runs count only if a checkpoint contains them. */
const maxRuns = 50;
/** A server that has crashed was down at the latest this long after it wrote the file. */
const crashedWithinNs = nsOfMs(stateFilesWrittenEveryMs + 5_000);

export function createResidentUptimes(parts: ResidentUptimesParts): ResidentUptimes {
  const { clock, crypto, residents, startedNs } = parts;
  const lineFile = parts.file === undefined ? undefined : createLineFile(parts.file, parts.log);
  /** By id, because a name can get another soul. */
  const stored: ReadonlyMap<string, History> = new Map(lineFile?.read(readHistory));
  const histories = new Map(stored);
  const returning = residents.flatMap(({ name, id, soul }) => {
    const history = stored.get(id);
    const publicKey = encodeBase64(crypto.keyPair(soul.seed).publicKey);
    return history === undefined ? [] : [{ name, id, publicKey, ...history }];
  });
  const { statusChange, restart } = createReportSigner(residents, crypto);

  /** When the present run of each resident began, by id. */
  const runStartsNs = new Map<string, bigint>();
  /** When the machine was last known to be awake. */
  let awakeNs = startedNs;
  /** The dependent naras at `awakeNs`. After a sleep it is too late to ask, because their connections close. */
  let dependentNames: readonly string[] = [];
  /** The sleeps of the machine since the server started, the oldest first. */
  let sleeps: readonly Period[] = [];

  const changesOfEarlierRuns = (
    { name, runs, checkpoint }: History & { readonly name: string },
    { ledger, projections }: WithRuntime["runtime"],
  ): SyncEvent[] => {
    // After a checkpoint, uptime counts only from the next change.
    const afterCheckpointNs = nsOfS((checkpoint?.payload.as_of_time ?? 0n) + 1n);
    // The resident may be unable to prove the checkpoint, because it does not know the voters yet.
    const countsFromNs = projections.uptimes.checkpointOf(name) ? afterCheckpointNs : 0n;
    const changes = runs.flatMap(({ fromNs, toNs }): StatusChange[] => [
      { state: "ONLINE", atNs: fromNs },
      ...(fromNs < afterCheckpointNs && afterCheckpointNs < toNs
        ? [{ state: "ONLINE" as const, atNs: afterCheckpointNs }]
        : []),
      { state: "OFFLINE", atNs: toNs },
    ]);
    const lastNs = runs.at(-1)?.toNs ?? 0n;
    // Others may have a checkpoint or an ONLINE report from the last minute before a crash.
    if (!ledger.targeting("chau", name).some(({ tsNs }) => tsNs >= lastNs)) {
      const downNs = lastNs + crashedWithinNs;
      changes.push({ state: "OFFLINE", atNs: downNs < startedNs ? downNs : startedNs });
    }
    return changes
      .filter(({ atNs }) => atNs >= countsFromNs)
      .flatMap(({ state, atNs }) => statusChange(name, state, atNs));
  };

  /**
   * After a long crash, visitors.ts sets `lastRestartS` to this start. Report that restart, because pages cannot
   * learn of it otherwise.
   */
  const restartAfterCrash = (name: string, { standing }: WithRuntime["runtime"]): SyncEvent[] => {
    const life = standing.storedLifeOf(name);
    const hasCrashed =
      life !== undefined && life.restarts > 0 && life.lastRestartS >= secondsOf(startedNs);
    return hasCrashed ? restart(name, life) : [];
  };

  const changesForSleep = (
    { fromNs, toNs }: Period,
    dependents: readonly string[],
    { projections }: WithRuntime["runtime"],
  ) => {
    const names = residents.map(({ name }) => name);
    // Without the plaza, nobody was in the network. The residents report each visitor that comes back.
    const visitors = (parts.hasOwnPlaza ? projections.online.names() : dependents).filter(
      (name) => projections.uptimes.isUp(name) && !names.includes(name),
    );
    return [
      ...names.flatMap((name) => statusChange(name, "OFFLINE", fromNs)),
      ...names.flatMap((name) => statusChange(name, "ONLINE", toNs)),
      ...visitors.flatMap((name) => statusChange(name, "MISSING", fromNs)),
    ];
  };

  const noteRun = ({ me, ledger, projections }: WithRuntime["runtime"]): void => {
    const sinceStart = (kind: "hey-there" | "chau") =>
      oldestFirst(ledger.targeting(kind, me.name)).filter(({ tsNs }) => tsNs >= startedNs);
    const earlier = stored.get(me.id)?.runs ?? [];
    const known = histories.get(me.id);
    // The ledger may have forgotten the first hey_there since the last call.
    const fromNs = runStartsNs.get(me.id) ?? sinceStart("hey-there")[0]?.tsNs;
    if (fromNs === undefined) return;
    runStartsNs.set(me.id, fromNs);
    const toNs = sinceStart("chau").at(-1)?.tsNs ?? clock.nowNs();
    const latest = projections.uptimes.checkpointOf(me.name);
    const isNewer =
      (latest?.payload.as_of_time ?? 0n) > (known?.checkpoint?.payload.as_of_time ?? 0n);
    histories.set(me.id, {
      runs: [...earlier, ...withoutSleeps({ fromNs, toNs }, sleeps)].slice(-maxRuns),
      checkpoint: isNewer ? latest : known?.checkpoint,
    });
  };

  return {
    async introduceTo({ remember, runtime }) {
      // A checkpoint names its subject and its voters by their ids.
      for (const { name, id, publicKey } of returning) runtime.keyring.pin(name, id, publicKey);
      await remember(returning.flatMap(({ checkpoint }) => checkpoint ?? []));
      // One list for each resident, because a nara reads only a limited number of events from one list.
      for (const resident of returning)
        await remember([
          ...changesOfEarlierRuns(resident, runtime),
          ...restartAfterCrash(resident.name, runtime),
        ]);
    },
    async reportSleep(joined) {
      const [sinceNs, toNs] = [awakeNs, clock.nowNs()];
      const dependents = dependentNames;
      awakeNs = toNs;
      if (!parts.hasOwnPlaza) dependentNames = parts.dependentNames();
      // Naras do not report shorter silences of others either.
      if (toNs - sinceNs <= missingAfterNs) return undefined;
      // Go naras count the time until they report a nara as missing, and voters must agree with them.
      const sleep = { fromNs: parts.hasOwnPlaza ? sinceNs : sinceNs + missingAfterNs, toNs };
      sleeps = [...sleeps, sleep].slice(-maxRuns);
      await Promise.all(
        joined.map(({ remember, runtime }) =>
          remember(changesForSleep(sleep, dependents, runtime)),
        ),
      );
      return sinceNs;
    },
    async write(joined) {
      for (const { runtime } of joined) noteRun(runtime);
      await lineFile?.write([...histories].map(lineOf));
    },
  };
}

/** Divides a run at each sleep in it. */
function withoutSleeps(run: Period, sleeps: readonly Period[]): readonly Period[] {
  const within = sleeps.filter(({ fromNs, toNs }) => fromNs >= run.fromNs && toNs <= run.toNs);
  const startsNs = [run.fromNs, ...within.map(({ toNs }) => toNs)];
  return startsNs.map((fromNs, at) => ({ fromNs, toNs: within[at]?.fromNs ?? run.toNs }));
}

/** `ID FROM-TO,FROM-TO,… [CHECKPOINT]`, with times in Unix nanoseconds. */
function lineOf([id, { runs, checkpoint }]: readonly [string, History]): string {
  const line = `${id} ${runs.map(({ fromNs, toNs }) => `${fromNs}-${toNs}`).join()}`;
  return checkpoint === undefined ? line : `${line} ${encodeSyncEvent(checkpoint)}`;
}

/** @returns undefined if the line is damaged */
function readHistory(line: string): [string, History] | undefined {
  const [, id, times, text] =
    /^(\S+) (\d{19}-\d{19}(?:,\d{19}-\d{19})*)(?: (.+))?$/.exec(line) ?? [];
  if (id === undefined || times === undefined) return undefined;
  const runs = times.split(",").map((run) => {
    const [fromNs = 0n, toNs = 0n] = run.split("-").map(BigInt);
    return { fromNs, toNs };
  });
  if (runs.some(({ fromNs, toNs }) => fromNs > toNs)) return undefined;
  if (text === undefined) return [id, { runs, checkpoint: undefined }];
  const event = decodeSyncEvent(text);
  if (!event.ok || event.value.kind !== "checkpoint") return undefined;
  return [id, { runs, checkpoint: event.value }];
}
