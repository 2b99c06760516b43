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
  isTransient,
  type Launch,
  type NoNaraError,
  noNaraError,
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
  /** True if the user has just presented the soul, which overrides any earlier sign-out of this device. */
  readonly isSignIn?: boolean;
  /** Erases the current nara, instead of archiving it. */
  readonly erasesCurrent?: boolean;
}

type ChangeError =
  | NoNaraError
  | PlazaUrlError
  | CommandError
  | Failure<"storage-unreadable" | "stored-meanwhile" | "sign-out-offline" | "sign-out-failed">
  | Failure<"erase-offline" | "erase-quota" | "erase-unconfirmed" | "replaced-signed-out">
  | { readonly code: "erase-blocked"; readonly contact: string | undefined }
  | {
      readonly code: "close-other-tab" | "name-taken" | "hidden-name" | "erase-replaced-failed";
      readonly name: string;
    };
export type ChangeResult = Result<void, ChangeError>;

export type Running = StateOf<"running">;

export async function changeIdentity(
  context: RunnerContext,
  next: Identity,
  { settings, isSignIn = false, erasesCurrent = false }: ChangeIdentityOptions = {},
): Promise<ChangeResult> {
  const { machine } = context;
  const old = machine.state();
  if (isTransient(old) || old.status === "elsewhere") return err(noNaraError(old));
  const current = "identity" in old ? old.identity : undefined;
  const isSame = current !== undefined && isSameIdentity(next, current);
  // A nara without a connection may have been signed out, which a sign-in must override.
  const isCurrent =
    old.status === "running" && !(isSignIn && awaitsConnection(old.nara.serverState()));
  if (isSame && isCurrent && settings === undefined) return ok(undefined);
  // Another tab may have stored a soul in the meantime.
  if (current === undefined && (await hasValidSoul(context.store))) {
    await machine.send({ type: "load" });
    return err({ code: "stored-meanwhile" });
  }
  const lock = await lockOf(context, next);
  if (!(await machine.tryLock(lock))) return err({ code: "close-other-tab", name: next.name });
  const replaced = isSame ? undefined : current;
  if (erasesCurrent) {
    const erased =
      old.status === "running" ? await eraseOnServer(context, old) : err(noNaraError(old));
    if (!erased.ok) return erased;
  }
  // A guest is replaced once the app has adopted it. An embed could never remove an archived soul.
  const isDiscarded = erasesCurrent || villageOf(context.workerName) !== undefined;
  const written = await replaceSoul(context, next, isDiscarded ? undefined : replaced, settings);
  if (!written.ok) return written;
  await suspend(context, isSame ? "silent" : "chau");
  // Delete the obsolete cookie. A failure can be ignored, because the new nara overwrites the
  // cookie when it first syncs its user data with the server.
  if (replaced !== undefined || (old.status === "no-nara" && old.reason === "not-found"))
    void context.cookie.remove();
  context.replacedName = replaced?.name ?? context.replacedName;
  await prepareData(context, next, replaced, isSignIn);
  return run(context, { identity: next, lock });
}

/** Updates the stored data of the two naras, neither of which is running. */
async function prepareData(
  context: RunnerContext,
  next: Identity,
  replaced: Identity | undefined,
  isSignIn: boolean,
): Promise<void> {
  const { naraFactory, ...stored } = await context.loadRuntime();
  const deps = { ...context, naraFactory };
  // A nara that takes its next name keeps its key, and still needs its cache.
  if (replaced !== undefined && naraFactory.publicKeyOf(replaced) !== naraFactory.publicKeyOf(next))
    await stored.deleteCache(deps, replaced);
  if (!next.isNewborn) await stored.markNameEstablished(deps, next);
  if (isSignIn) await stored.becomeNewDevice(deps, next);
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
 * Stops the nara and erases it on its server, if that stores anything. After an error, it runs again.
 *
 * @param eraseOthers runs first, once nothing is known to prevent the erasure
 * @returns whether a server has erased it
 */
export async function eraseOnServer(
  context: RunnerContext,
  old: Running,
  eraseOthers?: () => Promise<ChangeResult>,
): Promise<Result<boolean, ChangeError>> {
  if (old.villageVisit !== undefined || awaitsConnection(old.nara.serverState()))
    return err(eraseUnavailableError(old.nara));
  if (old.nara.serverState() === "unsupported") return ok(false);
  const others = await eraseOthers?.();
  if (others?.ok === false) return others;
  await suspend(context, "by-caller");
  const erased = await old.nara.erase();
  if (!erased.ok) {
    // Restart the nara. If the erasure succeeded and only the response was lost, the nara finds
    // out when it reconnects.
    await run(context, old);
    return err({ code: erased.error === "quota" ? "erase-quota" : "erase-unconfirmed" });
  }
  await context.store.markErased(old.identity);
  return ok(true);
}

/** Exports the state from which the nara can resume, without the events of a website village. */
export async function copyOf({
  identity,
  nara,
  villageVisit,
}: Running): Promise<Result<NaraCopy, CommandError>> {
  const life = nara.life();
  const exported = villageVisit
    ? ok({ dump: villageVisit.memories })
    : await nara.exportEvents(true);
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
export const suspend = ({ machine }: RunnerContext, stopMode: StopMode = "chau"): Promise<void> =>
  machine.send({ type: "suspend", stopMode });

/** Starts a nara whose lock is held. A failure to start is reported through the state. */
export const run = (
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
