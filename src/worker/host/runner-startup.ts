/**
 * The steps by which the nara runner gets from the browser's storage to a running nara. Each step is
 * the work of one state (runner-states.ts), and returns its outcome as an event. The steps up to
 * `load` do not need the runtime (host-runtime.ts).
 */

import type { Clock, Log, Random } from "../../nara/base/ports.ts";
import { ok } from "../../nara/base/result.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { Locks } from "../base/locks.ts";
import { validatePlazaUrl } from "../hosted-nara/hosted-nara.ts";
import type { RecoveryCookie } from "../storage/recovery-cookie.ts";
import type { Settings } from "../storage/settings.ts";
import {
  loadIdentity,
  namedSoulOf,
  type SoulStore,
  type StoreResult,
} from "../storage/soul-store.ts";
import type { HostStorage } from "../storage/storage.ts";
import type { RunnerMachine } from "./runner-machine.ts";
import type { RunnerEvent, RunnerRuntime, StartingHello, StateOf } from "./runner-states.ts";

export interface NaraRunnerDeps {
  /**
   * Namespaces the locks. For a worker in a third-party site, it also identifies the website
   * village (worker-names.ts).
   */
  readonly workerName: string;
  readonly clock: Clock;
  readonly random: Random;
  /** Creates the identity of a new nara. */
  mint(): Identity;
  readonly log: Log;
  readonly storage: HostStorage;
  readonly store: SoulStore;
  readonly locks: Locks;
  readonly cookie: RecoveryCookie;
  /** Downloads the runtime on the first call. If that fails, the host is aborted. */
  loadRuntime(): Promise<RunnerRuntime>;
  /** The device's approximate RAM in GiB, or undefined if the browser does not report it. */
  readonly deviceGib: number | undefined;
}

/**
 * Looks for a stored soul, and then for the recovery cookie, which holds the key to a backup on the
 * server. While the server is unreachable, no nara may be created: it would overwrite the cookie.
 */
export async function recover(
  { store, cookie }: NaraRunnerDeps,
  hello: StartingHello,
  retries: number,
): Promise<RunnerEvent> {
  const read = await store.read();
  if (read.status === "unreadable")
    return { type: "unreadable", stored: read.stored, error: read.error };
  if (read.status === "found") return { type: "load", copy: hello.copy };
  const restored = await cookie.restore();
  if (restored.ok) {
    return restored.value === undefined && hello.bringsNara
      ? { type: "no-soul", reason: "requested" }
      : { type: "load", restored: restored.value, copy: hello.copy };
  }
  if (restored.error !== "erased")
    return { type: "no-soul", reason: restored.error, retry: { hello, count: retries } };
  return { type: "no-soul", reason: "erased" };
}

/** Loads the stored identity. If there is none, stores the restored identity or a new one. */
export async function load(
  { store, mint }: NaraRunnerDeps,
  { restored }: StateOf<"loading">,
): Promise<RunnerEvent> {
  if (restored !== undefined) {
    const written = await store.writeIfNone(namedSoulOf(restored));
    if (!written.ok) return { type: "unreadable", error: written.error };
  }
  const loaded = await loadIdentity(store, mint);
  return loaded.ok
    ? { type: "identified", identity: loaded.value }
    : { type: "unreadable", ...loaded.error };
}

/** Tries to become the only host that runs the nara. */
export async function claim(
  deps: NaraRunnerDeps,
  { identity, continuation, restored }: StateOf<"locking">,
  machine: RunnerMachine,
): Promise<RunnerEvent> {
  const lock = await lockOf(deps, identity);
  if (restored?.id === identity.id) {
    const { naraFactory, resumeDevice } = await deps.loadRuntime();
    await resumeDevice({ ...deps, naraFactory }, restored);
  }
  return (await machine.tryLock(lock))
    ? { type: "run", identity, lock, continuation }
    : { type: "lock-busy", lock };
}

/** Gathers what the nara is created from. A plaza URL that `origin` may not use is ignored. */
export async function prepare(
  deps: NaraRunnerDeps,
  { identity }: StateOf<"preparing">,
  origin: string,
): Promise<RunnerEvent> {
  const conditions = await readStartConditions(deps.store, identity);
  if (!conditions.ok) return { type: "unreadable", error: conditions.error };
  const { settings: stored, isErased } = conditions.value;
  if (isErased) return { type: "erased" };
  const plaza = validatePlazaUrl(stored.plazaUrl, origin);
  const settings = { ...stored, plazaUrl: plaza.ok ? plaza.value : "" };
  return { type: "prepared", settings, runtime: await deps.loadRuntime() };
}

export const lockOf = async (deps: NaraRunnerDeps, identity: Identity): Promise<string> =>
  `${deps.workerName} ${(await deps.loadRuntime()).naraFactory.publicKeyOf(identity)}`;

/**
 * Reads what decides whether and where a nara runs. Defaults are no substitute: they could revive
 * an erased nara, or connect to a plaza that the user has not chosen.
 */
export async function readStartConditions(
  store: SoulStore,
  identity: Identity,
): Promise<StoreResult<{ settings: Settings; isErased: boolean }>> {
  const settings = await store.readSettings();
  if (!settings.ok) return settings;
  const isErased = await store.isErased(identity);
  return isErased.ok ? ok({ settings: settings.value, isErased: isErased.value }) : isErased;
}
