/**
 * Manages the lifecycle of the nara whose soul is stored in this browser profile: starting,
 * stopping, replacing and erasing it.
 *
 * A host is a worker that runs a nara for pages. An exclusive lock on the nara's public key
 * prevents two hosts from running the same nara. A host that cannot acquire the lock waits, and
 * takes over when its holder terminates.
 *
 * All state changes run in one serial queue. Only `stop` bypasses the queue, because the worker may
 * be terminated immediately. Queued tasks must therefore check `isStopped` after awaiting, and
 * before they start a nara.
 *
 * Two terms recur: a nara's life is its start time, restarts and uptime, and a website village is
 * the separate plaza of a third-party site that embeds naras.
 */

import type { AppTexts } from "../../app/base/app-ports.ts";
import { inviterIn } from "../../app/services/friends/invitation.ts";
import type { NaraViewDelta } from "../../app/view/view-parts.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock, Log, Random } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { backoffMs, waitAtMost } from "../../nara/base/retry.ts";
import { type Identity, identityOf, withNextName } from "../../nara/identity/identity.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import { parseBlockedReason } from "../../shared/server-contract.ts";
import type { Locks } from "../base/locks.ts";
import { createWorkQueue } from "../base/work-queue.ts";
import { villageOf } from "../base/worker-names.ts";
import {
  type HostedNara,
  type NaraFactory,
  settingAppliers,
  startSettings,
  validatePlazaUrl,
} from "../hosted-nara/hosted-nara.ts";
import {
  type HostState,
  isEmptyNewborn,
  type NaraCopy,
  type ToHost,
} from "../messaging/messages.ts";
import type { RecoveryCookie } from "../storage/recovery-cookie.ts";
import type { SettingChange, Settings } from "../storage/settings.ts";
import {
  isSameIdentity,
  type LoadedIdentity,
  loadIdentity,
  namedSoulOf,
  type SoulStore,
} from "../storage/soul-store.ts";
import type { HostStorage } from "../storage/storage.ts";
import { markNameEstablished } from "../storage/stored-user-data.ts";

export interface NaraRunnerDeps {
  /**
   * Namespaces the locks. For a worker in a third-party site, it also identifies the website
   * village (worker-names.ts).
   */
  readonly workerName: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly texts: () => AppTexts;
  readonly storage: HostStorage;
  readonly store: SoulStore;
  readonly locks: Locks;
  readonly cookie: RecoveryCookie;
  /** A promise, because detecting the browser's crypto support is asynchronous. */
  readonly naraFactory: Promise<NaraFactory>;
  /** The device's approximate RAM in GiB, or undefined if the browser does not report it. */
  readonly deviceGib: number | undefined;
}

interface RunnerListeners {
  /** Called when the status, a setting or the running nara has changed. */
  onState(): void;
  onDelta(delta: NaraViewDelta, nara: HostedNara): void;
}

type StartingHello = Pick<
  Extract<ToHost, { type: "hello" }>,
  "origin" | "bringsNara" | "invitation" | "copy"
>;

interface ChangeIdentityOptions {
  /** The settings and state with which the next nara resumes. */
  readonly continuation?: Continuation;
  /** Discards the current nara instead of archiving it, if it is new and has no data. */
  readonly discardsNewborn?: boolean;
}

/** The state that a nara resumes from. `memories` is its exported ledger. */
interface Continuation extends Partial<Pick<NaraCopy, "life" | "memories">> {
  readonly settings?: Settings;
}

/** A temporary stay of the user's nara in a website village. It is not persisted. */
interface VillageVisit {
  readonly village: string;
  /** The ledger from before the visit, which is restored afterwards. */
  readonly memories: Blob;
}

/** The internal state of the host, including the identity and the lock that each status holds. */
type Phase =
  | Extract<HostState, { status: "starting" | "signed-out" | "no-nara" | "soul-unreadable" }>
  | { readonly status: "erased"; readonly identity: Identity; readonly unlock: Cancel }
  | { readonly status: "elsewhere"; readonly identity: Identity; readonly stopWaiting: Cancel }
  | {
      readonly status: "on-other-device";
      readonly identity: Identity;
      readonly isSyncOff: boolean;
      /** Lets the nara resume if the user chooses to use it on this device again. */
      readonly continuation: Continuation;
      readonly unlock: Cancel;
    }
  | {
      readonly status: "running";
      readonly identity: Identity;
      readonly nara: HostedNara;
      readonly settings: Settings;
      readonly villageVisit: VillageVisit | undefined;
      readonly stopWatching: Cancel;
      readonly unlock: Cancel;
    };
type Running = Extract<Phase, { status: "running" }>;

/** Timeout for a nara to say chau and disconnect. */
const stopTimeoutMs = 3000;
/**
 * Timeout for uploading unsynced user data when another device takes over the nara. It includes the
 * time to reconnect to the server.
 */
const finalSyncTimeoutMs = 10_000;
const restoreBackoff = { firstMs: 1000, maxMs: 15_000 };

export type NaraRunner = ReturnType<typeof createNaraRunner>;

export function createNaraRunner(deps: NaraRunnerDeps, { onState, onDelta }: RunnerListeners) {
  const { clock, random, store, locks, cookie, texts } = deps;
  const queue = createWorkQueue((stack) =>
    deps.log({ level: "error", service: "host", text: stack }),
  );
  let phase: Phase = { status: "starting" };
  /** The hello that triggered the start. Undefined before a start and after a stop. */
  let startedBy: StartingHello | undefined;
  let origin = "";
  /**
   * The name of the inviting nara. A nara that has no village yet asks to join the inviter's
   * village.
   */
  let invitedBy: string | undefined;
  /**
   * Set by `stop`, and reset only by a queued task. A task that was running during the stop
   * therefore still sees `true`, even if `start` is called immediately afterwards.
   */
  let isStopped = true;
  /** The id of the nara that was restored from the recovery cookie, if any. */
  let restoredId: string | undefined;

  const enter = (next: Phase): void => {
    phase = next;
    onState();
  };

  const enterUnreadable = (message: string, stored = ""): void =>
    enter({ status: "soul-unreadable", stored, message });

  const lockOf = async (identity: Identity): Promise<string> =>
    `${deps.workerName} ${(await deps.naraFactory).publicKeyOf(identity)}`;

  const hasSameLock = async (a: Identity, b: Identity): Promise<boolean> =>
    (await lockOf(a)) === (await lockOf(b));

  const load = (): Promise<LoadedIdentity> => loadIdentity(store, random, texts());

  /**
   * Runs the stored nara. If none is stored, restores the nara from the recovery cookie, which
   * holds the key to a backup on the server. While the server is unreachable, retries with backoff,
   * and does not create a nara: a new nara would overwrite the cookie.
   */
  const restoreAndRun = async (hello: StartingHello, retries = 0): Promise<void> => {
    const read = await store.read();
    if (isStopped) return;
    if (read.status === "unreadable") return enterUnreadable(read.message, read.stored);
    if (read.status === "found") return runStored(hello.copy);
    const restored = await cookie.restore();
    if (isStopped) return;
    if (restored.ok) {
      restoredId = restored.value?.id;
      if (restored.value !== undefined) {
        const written = await store.writeIfNone(namedSoulOf(restored.value));
        if (isStopped) return;
        if (!written.ok) return enterUnreadable(written.error);
      } else if (hello.bringsNara) return enter({ status: "no-nara", reason: "requested" });
      return runStored(hello.copy);
    }
    const waiting: Phase = { status: "no-nara", reason: restored.error };
    enter(waiting);
    if (restored.error === "erased") return void cookie.remove();
    const retry = async (): Promise<void> => {
      if (phase === waiting) await restoreAndRun(hello, retries + 1);
    };
    clock.after(backoffMs(restoreBackoff, retries), () => void queue.run(retry));
  };

  /** Runs the stored nara. If another host holds its lock, waits for that host to terminate. */
  const runStored = async (copy?: NaraCopy): Promise<void> => {
    const loaded = await load();
    if (isStopped) return;
    if (!loaded.ok) return enterUnreadable(loaded.error.message, loaded.error.stored);
    const identity = loaded.value;
    const lock = await lockOf(identity);
    const unlock = await locks.tryAcquire(lock);
    if (isStopped) return unlock?.();
    const continuation = copy?.naraId === identity.id ? copy : undefined;
    if (unlock !== undefined) return run(identity, unlock, continuation);
    const stopWaiting = locks.acquire(
      lock,
      (release) => void queue.run(() => takeOver(identity, release)),
    );
    enter({ status: "elsewhere", identity, stopWaiting });
  };

  /**
   * Runs the nara once the previous lock holder has terminated. Reloads the identity first, because
   * that host may have replaced it.
   */
  const takeOver = async (expected: Identity, unlock: Cancel): Promise<void> => {
    const loaded = await load();
    const isExpected = loaded.ok && (await hasSameLock(loaded.value, expected));
    if (!isStopped && isExpected) return run(loaded.value, unlock);
    unlock();
    if (!isStopped) await runStored();
  };

  /**
   * Reads what decides whether and where a nara runs. Defaults are no substitute: they could revive
   * an erased nara, or connect to a plaza that the user has not chosen.
   */
  const readStartConditions = async (
    identity: Identity,
  ): Promise<Result<{ settings: Settings; isErased: boolean }>> => {
    const settings = await store.readSettings();
    if (!settings.ok) return settings;
    const isErased = await store.isErased(identity);
    return isErased.ok ? ok({ settings: settings.value, isErased: isErased.value }) : isErased;
  };

  const run = async (
    identity: Identity,
    unlock: Cancel,
    { life, memories }: Continuation = {},
    villageVisit?: VillageVisit,
  ): Promise<void> => {
    const conditions = await readStartConditions(identity);
    const naraFactory = await deps.naraFactory;
    if (isStopped) return unlock();
    if (!conditions.ok) {
      unlock();
      return enterUnreadable(conditions.error);
    }
    const { settings: stored, isErased } = conditions.value;
    if (isErased) return enter({ status: "erased", identity, unlock });
    const plaza = validatePlazaUrl(stored.plazaUrl, origin, texts());
    const settings = { ...stored, plazaUrl: plaza.ok ? plaza.value : "" };
    const nara = naraFactory.create(identity, startSettingsOf(settings, villageVisit), {
      earlierLife: life,
      onReplaced: () => void queue.run(() => yieldToOtherDevice(nara)),
      onErased: () => void queue.run(() => handleErasure(nara)),
      replaceName: (ownedName) =>
        queue.run(
          async () =>
            phase.status === "running" && phase.nara === nara && takeNextName(phase, ownedName),
        ),
    });
    nara.start();
    // Load the user data now, because the first view must include it. A failure is reported through
    // the storage state.
    await nara.userData.load();
    if (isStopped) {
      await waitAtMost(clock, stopTimeoutMs, nara.stop());
      return unlock();
    }
    const watches = [
      nara.watch((delta) => onDelta(delta, nara)),
      nara.strangers.onChange(onState),
      cookie.follow(nara),
    ];
    const stopWatching = (): void => {
      for (const cancel of watches) cancel();
    };
    enter({ status: "running", identity, nara, settings, villageVisit, stopWatching, unlock });
    if (memories !== undefined) void nara.importEvents(memories);
  };

  const startSettingsOf = (settings: Settings, villageVisit: VillageVisit | undefined) => {
    const village = villageVisit?.village ?? villageOf(deps.workerName);
    return { ...startSettings(settings, origin, deps.deviceGib, village), invitedBy };
  };

  const copyOf = async ({ identity, nara, villageVisit }: Running): Promise<Result<NaraCopy>> => {
    const life = nara.life();
    const exported = villageVisit ? ok({ dump: villageVisit.memories }) : await nara.exportEvents();
    return exported.ok
      ? ok({ naraId: identity.id, life, memories: exported.value.dump })
      : exported;
  };

  /** Wraps a task that needs a running nara, so that it returns an error in all other phases. */
  const whileRunning =
    <Args extends readonly unknown[]>(
      task: (old: Running, ...args: Args) => Promise<Result<void>>,
    ) =>
    async (...args: Args): Promise<Result<void>> =>
      phase.status === "running" ? task(phase, ...args) : err(noNaraError(phase, texts()));

  /**
   * Stops the nara because another device has opened it. The lock stays held, so that no other host
   * in this browser restarts the nara.
   */
  const yieldToOtherDevice = async (nara: HostedNara): Promise<void> => {
    const old = phase;
    if (old.status !== "running" || old.nara !== nara) return;
    const { identity, unlock } = old;
    const copy = await copyOf(old);
    const continuation = copy.ok ? copy.value : { life: nara.life() };
    if (isStopped) return;
    old.stopWatching();
    const { state, isEnabled } = nara.view().sync;
    const isSyncOff = !isEnabled || state === "unsupported";
    enter({ status: "on-other-device", identity, isSyncOff, continuation, unlock });
    // Upload changes that were made offline. The other device pulls them when it reconnects to the
    // server.
    if (state === "syncing" || state === "offline")
      await waitAtMost(clock, finalSyncTimeoutMs, nara.syncNow());
    await waitAtMost(clock, stopTimeoutMs, nara.stopWithoutChau());
  };

  /**
   * Stops a nara that the server reports as erased. The operator may have erased it without the
   * user's consent, so local data is kept until the user removes it.
   */
  const handleErasure = async (nara: HostedNara): Promise<void> => {
    const old = phase;
    if (old.status !== "running" || old.nara !== nara) return;
    await stopNara(old);
    await markErased(old);
    onState();
  };

  const markErased = async ({ identity, unlock }: Running): Promise<void> => {
    await store.markErased(identity);
    if (isStopped) unlock();
    else phase = { status: "erased", identity, unlock };
  };

  /** Erases the nara on its server, and then signs out. */
  const erase = async (old: Running): Promise<Result<void>> => {
    if (old.villageVisit !== undefined || old.nara.serverState() === "disconnected")
      return err(eraseUnavailableError(old.nara, texts()));
    if (old.nara.serverState() === "unsupported") return signOut();
    old.stopWatching();
    phase = { status: "starting" };
    const erased = await old.nara.erase();
    if (!erased.ok) {
      // Restart the nara. If the erasure succeeded and only the response was lost, the nara finds
      // out when it reconnects.
      await run(old.identity, old.unlock);
      return err(texts().host[erased.error === "quota" ? "eraseQuota" : "eraseUnconfirmed"]);
    }
    await markErased(old);
    return signOut();
  };

  /** Resumes the nara on this device after another device has taken it over. */
  const useHere = async (): Promise<Result<void>> => {
    const old = phase;
    if (old.status === "on-other-device") await run(old.identity, old.unlock, old.continuation);
    return ok(undefined);
  };

  /** Stops the nara, and deletes the cookie and all stored data. */
  const signOut = async (): Promise<Result<void>> => {
    const old = phase;
    if (!("unlock" in old)) return err(noNaraError(old, texts()));
    // Only the server can delete the HttpOnly cookie. Abort if the request fails, because the
    // cookie would sign in the next user of this browser.
    const isCookieHarmless = (await cookie.remove()) || old.status === "erased";
    if (!isCookieHarmless) return err(texts().host.signOutOffline);
    if (old.status === "running") {
      // A failure is harmless: pages also cancel the browser's push subscription, so the server
      // only retains a stale entry.
      await waitAtMost(clock, stopTimeoutMs, old.nara.unsubscribePush());
      if (!isStopped) await stopNara(old);
    }
    const isCleared = await deps.storage.clear();
    const result = isCleared ? ok(undefined) : err(texts().host.signOutFailed);
    if (isStopped) return result;
    if (isCleared) {
      old.unlock();
      enter({ status: "signed-out", isErased: old.status === "erased" });
      enter({ status: "no-nara", reason: "requested" });
    } else await run(old.identity, old.unlock);
    return result;
  };

  /**
   * Moves the nara to a website village, or back to its usual plaza if `village` is undefined. On
   * return, the nara's earlier ledger is restored, and the events from the village are discarded.
   */
  const goToVillage = async (old: Running, village: string | undefined): Promise<Result<void>> => {
    if (village === old.villageVisit?.village) return ok(undefined);
    if (village !== undefined && !isGeneratedName(old.identity.name)) {
      return err(texts().host.hiddenName(old.identity.name));
    }
    const copy = await copyOf(old);
    if (!copy.ok) return copy;
    const { memories } = copy.value;
    if (isStopped) return err(noNaraError(phase, texts()));
    await stopNara(old);
    const [continuation, villageVisit] =
      village === undefined ? [{ memories }, undefined] : [{}, { village, memories }];
    await run(old.identity, old.unlock, continuation, villageVisit);
    return ok(undefined);
  };

  /** Stops the nara without releasing its lock. The caller must release or reuse the lock. */
  const stopNara = async (
    { nara, stopWatching }: Running,
    continuesElsewhere = false,
  ): Promise<void> => {
    stopWatching();
    phase = { status: "starting" };
    await waitAtMost(
      clock,
      stopTimeoutMs,
      continuesElsewhere ? nara.stopWithoutChau() : nara.stop(),
    );
  };

  /** Replaces the stored identity, and runs the new nara. */
  const changeIdentity = async (
    next: Identity,
    { continuation, discardsNewborn }: ChangeIdentityOptions = {},
  ): Promise<Result<void>> => {
    const old = phase;
    if (old.status === "starting" || old.status === "elsewhere")
      return err(noNaraError(old, texts()));
    const isSame = "identity" in old && isSameIdentity(next, old.identity);
    if (isSame && old.status === "running" && continuation === undefined) return ok(undefined);
    if (!("identity" in old) && (await isReadableNow())) {
      await runStored();
      return err(texts().host.storedMeanwhile);
    }
    const keepsLock = "identity" in old && (await hasSameLock(old.identity, next));
    const unlock = keepsLock ? old.unlock : await locks.tryAcquire(await lockOf(next));
    if (unlock === undefined) return err(texts().host.closeOtherTab(next.name));
    const replaced = isSame || !("identity" in old) ? undefined : old.identity;
    // A guest is replaced once the app has adopted it. An embed could never remove an archived soul.
    const isDiscarded =
      villageOf(deps.workerName) !== undefined ||
      (discardsNewborn &&
        old.status === "running" &&
        deps.storage.state() === "working" &&
        isEmptyNewborn(old.nara.view()));
    const written = await replaceSoul(
      next,
      isDiscarded ? undefined : replaced,
      continuation?.settings,
    );
    if (!written.ok) {
      if (!keepsLock) unlock();
      return written;
    }
    if (!isStopped && "identity" in old) {
      if (old.status === "running") await stopNara(old, isSame);
      if (!keepsLock) old.unlock();
    }
    // Delete the obsolete cookie. A failure can be ignored, because the new nara overwrites the
    // cookie when it first syncs its user data with the server.
    if (replaced !== undefined || (old.status === "no-nara" && old.reason === "not-found"))
      void cookie.remove();
    // The server assigns villages by name, and puts a new name into its inviter's village. Pass the
    // old name as the inviter, so that a renamed nara stays in its village.
    invitedBy = replaced?.name ?? invitedBy;
    if (!next.isNewborn) await markNameEstablished(deps, next);
    await run(next, unlock, continuation);
    return ok(undefined);
  };

  /**
   * Stores the next soul. The old soul and its settings are archived first, so that the user can
   * undo the replacement.
   */
  const replaceSoul = async (
    next: Identity,
    old: Identity | undefined,
    nextSettings: Settings | undefined,
  ): Promise<Result<undefined>> => {
    if (old !== undefined) {
      const replacedAtMs = msOf(clock.nowNs());
      // Fail while the old nara is still running, if the next one could not start.
      const conditions = await readStartConditions(next);
      if (!conditions.ok) return conditions;
      const { settings } = conditions.value;
      const archived = await store.addReplaced({ ...namedSoulOf(old), settings, replacedAtMs });
      if (!archived.ok) return archived;
    }
    await store.write(namedSoulOf(next));
    if (nextSettings !== undefined) await store.writeSettings(nextSettings);
    return ok(undefined);
  };

  /**
   * Returns whether a valid soul is stored now, which another tab may have written in the meantime.
   */
  const isReadableNow = async (): Promise<boolean> => {
    const read = await store.read();
    return read.status === "found" && identityOf(read.value).ok;
  };

  /**
   * Restarts the nara under another name, because its name is taken. It keeps its key, and so its
   * lock and its data. Nothing is lost, so nothing is archived.
   */
  const takeNextName = async (old: Running, ownedName?: string): Promise<Result<void>> => {
    const next = withNextName(old.identity, ownedName);
    if (next === undefined) return err(texts().host.takenName(old.identity.name));
    await stopNara(old);
    await store.write(namedSoulOf(next));
    return ok(await run(next, old.unlock));
  };

  /** Restarts the nara with an empty ledger. */
  const restart = async (old: Running): Promise<Result<void>> => {
    await stopNara(old);
    return ok(await run(old.identity, old.unlock, {}, old.villageVisit));
  };

  /** Stores a setting and applies it to the running nara. */
  const changeSetting = async (old: Running, { setting, value }: SettingChange) => {
    const settings: Settings = { ...old.settings, [setting]: value };
    const plaza = validatePlazaUrl(settings.plazaUrl, origin, texts());
    if (!plaza.ok) return plaza;
    const apply = settingAppliers[setting];
    if (apply === "restart" && value === old.settings[setting]) return ok(undefined);
    await store.writeSettings(settings);
    if (isStopped) return ok(undefined);
    if (apply === "restart") return restart(old);
    apply(old.nara, startSettingsOf(settings, old.villageVisit));
    enter({ ...old, settings });
    return ok(undefined);
  };

  return {
    state(): HostState {
      if (!("identity" in phase)) return phase;
      const { name, id } = phase.identity;
      if (phase.status === "on-other-device")
        return { status: phase.status, name, isSyncOff: phase.isSyncOff };
      if (phase.status !== "running") return { status: phase.status, name };
      return {
        status: "running",
        view: phase.nara.view(),
        settings: phase.settings,
        storage: deps.storage.state(),
        isRestored: id === restoredId,
        village: phase.villageVisit?.village,
      };
    },

    /**
     * Starts the nara, unless it has already been started.
     *
     * Without a stored soul, tries the recovery cookie. If there is no cookie, creates a new nara,
     * unless the user is about to sign in (`bringsNara`). If `hello.copy` belongs to the same nara,
     * the nara resumes from that copy.
     */
    start: (hello: StartingHello) => {
      if (startedBy !== undefined) return;
      startedBy = hello;
      origin = hello.origin;
      invitedBy = inviterIn(hello.invitation);
      void queue.run(async () => {
        if (startedBy !== hello) return;
        isStopped = false;
        await restoreAndRun(hello);
      });
    },

    /**
     * Stops the nara. The chau is sent synchronously, because the worker may be terminated
     * immediately. The promise resolves after disconnecting and releasing the lock.
     */
    stop: async (): Promise<void> => {
      const old = phase;
      phase = { status: "starting" };
      startedBy = undefined;
      isStopped = true;
      if (old.status === "elsewhere") old.stopWaiting();
      if (old.status === "on-other-device" || old.status === "erased") old.unlock();
      if (old.status !== "running") return;
      old.stopWatching();
      const stopping = old.nara.stop();
      await queue.run(async () => {
        await waitAtMost(clock, stopTimeoutMs, stopping);
        old.unlock();
      });
    },

    /** Returns the running nara, or an error for the user that explains why there is none. */
    nara: (): Result<HostedNara> =>
      phase.status === "running" ? ok(phase.nara) : err(noNaraError(phase, texts())),
    /** Returns the current identity, even if its nara runs elsewhere, or an error for the user. */
    identity: (): Result<Identity> =>
      "identity" in phase ? ok(phase.identity) : err(noNaraError(phase, texts())),
    /**
     * Returns a copy from which another host can resume the nara, or undefined if the nara is not
     * running here or cannot be copied. Pages then retain their previous copy.
     */
    copy: async (): Promise<NaraCopy | undefined> => {
      const copy = phase.status === "running" ? await copyOf(phase) : undefined;
      return copy?.ok ? copy.value : undefined;
    },
    /** Resolves when all currently queued tasks have finished. */
    settled: () => queue.run(async () => {}),
    /** Adds a task to the serial queue. The methods below must be called only from such a task. */
    enqueue: queue.run,
    changeIdentity,
    useHere,
    signOut,
    erase: whileRunning(erase),
    goToVillage: whileRunning(goToVillage),
    restart: whileRunning(restart),
    // Another tab may have answered the same question already.
    takeNextName: whileRunning(async (old) =>
      old.nara.view().ownName.refusal === "taken" ? takeNextName(old) : ok(undefined),
    ),
    changeSetting: whileRunning(changeSetting),
  };
}

/**
 * Returns the error message for an erasure that cannot reach the server. If the operator has
 * blocked the nara, the message says so.
 */
function eraseUnavailableError(nara: HostedNara, { host }: AppTexts): string {
  const { plaza } = nara.view();
  const block = plaza.state === "offline" ? parseBlockedReason(plaza.reason) : undefined;
  if (block === undefined) return host.eraseOffline;
  if (block.contact === undefined) return host.eraseBlocked;
  return `${host.eraseBlocked} ${host.operatorContact} ${block.contact}`;
}

function noNaraError(phase: Phase, { host }: AppTexts): string {
  if (phase.status === "elsewhere") return host.useOtherTab(phase.identity.name);
  if (phase.status === "on-other-device") return host.onOtherDevice(phase.identity.name);
  return phase.status === "starting" || phase.status === "signed-out" ? host.starting : host.noNara;
}
