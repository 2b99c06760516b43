/**
 * The changes (runner-changes.ts) after which this device no longer has a nara: signing out and
 * erasing, here or from elsewhere.
 */

import { err, ok } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import type { Settings } from "../storage/settings.ts";
import {
  type ChangeResult,
  eraseOnServer,
  type RunnerContext,
  type Running,
  run,
  startSettingsOf,
  suspend,
} from "./runner-changes.ts";
import { type Claim, isIn, noNaraError, type StateOf } from "./runner-states.ts";

/** How long signing out waits for each thing that it would like to tell the server. */
const noticeTimeoutMs = 3000;

/**
 * Stops a nara that the server reports as erased. The operator may have erased it without the
 * user's consent, so local data is kept until the user removes it.
 */
export async function handleErasure(context: RunnerContext, old: Claim): Promise<void> {
  await suspend(context);
  await context.store.markErased(old.identity);
  await context.machine.send({ type: "erased" });
}

/** Deletes a nara that another device has signed out here. It says no chau, because it lives on there. */
export async function handleSignOut(context: RunnerContext, old: Claim): Promise<void> {
  await suspend(context, "silent");
  await context.store.markSignedOut(old.identity);
  const isCleared = await clearExceptReplaced(context, old.identity);
  // A cookie that stays is harmless, because the server no longer has its soul.
  await waitAtMost(context.clock, noticeTimeoutMs, context.cookie.remove());
  await context.machine.send(
    isCleared
      ? { type: "cleared", reason: "by-other-device" }
      : { type: "unreadable", error: { code: "storage-unreadable" } },
  );
}

/** Erases the nara and those that it has replaced. They go first, because a retry needs a nara. */
export async function erase(context: RunnerContext, old: Running): Promise<ChangeResult> {
  const erased = await eraseOnServer(context, old, async () => {
    const souls = await context.store.readReplaced();
    if (!souls.ok) return souls;
    for (const soul of souls.value) {
      const identity = identityOf(soul);
      const result = identity.ok && (await eraseReplaced(context, identity.value, soul.settings));
      // A nara that has signed this device out is no longer this user's to delete.
      if (result && !result.ok && result.error.code !== "replaced-signed-out") return result;
    }
    return ok(undefined);
  });
  return erased.ok ? signOut(context, erased.value) : erased;
}

/** Erases a replaced nara on its server, unless it is the current nara under another name. */
export async function eraseReplaced(
  context: RunnerContext,
  identity: Identity,
  settings: Settings,
): Promise<ChangeResult> {
  const { naraFactory } = await context.loadRuntime();
  const current = context.machine.state();
  const isCurrent =
    "identity" in current &&
    naraFactory.publicKeyOf(current.identity) === naraFactory.publicKeyOf(identity);
  const wasErased = await context.store.isErased(identity);
  if (isCurrent || (wasErased.ok && wasErased.value)) return ok(undefined);
  const erased = await naraFactory.erase?.(identity, startSettingsOf(context, { settings }));
  if (erased?.ok) await context.store.markErased(identity);
  else if (erased?.error === "signed-out") return err({ code: "replaced-signed-out" });
  else if (erased !== undefined && erased.error !== "unsupported")
    return err({ code: "erase-replaced-failed", name: identity.name });
  return ok(undefined);
}

export async function signOut(context: RunnerContext, hasErased = false): Promise<ChangeResult> {
  const { machine, cookie, clock, storage } = context;
  const old = machine.state();
  if (!isIn(old, "running", "suspended", "on-other-device", "erased")) return err(noNaraError(old));
  const isErased = hasErased || old.status === "erased";
  // Only the server can delete the HttpOnly cookie. Abort if the request fails, because the
  // cookie would sign in the next user of this browser.
  const isCookieHarmless = (await cookie.remove()) || isErased;
  if (!isCookieHarmless) return err({ code: "sign-out-offline" });
  if (old.status === "running") {
    // A failure is harmless: pages also cancel the browser's push subscription, so the server
    // only retains a stale entry.
    await waitAtMost(clock, noticeTimeoutMs, old.nara.unsubscribePush());
  }
  await suspend(context);
  if (isIn(old, "running", "on-other-device")) await leaveDeviceList(context, old);
  // Removing a nara that was deleted elsewhere must not cost the user the naras that it replaced.
  const isCleared = await (old.status === "erased"
    ? clearExceptReplaced(context, old.identity)
    : storage.clear());
  if (isCleared)
    return ok(await machine.send({ type: "cleared", reason: isErased ? "erased" : "requested" }));
  await run(context, old);
  return err({ code: "sign-out-failed" });
}

/** Tells the user's other devices that this one is gone. If that fails, it stays in their list. */
async function leaveDeviceList(
  context: RunnerContext,
  { identity, settings }: StateOf<"running" | "on-other-device">,
): Promise<void> {
  const { naraFactory, unlistStoredDevice } = await context.loadRuntime();
  if (!(await unlistStoredDevice({ ...context, naraFactory }, identity))) return;
  let end = (): void => {};
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  const handover = naraFactory.createHandover?.(identity, startSettingsOf(context, { settings }), {
    mayOfferSync: true,
    onStatus: ({ unsent }) => unsent === "changes" || end(),
    onErased: end,
    onSignedOut: end,
  });
  if (handover === undefined) return;
  handover.start();
  await waitAtMost(context.clock, noticeTimeoutMs, ended);
  await handover.stop();
}

async function clearExceptReplaced(context: RunnerContext, identity: Identity): Promise<boolean> {
  const { naraFactory, ...stored } = await context.loadRuntime();
  return stored.clearExceptReplaced({ ...context, naraFactory }, identity);
}
