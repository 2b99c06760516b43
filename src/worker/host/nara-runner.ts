/**
 * Decides which nara runs in this browser profile: the one whose soul is stored. An exclusive lock
 * on its key keeps two hosts from running it at the same time; a host that finds the lock taken
 * waits, and takes over when the other host ends.
 *
 * All changes run in one serial queue. Only `stop` does not wait for it, because the worker may end at
 * once. So work checks `isStopped` after it has waited, and before it starts a nara.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock, Log, Random } from "../../nara/base/ports.ts";
import { backoffMs, waitAtMost } from "../../nara/base/retry.ts";
import type { CurrentTexts, Texts } from "../../nara/base/texts.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import { inviterIn } from "../../nara/services/friends/invitation.ts";
import type { NaraViewDelta } from "../../nara/view/view-parts.ts";
import { parseBlockedReason } from "../../shared/server-contract.ts";
import type { Locks } from "../base/locks.ts";
import { createWorkQueue } from "../base/work-queue.ts";
import { villageOf } from "../base/worker-names.ts";
import {
  checkPlazaUrl,
  type HostedNara,
  howToApply,
  type NaraMaker,
  startSettings,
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
  keepReplaced,
  type LoadedIdentity,
  loadIdentity,
  namedSoulOf,
  recentlyReplaced,
  type SoulStore,
} from "../storage/soul-store.ts";
import type { HostStorage } from "../storage/storage.ts";
import { deleteUserData, migrateDevice } from "../storage/stored-user-data.ts";

export interface NaraRunnerDeps {
  /** See worker-names.ts. */
  readonly workerName: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly texts: CurrentTexts;
  readonly storage: HostStorage;
  readonly store: SoulStore;
  readonly locks: Locks;
  readonly cookie: RecoveryCookie;
  /** A promise, because it takes time to find out which cryptography the browser supports. */
  readonly maker: Promise<NaraMaker>;
  /** Memory of the device, GiB, rounded; undefined if the browser does not say it. */
  readonly deviceGib: number | undefined;
}

interface RunnerListeners {
  /** Called when the status or a setting has changed, or another nara runs. */
  onState(): void;
  onDelta(delta: NaraViewDelta, nara: HostedNara): void;
}

type StartingHello = Pick<
  Extract<ToHost, { type: "hello" }>,
  "origin" | "bringsNara" | "invitation" | "copy"
>;

interface ChangeIdentityOptions {
  /** With it, the nara goes on with its settings, life and memories. */
  readonly continuation?: Continuation;
  /** If the current nara is an empty newborn, it is not stored among the replaced ones. */
  readonly discardsNewborn?: boolean;
}

/** What a nara takes along when it goes on here. */
interface Continuation extends Partial<Pick<NaraCopy, "life" | "memories">> {
  readonly settings?: Settings;
}

/** The nara of this browser is in the village of a website. This is not stored. */
interface VillageVisit {
  readonly village: string;
  /** What it remembered before. */
  readonly memories: Blob;
}

/** The state of the host, with the identity and the lock that belong to it. */
type Phase =
  | Extract<HostState, { status: "starting" | "signed-out" | "no-nara" | "soul-unreadable" }>
  | { readonly status: "erased"; readonly identity: Identity; readonly unlock: Cancel }
  | { readonly status: "elsewhere"; readonly identity: Identity; readonly stopWaiting: Cancel }
  | {
      readonly status: "on-other-device";
      readonly identity: Identity;
      readonly isSyncOff: boolean;
      /** For the case that the person brings the nara back. */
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

/** How long a nara may take to say chau and disconnect. */
const stopTimeoutMs = 3000;
/** How long a replaced nara may take to upload its last changes. It may have to reconnect its tunnel. */
const finalSyncTimeoutMs = 10_000;
const restoreBackoff = { firstMs: 1000, maxMs: 15_000 };
/** The server forgets an erasure after a year, and the device must not upload the nara even then. */
const erasedFlagOf = ({ id }: Identity): string => `erased ${id}`;

export type NaraRunner = ReturnType<typeof createNaraRunner>;

export function createNaraRunner(deps: NaraRunnerDeps, { onState, onDelta }: RunnerListeners) {
  const { clock, random, store, locks, cookie, texts } = deps;
  const queue = createWorkQueue((why) => deps.log({ level: "error", service: "host", text: why }));
  let phase: Phase = { status: "starting" };
  /** The hello for which the nara is started. Undefined before that, and after a stop. */
  let startedBy: StartingHello | undefined;
  let origin = "";
  /** A nara whose name is new to the server joins the village of the nara with this name. */
  let invitedBy: string | undefined;
  /** A start resets it only in the queue, so the work that a stop has interrupted still sees it. */
  let isStopped = true;
  /** The id of the nara that the recovery cookie has restored. */
  let restoredId: string | undefined;

  const enter = (next: Phase): void => {
    phase = next;
    onState();
  };

  const lockOf = async (identity: Identity): Promise<string> =>
    `${deps.workerName} ${(await deps.maker).publicKeyOf(identity)}`;

  const hasSameLock = async (a: Identity, b: Identity): Promise<boolean> =>
    (await lockOf(a)) === (await lockOf(b));

  const load = (): Promise<LoadedIdentity> => loadIdentity(store, random, texts());

  /** No nara is born while there may be a cookie, because the newborn's cookie would overwrite it. */
  const restoreAndRun = async (hello: StartingHello, retries = 0): Promise<void> => {
    if ((await store.read()).is !== "none") return runStored(hello.copy);
    const restored = await cookie.restore();
    if (isStopped) return;
    if (restored.ok) {
      restoredId = restored.value?.id;
      if (restored.value !== undefined) await store.writeIfNone(namedSoulOf(restored.value));
      else if (hello.bringsNara) return enter({ status: "no-nara", reason: "requested" });
      return runStored(hello.copy);
    }
    const waiting: Phase = { status: "no-nara", reason: restored.refusal };
    enter(waiting);
    if (restored.refusal === "erased") return void cookie.remove();
    const retry = async (): Promise<void> => {
      if (phase === waiting) await restoreAndRun(hello, retries + 1);
    };
    clock.after(backoffMs(restoreBackoff, retries), () => void queue.run(retry));
  };

  /** Runs the stored nara. If another host runs it, waits until that host ends. */
  const runStored = async (copy?: NaraCopy): Promise<void> => {
    const loaded = await load();
    if (isStopped) return;
    if (!loaded.ok) return enter({ status: "soul-unreadable", ...loaded.refusal });
    const identity = loaded.value;
    const lock = await lockOf(identity);
    const unlock = await locks.tryTake(lock);
    if (isStopped) return unlock?.();
    const continuation = copy?.naraId === identity.id ? copy : undefined;
    if (unlock !== undefined) return run(identity, unlock, continuation);
    const stopWaiting = locks.take(
      lock,
      (taken) => void queue.run(() => takeOver(identity, taken)),
    );
    enter({ status: "elsewhere", identity, stopWaiting });
  };

  /** The other host ended. It may have stored another identity since this one began to wait. */
  const takeOver = async (expected: Identity, unlock: Cancel): Promise<void> => {
    const loaded = await load();
    const isExpected = loaded.ok && (await hasSameLock(loaded.value, expected));
    if (!isStopped && isExpected) return run(loaded.value, unlock);
    unlock();
    if (!isStopped) await runStored();
  };

  const run = async (
    identity: Identity,
    unlock: Cancel,
    { life, memories }: Continuation = {},
    villageVisit?: VillageVisit,
  ): Promise<void> => {
    await migrateDevice(deps, identity);
    const stored = await store.readSettings();
    const maker = await deps.maker;
    const isErased = (await deps.storage.get(erasedFlagOf(identity))) !== undefined;
    if (isStopped) return unlock();
    if (isErased) return enter({ status: "erased", identity, unlock });
    const plaza = checkPlazaUrl(stored.plazaUrl, origin, texts());
    const settings = { ...stored, plazaUrl: plaza.ok ? plaza.value : "" };
    const nara = maker.create(identity, startSettingsOf(settings, villageVisit), {
      earlierLife: life,
      onReplaced: () => void queue.run(() => leaveToOtherDevice(nara)),
      onErased: () => void queue.run(() => noticeErasure(nara)),
    });
    nara.start();
    // The first view must contain the user data. If loading fails, the state of the storage says so.
    await nara.userData.load();
    if (isStopped) {
      await waitAtMost(clock, stopTimeoutMs, nara.stop());
      return unlock();
    }
    // Deletes replaced souls that nobody wanted back.
    void recentlyReplaced(store, msOf(clock.nowNs()));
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

  const copyOf = async ({ identity, nara, villageVisit }: Running): Promise<NaraCopy> => ({
    naraId: identity.id,
    life: nara.life(),
    memories: villageVisit?.memories ?? (await exportMemories(nara)),
  });

  /** Makes work that needs a running nara refuse in all other phases. */
  const whileRunning =
    <Args extends readonly unknown[]>(
      work: (old: Running, ...args: Args) => Promise<Outcome<void>>,
    ) =>
    async (...args: Args): Promise<Outcome<void>> =>
      phase.status === "running" ? work(phase, ...args) : refuse(whyNoNara(phase, texts()));

  /** The lock stays taken. Otherwise another host of this browser would run the nara again. */
  const leaveToOtherDevice = async (nara: HostedNara): Promise<void> => {
    const old = phase;
    if (old.status !== "running" || old.nara !== nara) return;
    const { identity, unlock } = old;
    const continuation = await copyOf(old);
    if (isStopped) return;
    old.stopWatching();
    const { state, isEnabled } = nara.view().sync;
    const isSyncOff = !isEnabled || state === "unsupported";
    enter({ status: "on-other-device", identity, isSyncOff, continuation, unlock });
    // The device may have been offline until now. The other one pulls when it gets its tunnel back.
    if (state === "syncing" || state === "offline")
      await waitAtMost(clock, finalSyncTimeoutMs, nara.syncNow());
    await waitAtMost(clock, stopTimeoutMs, nara.stopWithoutChau());
  };

  /** Nothing is deleted yet: the operator may have erased the nara, and replaced naras would be lost too. */
  const noticeErasure = async (nara: HostedNara): Promise<void> => {
    const old = phase;
    if (old.status !== "running" || old.nara !== nara) return;
    await stopNara(old);
    await markErased(old);
    onState();
  };

  const markErased = async ({ identity, unlock }: Running): Promise<void> => {
    await deps.storage.set(erasedFlagOf(identity), true);
    if (isStopped) unlock();
    else phase = { status: "erased", identity, unlock };
  };

  /** Erases the nara at its server, and then signs out. */
  const erase = async (old: Running): Promise<Outcome<void>> => {
    if (old.villageVisit !== undefined || old.nara.serverState() === "disconnected")
      return refuse(whyNotErased(old.nara, texts()));
    if (old.nara.serverState() === "unsupported") return signOut(true);
    old.stopWatching();
    phase = { status: "starting" };
    const erased = await old.nara.erase();
    if (!erased.ok) {
      // If only the response was lost, the nara learns of its erasure when it reconnects.
      await run(old.identity, old.unlock);
      return refuse(texts().host[erased.refusal === "quota" ? "eraseQuota" : "eraseOffline"]);
    }
    await markErased(old);
    return signOut();
  };

  /** Runs the nara here again that another device has taken over. */
  const useHere = async (): Promise<Outcome<void>> => {
    const old = phase;
    if (old.status === "on-other-device") await run(old.identity, old.unlock, old.continuation);
    return accept(undefined);
  };

  /** Stops the nara, and deletes the cookie and all stored data. */
  const signOut = async (isErased = phase.status === "erased"): Promise<Outcome<void>> => {
    const old = phase;
    if (!("unlock" in old)) return refuse(whyNoNara(old, texts()));
    // Only the server can delete the cookie. If it stayed, it would sign the next visitor in.
    const isCookieHarmless = (await cookie.remove()) || old.status === "erased";
    if (!isCookieHarmless) return refuse(texts().host.signOutOffline);
    if (old.status === "running") {
      // Pages also cancel the browser's subscription, so a failure only leaves a dead entry at the server.
      await waitAtMost(clock, stopTimeoutMs, old.nara.unsubscribePush());
      if (!isStopped) await stopNara(old);
    }
    const isCleared = await deps.storage.clear();
    const result = isCleared ? accept(undefined) : refuse(texts().host.signOutFailed);
    if (isStopped) return result;
    if (isCleared) {
      old.unlock();
      enter({ status: "signed-out", isErased });
      enter({ status: "no-nara", reason: "requested" });
    } else await run(old.identity, old.unlock);
    return result;
  };

  /**
   * Brings the nara to the village of a website, or back to its plaza if that is "". Back on its plaza,
   * it has its earlier memories, and none from the village.
   */
  const goToVillage = async (old: Running, village: string): Promise<Outcome<void>> => {
    if (village === (old.villageVisit?.village ?? "")) return accept(undefined);
    if (village !== "" && !isGeneratedName(old.identity.name)) {
      return refuse(texts().host.hiddenName(old.identity.name));
    }
    const { memories } = await copyOf(old);
    if (isStopped) return refuse(whyNoNara(phase, texts()));
    await stopNara(old);
    const [continuation, villageVisit] =
      village === "" ? [{ memories }, undefined] : [{}, { village, memories }];
    await run(old.identity, old.unlock, continuation, villageVisit);
    return accept(undefined);
  };

  /** Stops the nara but keeps its lock, which the caller releases or hands on. */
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

  /** Stores another identity and runs it instead. */
  const changeIdentity = async (
    next: Identity,
    { continuation, discardsNewborn }: ChangeIdentityOptions = {},
  ): Promise<Outcome<void>> => {
    const old = phase;
    if (old.status === "starting" || old.status === "elsewhere")
      return refuse(whyNoNara(old, texts()));
    const isSame = "identity" in old && isSameIdentity(next, old.identity);
    if (isSame && old.status === "running" && continuation === undefined) return accept(undefined);
    if (!("identity" in old) && (await isReadableNow())) {
      await runStored();
      return refuse(texts().host.storedMeanwhile);
    }
    const keepsLock = "identity" in old && (await hasSameLock(old.identity, next));
    const unlock = keepsLock ? old.unlock : await locks.tryTake(await lockOf(next));
    if (unlock === undefined) return refuse(texts().host.closeOtherTab(next.name));
    const replaced = isSame || !("identity" in old) ? undefined : old.identity;
    const isDiscarded =
      old.status === "erased" ||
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
    if (old.status === "erased" && !keepsLock) await deleteUserData(deps, old.identity);
    // The next nara sets its own cookie once it syncs, which also repairs a failure of this request.
    if (replaced !== undefined || (old.status === "no-nara" && old.reason === "not-found"))
      void cookie.remove();
    // The server remembers villages by name, and a renamed nara wants to stay in its own.
    invitedBy = replaced?.name ?? invitedBy;
    await run(next, unlock, continuation);
    return accept(undefined);
  };

  /** Keeps the old soul and its settings for a while, because the person may want it back. */
  const replaceSoul = async (
    next: Identity,
    old: Identity | undefined,
    nextSettings: Settings | undefined,
  ): Promise<Outcome<undefined>> => {
    if (old !== undefined) {
      const replacedAtMs = msOf(clock.nowNs());
      const settings = await store.readSettings();
      const replaced = { ...namedSoulOf(old), settings, replacedAtMs };
      const kept = await keepReplaced(store, replaced, namedSoulOf(next), texts());
      if (!kept.ok) return kept;
    }
    await store.write(namedSoulOf(next));
    if (nextSettings !== undefined) await store.writeSettings(nextSettings);
    return accept(undefined);
  };

  /** Another tab may have stored a soul in the meantime. */
  const isReadableNow = async (): Promise<boolean> => {
    const read = await store.read();
    return read.is === "kept" && identityOf(read.kept).ok;
  };

  /** Starts the nara again, without its memories. */
  const restart = async (old: Running): Promise<Outcome<void>> => {
    await stopNara(old);
    return accept(await run(old.identity, old.unlock, {}, old.villageVisit));
  };

  /** Stores a setting and applies it to the running nara. */
  const changeSetting = async (old: Running, { setting, value }: SettingChange) => {
    const settings: Settings = { ...old.settings, [setting]: value };
    const plaza = checkPlazaUrl(settings.plazaUrl, origin, texts());
    if (!plaza.ok) return plaza;
    const apply = howToApply[setting];
    if (apply === "restart" && value === old.settings[setting]) return accept(undefined);
    await store.writeSettings(settings);
    if (isStopped) return accept(undefined);
    if (apply === "restart") return restart(old);
    apply(old.nara, startSettingsOf(settings, old.villageVisit));
    enter({ ...old, settings });
    return accept(undefined);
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
        village: phase.villageVisit?.village ?? "",
      };
    },

    /**
     * Starts the stored nara if it was not started yet. If none is stored, it tries the recovery cookie,
     * and then creates one, unless the person brings one.
     * If the copy is of this nara, the nara continues with its life and memories.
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

    /** Says chau before it returns, because the worker may end now. Then disconnects and unlocks. */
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

    /** The nara that runs here. The refusal says why there is none. */
    nara: (): Outcome<HostedNara> =>
      phase.status === "running" ? accept(phase.nara) : refuse(whyNoNara(phase, texts())),
    /** The identity of the nara that runs here or in another host. The refusal says why there is none. */
    identity: (): Outcome<Identity> =>
      "identity" in phase ? accept(phase.identity) : refuse(whyNoNara(phase, texts())),
    /** With it, another host continues the nara. Undefined if it does not run here. */
    copy: async (): Promise<NaraCopy | undefined> =>
      phase.status === "running" ? copyOf(phase) : undefined,
    /** Resolves when all work that is in the queue now has ended. */
    settled: () => queue.run(async () => {}),
    /** Adds work to the serial queue. The members below may be called only from such work. */
    enqueue: queue.run,
    changeIdentity,
    useHere,
    signOut,
    erase: whileRunning(erase),
    goToVillage: whileRunning(goToVillage),
    restart: whileRunning(restart),
    changeSetting: whileRunning(changeSetting),
  };
}

async function exportMemories(nara: HostedNara): Promise<Blob> {
  const exported = await nara.exportEvents();
  return exported.ok ? exported.value.dump : new Blob();
}

/** Why the server cannot be reached for an erasure. The operator may have blocked this nara. */
function whyNotErased(nara: HostedNara, { host }: Texts): string {
  const { plaza } = nara.view();
  const block = plaza.state === "offline" ? parseBlockedReason(plaza.reason) : undefined;
  if (block === undefined) return host.eraseOffline;
  if (block.contact === undefined) return host.eraseBlocked;
  return `${host.eraseBlocked} ${host.operatorContact} ${block.contact}`;
}

function whyNoNara(phase: Phase, { host }: Texts): string {
  if (phase.status === "elsewhere") return host.useOtherTab(phase.identity.name);
  if (phase.status === "on-other-device") return host.onOtherDevice(phase.identity.name);
  return phase.status === "starting" || phase.status === "signed-out" ? host.starting : host.noNara;
}
