/**
 * The changes that a user, the server or another device can make to the runner's nara. A change
 * checks its preconditions, updates the storage, and sends events to the machine (runner-states.ts).
 *
 * A stop does not cancel a change, so nothing is left half written. The stopped machine ignores the
 * change's remaining events, and retains the lock until the change is complete.
 */

import { awaitsConnection } from "../../app/base/server-api.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import {
  type Identity,
  identityOf,
  withNextName,
  withNextSuitableName,
} from "../../nara/identity/identity.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import type { CommandError } from "../../nara/runtime/service-api.ts";
import { noticesClout } from "../../nara/trust/personality-filter.ts";
import { villageOf } from "../base/worker-names.ts";
import {
  type HostedNara,
  type PlazaUrlError,
  type StartSettings,
  settingAppliers,
  startSettings,
  validatePlazaUrl,
} from "../hosted-nara/hosted-nara.ts";
import type { NaraCopy } from "../messaging/messages.ts";
import type { SettingChange, Settings } from "../storage/settings.ts";
import { isSameIdentity, namedSoulOf, type SoulStore } from "../storage/soul-store.ts";
import type { RunnerMachine } from "./runner-machine.ts";
import { lockOf, type NaraRunnerDeps, readStartConditions } from "./runner-startup.ts";
import {
  type Claim,
  isIn,
  isTransient,
  type Launch,
  type NoNaraError,
  noNaraError,
  type RunnerState,
  type StateOf,
  type StopMode,
} from "./runner-states.ts";

/** The runner's dependencies, and the data that outlives its states. */
export interface RunnerContext extends NaraRunnerDeps {
  readonly machine: RunnerMachine;
  /** The origin of the pages. */
  origin: string;
  /** The invitation code that the first page was opened with. */
  invitation?: string | undefined;
  /** The name of the nara that was last replaced. */
  replacedName?: string | undefined;
}

export interface ChangeIdentityOptions {
  /** The settings with which the next nara starts, in place of the current ones. */
  readonly settings?: Settings;
}

type ChangeError =
  | NoNaraError
  | PlazaUrlError
  | CommandError
  | Failure<"storage-unreadable" | "stored-meanwhile" | "sign-out-offline" | "sign-out-failed">
  | Failure<"erase-offline" | "erase-quota" | "erase-unconfirmed">
  | { readonly code: "erase-blocked"; readonly contact: string | undefined }
  | { readonly code: "close-other-tab" | "name-taken" | "hidden-name"; readonly name: string };
export type ChangeResult = Result<void, ChangeError>;

type Running = StateOf<"running">;

const unsubscribeTimeoutMs = 3000;

export async function changeIdentity(
  context: RunnerContext,
  next: Identity,
  { settings }: ChangeIdentityOptions = {},
): Promise<ChangeResult> {
  const { machine } = context;
  const old = machine.state();
  if (isTransient(old) || old.status === "elsewhere") return err(noNaraError(old));
  const current = "identity" in old ? old.identity : undefined;
  const isSame = current !== undefined && isSameIdentity(next, current);
  if (isSame && old.status === "running" && settings === undefined) return ok(undefined);
  // Another tab may have stored a soul in the meantime.
  if (current === undefined && (await hasValidSoul(context.store))) {
    await machine.send({ type: "load" });
    return err({ code: "stored-meanwhile" });
  }
  const lock = await lockOf(context, next);
  if (!(await machine.tryLock(lock))) return err({ code: "close-other-tab", name: next.name });
  const replaced = isSame ? undefined : current;
  // A guest is replaced once the app has adopted it. An embed could never remove an archived soul.
  const isDiscarded = villageOf(context.workerName) !== undefined;
  const written = await replaceSoul(context, next, isDiscarded ? undefined : replaced, settings);
  if (!written.ok) return written;
  await suspend(context, isSame ? "silent" : "chau");
  // Delete the obsolete cookie. A failure can be ignored, because the new nara overwrites the
  // cookie when it first syncs its user data with the server.
  if (replaced !== undefined || (old.status === "no-nara" && old.reason === "not-found"))
    void context.cookie.remove();
  context.replacedName = replaced?.name ?? context.replacedName;
  const { naraFactory, deleteCache, markNameEstablished } = await context.loadRuntime();
  // A nara that takes its next name keeps its key, and still needs its cache.
  if (replaced !== undefined && naraFactory.publicKeyOf(replaced) !== naraFactory.publicKeyOf(next))
    await deleteCache({ ...context, naraFactory }, replaced);
  if (!next.isNewborn) await markNameEstablished({ ...context, naraFactory }, next);
  return run(context, { identity: next, lock });
}

/**
 * Restarts the nara under another name, because its name is taken. It keeps its key, and so its lock
 * and its data. Nothing is lost, so nothing is archived.
 */
export async function takeNextName(
  context: RunnerContext,
  old: Running,
  ownedName?: string,
): Promise<ChangeResult> {
  const identity =
    withNextSuitableName(old.identity, ownedName, noticesClout) ??
    withNextName(old.identity, ownedName);
  if (identity === undefined) return err({ code: "name-taken", name: old.identity.name });
  await suspend(context);
  await context.store.write(namedSoulOf(identity));
  return run(context, { identity, lock: old.lock });
}

export async function restart(context: RunnerContext, old: Running): Promise<ChangeResult> {
  await suspend(context);
  return run(context, old, { villageVisit: old.villageVisit });
}

export async function changeSetting(
  context: RunnerContext,
  old: Running,
  { setting, value }: SettingChange,
): Promise<ChangeResult> {
  const signal = context.machine.signal();
  const settings: Settings = { ...old.settings, [setting]: value };
  const plaza = validatePlazaUrl(settings.plazaUrl, context.origin);
  if (!plaza.ok) return plaza;
  const apply = settingAppliers[setting];
  if (apply === "restart" && value === old.settings[setting]) return ok(undefined);
  await context.store.writeSettings(settings);
  if (apply === "restart") return restart(context, old);
  if (!signal.aborted) apply(old.nara, startSettingsOf(context, { ...old, settings }));
  return ok(await context.machine.send({ type: "configured", settings }));
}

export async function goToVillage(
  context: RunnerContext,
  old: Running,
  village: string | undefined,
): Promise<ChangeResult> {
  if (village === old.villageVisit?.village) return ok(undefined);
  if (village !== undefined && !isGeneratedName(old.identity.name))
    return err({ code: "hidden-name", name: old.identity.name });
  const signal = context.machine.signal();
  const copy = await copyOf(old);
  if (!copy.ok) return copy;
  if (signal.aborted) return err({ code: "starting" });
  const { memories } = copy.value;
  await suspend(context);
  return run(
    context,
    old,
    village === undefined
      ? { continuation: { memories } }
      : { villageVisit: { village, memories } },
  );
}

/**
 * Stops the nara because another device has opened it. The lock stays held, so that no other host
 * in this browser restarts the nara.
 */
export async function yieldToOtherDevice(context: RunnerContext, old: Running): Promise<void> {
  const copy = await copyOf(old);
  const continuation = copy.ok ? copy.value : { life: old.nara.life() };
  const { state, isEnabled } = old.nara.view().sync;
  // A website village has no sync, which says nothing about the nara's own server.
  const mayOfferSync = state !== "unsupported" || old.villageVisit !== undefined;
  await suspend(context, "silent");
  await context.machine.send({
    type: "displaced",
    continuation,
    settings: old.settings,
    mayOfferSync,
    handover: { isSyncOff: !isEnabled || !mayOfferSync },
  });
}

export async function useHere(context: RunnerContext): Promise<ChangeResult> {
  const old = context.machine.state();
  if (old.status !== "on-other-device") return ok(undefined);
  return run(context, old, { continuation: old.continuation });
}

/**
 * Stops a nara that the server reports as erased. The operator may have erased it without the
 * user's consent, so local data is kept until the user removes it.
 */
export async function handleErasure(context: RunnerContext, old: Claim): Promise<void> {
  await suspend(context);
  await context.store.markErased(old.identity);
  await context.machine.send({ type: "erased" });
}

export async function erase(context: RunnerContext, old: Running): Promise<ChangeResult> {
  const { store } = context;
  if (old.villageVisit !== undefined || awaitsConnection(old.nara.serverState()))
    return err(eraseUnavailableError(old.nara));
  if (old.nara.serverState() === "unsupported") return signOut(context);
  await suspend(context, "by-caller");
  const erased = await old.nara.erase();
  if (!erased.ok) {
    // Restart the nara. If the erasure succeeded and only the response was lost, the nara finds
    // out when it reconnects.
    await run(context, old);
    return err({ code: erased.error === "quota" ? "erase-quota" : "erase-unconfirmed" });
  }
  await store.markErased(old.identity);
  return signOut(context, { isErased: true });
}

export async function signOut(
  context: RunnerContext,
  options?: { readonly isErased: true },
): Promise<ChangeResult> {
  const { machine, cookie, clock } = context;
  const old = machine.state();
  if (!isIn(old, "running", "suspended", "on-other-device", "erased")) return err(noNaraError(old));
  const isErased = options?.isErased ?? old.status === "erased";
  // Only the server can delete the HttpOnly cookie. Abort if the request fails, because the
  // cookie would sign in the next user of this browser.
  const isCookieHarmless = (await cookie.remove()) || isErased;
  if (!isCookieHarmless) return err({ code: "sign-out-offline" });
  if (old.status === "running") {
    // A failure is harmless: pages also cancel the browser's push subscription, so the server
    // only retains a stale entry.
    await waitAtMost(clock, unsubscribeTimeoutMs, old.nara.unsubscribePush());
  }
  await suspend(context);
  if (await clearDevice(context, old)) return ok(await machine.send({ type: "cleared", isErased }));
  await run(context, old);
  return err({ code: "sign-out-failed" });
}

/** Removing a nara that was deleted elsewhere must not cost the user the naras that it replaced. */
async function clearDevice(context: RunnerContext, old: RunnerState): Promise<boolean> {
  if (old.status !== "erased") return context.storage.clear();
  const { naraFactory, clearExceptReplaced } = await context.loadRuntime();
  return clearExceptReplaced({ ...context, naraFactory }, old.identity);
}

/** Exports the state from which the nara can resume, without the events of a website village. */
export async function copyOf({
  identity,
  nara,
  villageVisit,
}: Running): Promise<Result<NaraCopy, CommandError>> {
  const life = nara.life();
  const exported = villageVisit ? ok({ dump: villageVisit.memories }) : await nara.exportEvents();
  return exported.ok ? ok({ naraId: identity.id, life, memories: exported.value.dump }) : exported;
}

export function startSettingsOf(
  { workerName, origin, deviceGib }: RunnerContext,
  { settings, villageVisit }: Launch & { readonly settings: Settings },
): StartSettings {
  const village = villageVisit?.village ?? villageOf(workerName);
  return startSettings(settings, origin, deviceGib, village);
}

/** Stops the nara or its handover, and retains its lock. */
const suspend = ({ machine }: RunnerContext, stopMode: StopMode = "chau"): Promise<void> =>
  machine.send({ type: "suspend", stopMode });

/** Starts a nara whose lock is held. A failure to start is reported through the state. */
const run = (
  { machine }: RunnerContext,
  { identity, lock }: Claim,
  launch?: Launch,
): Promise<ChangeResult> => machine.send({ type: "run", identity, lock, ...launch }).then(ok);

/**
 * Stores the next soul. The old soul and its settings are archived first, so that the user can
 * undo the replacement.
 */
async function replaceSoul(
  { store, clock }: RunnerContext,
  next: Identity,
  old: Identity | undefined,
  nextSettings: Settings | undefined,
): Promise<ChangeResult> {
  if (old !== undefined) {
    const replacedAtMs = msOf(clock.nowNs());
    // Fail while the old nara is still running, if the next one could not start.
    const conditions = await readStartConditions(store, next);
    if (!conditions.ok) return conditions;
    const { settings } = conditions.value;
    const archived = await store.addReplaced({ ...namedSoulOf(old), settings, replacedAtMs });
    if (!archived.ok) return archived;
  }
  await store.write(namedSoulOf(next));
  if (nextSettings !== undefined) await store.writeSettings(nextSettings);
  return ok(undefined);
}

async function hasValidSoul(store: SoulStore): Promise<boolean> {
  const read = await store.read();
  return read.status === "found" && identityOf(read.value).ok;
}

/** Returns why an erasure cannot reach the server. */
function eraseUnavailableError(nara: HostedNara): ChangeError {
  const { plaza } = nara.view();
  return plaza.state === "offline" && plaza.error.code === "blocked"
    ? { code: "erase-blocked", contact: plaza.error.contact }
    : { code: "erase-offline" };
}
