/**
 * Decides which nara runs in this browser profile: the one whose soul is stored. An exclusive lock
 * on its key keeps two hosts from running it at the same time; a host that finds the lock taken
 * waits, and takes over when the other host ends.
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
import { exportEvents, importEvents } from "../storage/event-files.ts";
import type { RecoveryCookie, RestoreError } from "../storage/recovery-cookie.ts";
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
import type { HostStorage, StorageState } from "../storage/storage.ts";
import { deleteUserData, migrateDevice } from "../storage/stored-user-data.ts";

export interface NaraRunnerParts {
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
  /** Called when the status changed, a setting or the outbox changed, or another nara runs. */
  onState(): void;
  onDelta(delta: NaraViewDelta, nara: HostedNara): void;
}

type StartingHello = Pick<
  Extract<ToHost, { type: "hello" }>,
  "origin" | "bringsNara" | "invitation" | "copy"
>;

interface ChangeIdentityOptions {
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

type Phase =
  | { readonly is: "stopped" }
  | { readonly is: "signed-out"; readonly isErased: boolean }
  | { readonly is: "no-nara"; readonly reason: "requested" | RestoreError }
  | { readonly is: "soul-unreadable"; readonly stored: string; readonly why: string }
  | { readonly is: "erased"; readonly identity: Identity; readonly unlock: Cancel }
  | { readonly is: "elsewhere"; readonly identity: Identity; readonly stopWaiting: Cancel }
  | {
      readonly is: "on-other-device";
      readonly identity: Identity;
      readonly isSyncOff: boolean;
      /** For the case that the person brings the nara back. */
      readonly continuation: Continuation;
      readonly unlock: Cancel;
    }
  | {
      readonly is: "running";
      readonly identity: Identity;
      readonly nara: HostedNara;
      readonly settings: Settings;
      readonly villageVisit: VillageVisit | undefined;
      readonly stopWatching: Cancel;
      readonly unlock: Cancel;
    };
type Running = Extract<Phase, { is: "running" }>;

/** How long a nara may take to say chau and disconnect. */
const stopTimeoutMs = 3000;
/** How long a replaced nara may take to upload its last changes. It may have to reconnect its tunnel. */
const finalSyncTimeoutMs = 10_000;
const restoreBackoff = { firstMs: 1000, maxMs: 15_000 };
/** The server forgets an erasure after a year, and the device must not upload the nara even then. */
const erasedFlagOf = ({ id }: Identity): string => `erased ${id}`;

export type NaraRunner = ReturnType<typeof createNaraRunner>;

export function createNaraRunner(parts: NaraRunnerParts) {
  const { clock, random, store, locks, cookie, texts } = parts;
  const queue = createWorkQueue((why) => parts.log({ level: "error", service: "host", text: why }));
  let phase: Phase = { is: "stopped" };
  let isStarted = false;
  let origin = "";
  /** A nara whose name is new to the server joins the village of the nara with this name. */
  let invitedBy: string | undefined;
  /** Counts stops. Asynchronous work compares it, because it must not start a nara after a stop. */
  let stops = 0;
  /** The id of the nara that the recovery cookie has restored. */
  let restoredId: string | undefined;

  const enter = (next: Phase): void => {
    phase = next;
    parts.onState();
  };

  const lockOf = async (identity: Identity): Promise<string> =>
    `${parts.workerName} ${(await parts.maker).publicKeyOf(identity)}`;

  const hasSameLock = async (one: Identity, other: Identity): Promise<boolean> =>
    (await lockOf(one)) === (await lockOf(other));

  const load = (): Promise<LoadedIdentity> => loadIdentity(store, random, texts());

  /** No nara is born while there may be a cookie, because the newborn's cookie would overwrite it. */
  const restoreAndRun = async (
    hello: StartingHello,
    stopsBefore: number,
    retries = 0,
  ): Promise<void> => {
    if ((await store.read()).is !== "none") return runStored(stopsBefore, hello.copy);
    const restored = await cookie.restore();
    if (stopsBefore !== stops) return;
    if (restored.ok) {
      restoredId = restored.value?.id;
      if (restored.value !== undefined) await store.writeIfNone(namedSoulOf(restored.value));
      else if (hello.bringsNara) return enter({ is: "no-nara", reason: "requested" });
      return runStored(stopsBefore, hello.copy);
    }
    const waiting: Phase = { is: "no-nara", reason: restored.refusal };
    enter(waiting);
    if (restored.refusal === "erased") return void cookie.remove();
    const retry = async (): Promise<void> => {
      if (phase === waiting) await restoreAndRun(hello, stopsBefore, retries + 1);
    };
    clock.after(backoffMs(restoreBackoff, retries), () => void queue.run(retry));
  };

  /** Runs the stored nara. If another host runs it, waits until that host ends. */
  const runStored = async (stopsBefore: number, copy?: NaraCopy): Promise<void> => {
    const loaded = await load();
    if (stopsBefore !== stops) return;
    if (!loaded.ok) return enter({ is: "soul-unreadable", ...loaded.refusal });
    const identity = loaded.value;
    const lock = await lockOf(identity);
    const unlock = await locks.tryTake(lock);
    if (stopsBefore !== stops) return unlock?.();
    const continuation = copy?.naraId === identity.id ? copy : undefined;
    if (unlock !== undefined) return run(identity, unlock, stopsBefore, continuation);
    const onTaken = (taken: Cancel): void => {
      void queue.run(() => takeOver(identity, taken, stopsBefore));
    };
    enter({ is: "elsewhere", identity, stopWaiting: locks.take(lock, onTaken) });
  };

  /** The other host ended. It may have stored another identity since this one began to wait. */
  const takeOver = async (
    expected: Identity,
    unlock: Cancel,
    stopsBefore: number,
  ): Promise<void> => {
    const loaded = await load();
    const isExpected = loaded.ok && (await hasSameLock(loaded.value, expected));
    if (stopsBefore === stops && isExpected) return run(loaded.value, unlock, stopsBefore);
    unlock();
    if (stopsBefore === stops) await runStored(stopsBefore);
  };

  const run = async (
    identity: Identity,
    unlock: Cancel,
    stopsBefore: number,
    { life, memories }: Continuation = {},
    villageVisit?: VillageVisit,
  ): Promise<void> => {
    await migrateDevice(parts, identity);
    const stored = await store.readSettings();
    const maker = await parts.maker;
    const isErased = (await parts.storage.get(erasedFlagOf(identity))) !== undefined;
    if (stopsBefore !== stops) return unlock();
    if (isErased) return enter({ is: "erased", identity, unlock });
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
    if (stopsBefore !== stops) {
      await waitAtMost(clock, stopTimeoutMs, nara.stop());
      return unlock();
    }
    // Deletes replaced souls that nobody wanted back.
    void recentlyReplaced(store, msOf(clock.nowNs()));
    const watches = [
      nara.watch((delta) => parts.onDelta(delta, nara)),
      nara.strangers.onChange(parts.onState),
      nara.outbox.onChange(parts.onState),
      cookie.follow(nara),
    ];
    const stopWatching = (): void => {
      for (const cancel of watches) cancel();
    };
    enter({ is: "running", identity, nara, settings, villageVisit, stopWatching, unlock });
    if (memories !== undefined) void importEvents(memories, nara, () => isRunning(nara), texts());
  };

  const startSettingsOf = (settings: Settings, villageVisit: VillageVisit | undefined) => {
    const village = villageVisit?.village ?? villageOf(parts.workerName);
    return { ...startSettings(settings, origin, parts.deviceGib, village), invitedBy };
  };

  const copyOf = async ({ identity, nara, villageVisit }: Running): Promise<NaraCopy> => ({
    naraId: identity.id,
    life: nara.life(),
    memories: villageVisit?.memories ?? (await exportEvents(nara.memories(), clock)),
  });

  const isRunning = (nara: HostedNara): boolean => phase.is === "running" && phase.nara === nara;

  /** The lock stays taken. Otherwise another host of this browser would run the nara again. */
  const leaveToOtherDevice = async (nara: HostedNara): Promise<void> => {
    const old = phase;
    if (old.is !== "running" || old.nara !== nara) return;
    const { identity, unlock } = old;
    const continuation = await copyOf(old);
    if (!isRunning(nara)) return;
    old.stopWatching();
    const { state, isEnabled } = nara.view().sync;
    const isSyncOff = !isEnabled || state === "unsupported";
    enter({ is: "on-other-device", identity, isSyncOff, continuation, unlock });
    // The device may have been offline until now. The other one pulls when it gets its tunnel back.
    if (state === "syncing" || state === "offline")
      await waitAtMost(clock, finalSyncTimeoutMs, nara.syncNow());
    await waitAtMost(clock, stopTimeoutMs, nara.stopWithoutChau());
  };

  /** Nothing is deleted yet: the operator may have erased the nara, and replaced naras would be lost too. */
  const noticeErasure = async (nara: HostedNara): Promise<void> => {
    const [old, stopsBefore] = [phase, stops];
    if (old.is !== "running" || old.nara !== nara) return;
    await stopNara(old);
    await markErased(old, stopsBefore);
    parts.onState();
  };

  const markErased = async ({ identity, unlock }: Running, stopsBefore: number): Promise<void> => {
    await parts.storage.set(erasedFlagOf(identity), true);
    if (stopsBefore === stops) phase = { is: "erased", identity, unlock };
    else unlock();
  };

  const erase = async (): Promise<Outcome<void>> => {
    const [old, stopsBefore] = [phase, stops];
    if (old.is !== "running") return refuse(whyNoNara(old, texts()));
    if (old.villageVisit !== undefined || old.nara.serverState() === "disconnected") {
      const { plaza } = old.nara.view();
      const block = plaza.state === "offline" ? parseBlockedReason(plaza.reason) : undefined;
      if (block === undefined) return refuse(texts().host.eraseOffline);
      const { contact } = block;
      return refuse(
        texts().host.eraseBlocked +
          (contact === undefined ? "" : ` ${texts().host.operatorContact} ${contact}`),
      );
    }
    if (old.nara.serverState() === "unsupported") return signOut(true);
    old.stopWatching();
    phase = { is: "stopped" };
    const erased = await old.nara.erase();
    if (!erased.ok) {
      // If only the response was lost, the nara learns of its erasure when it reconnects.
      await run(old.identity, old.unlock, stopsBefore);
      return refuse(texts().host[erased.refusal === "quota" ? "eraseQuota" : "eraseOffline"]);
    }
    await markErased(old, stopsBefore);
    return signOut();
  };

  const useHere = async (): Promise<Outcome<void>> => {
    const old = phase;
    if (old.is === "on-other-device") await run(old.identity, old.unlock, stops, old.continuation);
    return accept(undefined);
  };

  const signOut = async (isErased = phase.is === "erased"): Promise<Outcome<void>> => {
    const [old, stopsBefore] = [phase, stops];
    if (!("unlock" in old)) return refuse(whyNoNara(old, texts()));
    // Only the server can delete the cookie. If it stayed, it would sign the next visitor in.
    const isCookieHarmless = (await cookie.remove()) || old.is === "erased";
    if (!isCookieHarmless) return refuse(texts().host.signOutOffline);
    if (old.is === "running") {
      // Pages also cancel the browser's subscription, so a failure only leaves a dead entry at the server.
      await waitAtMost(clock, stopTimeoutMs, old.nara.unsubscribePush());
      if (stopsBefore === stops) await stopNara(old);
    }
    const isCleared = await parts.storage.clear();
    const result = isCleared ? accept(undefined) : refuse(texts().host.signOutFailed);
    if (stopsBefore !== stops) return result;
    if (isCleared) {
      old.unlock();
      enter({ is: "signed-out", isErased });
      enter({ is: "no-nara", reason: "requested" });
    } else await run(old.identity, old.unlock, stopsBefore);
    return result;
  };

  const goToVillage = async (village: string): Promise<Outcome<void>> => {
    const stopsBefore = stops;
    const old = phase;
    if (old.is !== "running") return refuse(whyNoNara(old, texts()));
    if (village === (old.villageVisit?.village ?? "")) return accept(undefined);
    if (village !== "" && !isGeneratedName(old.identity.name)) {
      return refuse(texts().host.hiddenName(old.identity.name));
    }
    const { memories } = await copyOf(old);
    if (stopsBefore !== stops || !isRunning(old.nara)) return refuse(whyNoNara(phase, texts()));
    await stopNara(old);
    const [continuation, villageVisit] =
      village === "" ? [{ memories }, undefined] : [{}, { village, memories }];
    await run(old.identity, old.unlock, stopsBefore, continuation, villageVisit);
    return accept(undefined);
  };

  /** Stops the nara but keeps its lock, which the caller releases or hands on. */
  const stopNara = async (
    { nara, stopWatching }: Running,
    continuesElsewhere = false,
  ): Promise<void> => {
    stopWatching();
    phase = { is: "stopped" };
    await waitAtMost(
      clock,
      stopTimeoutMs,
      continuesElsewhere ? nara.stopWithoutChau() : nara.stop(),
    );
  };

  const changeIdentity = async (
    next: Identity,
    { continuation, discardsNewborn }: ChangeIdentityOptions = {},
  ): Promise<Outcome<void>> => {
    const stopsBefore = stops;
    const old = phase;
    if (old.is === "stopped" || old.is === "elsewhere") return refuse(whyNoNara(old, texts()));
    const isSame = "identity" in old && isSameIdentity(next, old.identity);
    if (isSame && old.is === "running" && continuation === undefined) return accept(undefined);
    if (!("identity" in old) && (await isReadableNow())) {
      await runStored(stopsBefore);
      return refuse(texts().host.storedMeanwhile);
    }
    const keepsLock = "identity" in old && (await hasSameLock(old.identity, next));
    const unlock = keepsLock ? old.unlock : await locks.tryTake(await lockOf(next));
    if (unlock === undefined) return refuse(texts().host.closeOtherTab(next.name));
    const replaced = isSame || !("identity" in old) ? undefined : old.identity;
    const isDiscarded =
      old.is === "erased" ||
      (discardsNewborn &&
        old.is === "running" &&
        parts.storage.state() === "working" &&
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
    if (stopsBefore === stops && "identity" in old) {
      if (old.is === "running") await stopNara(old, isSame);
      if (!keepsLock) old.unlock();
    }
    if (old.is === "erased" && !keepsLock) await deleteUserData(parts, old.identity);
    // The next nara sets its own cookie once it syncs, which also repairs a failure of this request.
    if (replaced !== undefined || (old.is === "no-nara" && old.reason === "not-found"))
      void cookie.remove();
    // The server remembers villages by name, and a renamed nara wants to stay in its own.
    invitedBy = replaced?.name ?? invitedBy;
    await run(next, unlock, stopsBefore, continuation);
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

  const restart = async (): Promise<void> => {
    const [old, stopsBefore] = [phase, stops];
    if (old.is !== "running") return;
    await stopNara(old);
    await run(old.identity, old.unlock, stopsBefore, {}, old.villageVisit);
  };

  const changeSetting = async ({ setting, value }: SettingChange): Promise<Outcome<void>> => {
    const stopsBefore = stops;
    const old = phase;
    if (old.is !== "running") return refuse(whyNoNara(old, texts()));
    const settings: Settings = { ...old.settings, [setting]: value };
    const plaza = checkPlazaUrl(settings.plazaUrl, origin, texts());
    if (!plaza.ok) return plaza;
    const apply = howToApply[setting];
    if (apply === "restart" && value === old.settings[setting]) return accept(undefined);
    await store.writeSettings(settings);
    if (stopsBefore !== stops) return accept(undefined);
    if (apply === "restart") {
      await restart();
      return accept(undefined);
    }
    apply(old.nara, startSettingsOf(settings, old.villageVisit));
    enter({ ...old, settings });
    return accept(undefined);
  };

  return {
    state: (): HostState => stateOf(phase, parts.storage.state(), restoredId),

    /**
     * Starts the stored nara if it was not started yet. If none is stored, it tries the recovery cookie,
     * and then creates one, unless the person brings one.
     * If the copy is of this nara, the nara continues with its life and memories.
     */
    start: (hello: StartingHello) => {
      if (isStarted) return;
      isStarted = true;
      origin = hello.origin;
      invitedBy = inviterIn(hello.invitation);
      const stopsBefore = stops;
      void queue.run(() => restoreAndRun(hello, stopsBefore));
    },

    /** Says chau before it returns, because the worker may end now. Then disconnects and unlocks. */
    stop: async (): Promise<void> => {
      const old = phase;
      phase = { is: "stopped" };
      isStarted = false;
      stops += 1;
      if (old.is === "elsewhere") old.stopWaiting();
      if (old.is === "on-other-device" || old.is === "erased") old.unlock();
      if (old.is !== "running") return;
      old.stopWatching();
      const stopping = old.nara.stop();
      await queue.run(async () => {
        await waitAtMost(clock, stopTimeoutMs, stopping);
        old.unlock();
      });
    },

    /** The nara that runs here. The refusal says why there is none. */
    nara: (): Outcome<HostedNara> =>
      phase.is === "running" ? accept(phase.nara) : refuse(whyNoNara(phase, texts())),
    /** The identity of the nara that runs here or in another host. The refusal says why there is none. */
    identity: (): Outcome<Identity> =>
      "identity" in phase ? accept(phase.identity) : refuse(whyNoNara(phase, texts())),
    isRunning,
    /** Runs the work after all earlier work. Undefined if it threw an error, which is in the log. */
    inTurn: queue.run,
    /**
     * Stores another identity and runs it instead. With a `continuation`, the nara goes on with its
     * settings, life and memories. Call it inside `inTurn` only.
     */
    changeIdentity,
    /** Runs the nara here again that another device has taken over. Call it inside `inTurn` only. */
    useHere,
    /** Stops the nara, and deletes the cookie and all stored data. Call it inside `inTurn` only. */
    signOut: (): Promise<Outcome<void>> => signOut(),
    /** Erases the nara at its server, and then signs out. Call it inside `inTurn` only. */
    erase,
    /**
     * Brings the nara to the village of a website, or back to its plaza if that is "". Back on its plaza,
     * it has its earlier memories, and none from the village. Call it inside `inTurn` only.
     */
    goToVillage,
    /** With it, another host continues the nara. Undefined if it does not run here. */
    copy: async (): Promise<NaraCopy | undefined> =>
      phase.is === "running" ? copyOf(phase) : undefined,
    /** Starts the nara again, without its memories. Call it inside `inTurn` only. */
    restart,
    /** Stores a setting and applies it to the running nara. Call it inside `inTurn` only. */
    changeSetting,
  };
}

function whyNoNara(phase: Phase, { host }: Texts): string {
  if (phase.is === "elsewhere") return host.useOtherTab(phase.identity.name);
  if (phase.is === "on-other-device") return host.onOtherDevice(phase.identity.name);
  return phase.is === "stopped" || phase.is === "signed-out" ? host.starting : host.noNara;
}

function stateOf(phase: Phase, storage: StorageState, restoredId: string | undefined): HostState {
  switch (phase.is) {
    case "stopped":
      return { status: "starting" };
    case "no-nara":
      return { status: "no-nara", reason: phase.reason };
    case "signed-out":
      return { status: "signed-out", isErased: phase.isErased };
    case "soul-unreadable":
      return { status: "soul-unreadable", stored: phase.stored, why: phase.why };
    case "erased":
    case "elsewhere":
      return { status: phase.is, name: phase.identity.name };
    case "on-other-device":
      return { status: "on-other-device", name: phase.identity.name, isSyncOff: phase.isSyncOff };
    case "running":
      return {
        status: "running",
        outbox: phase.nara.outbox.postcards(),
        view: phase.nara.view(),
        settings: phase.settings,
        storage,
        isRestored: phase.identity.id === restoredId,
        village: phase.villageVisit?.village ?? "",
      };
  }
}
