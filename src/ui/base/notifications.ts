/**
 * The page's side of push notifications (docs/explanation/notifications.md). They are on while the nara
 * has a subscription for this device, so all tabs agree, and another nara in this browser starts without them.
 */

import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { PushDevice } from "../../nara/base/server-api.ts";
import { viewAt } from "../../shared/addresses.ts";
import { useViews } from "./navigation.tsx";
import { type PageContext, usePage } from "./page-context.ts";
import { listen } from "./scoped.ts";

/** Browsers wait without end for a service worker or a push service. */
const subscribeTimeoutMs = 20_000;

/** For the offer and the switch. */
export function useNotifications() {
  const page = usePage();
  const { client, flags, installer } = page;
  const texts = page.catalogue.notifications;
  const [permission, setPermission] = createSignal(permissionNow());
  return {
    isOn: (): boolean => client.view.notifications.endpoint !== undefined,
    isOverQuota: (): boolean => client.view.notifications.error === "quota",
    /** Why they cannot be turned on; undefined if they can. */
    obstacle(): keyof typeof texts.obstacles | undefined {
      if (installer.way() === "ios") return "not-installed";
      if (permission() === undefined) return "unsupported";
      if (permission() === "denied") return "denied";
      return client.view.notifications.serverKey === undefined ? "no-server" : undefined;
    },
    /** Call it in the handler of a tap, or the browser does not ask the person. */
    async turnOn(): Promise<Outcome<void>> {
      setPermission(await Notification.requestPermission());
      if (permission() !== "granted") return { ok: false, refusal: texts.notAllowed };
      const device = await subscribeDevice(page);
      if (device === undefined) return { ok: false, refusal: texts.failed };
      flags.set("notifications-offered", true);
      return client.ask("subscribePush", [device]);
    },
    async turnOff(): Promise<Outcome<void>> {
      const result = await client.ask("unsubscribePush", []);
      if (result.ok) void unsubscribeBrowser();
      return result;
    },
  };
}

/** Reports the focus, renews the subscription, and opens tapped notifications. Call it once in a page. */
export function followNotifications(): void {
  const page = usePage();
  const { client } = page;
  const { open } = useViews();
  const hasFocus = trackFocus();

  // The host combines the reports of all tabs. A restarted nara has forgotten the focus, and is told again.
  const isReportedFocused = createMemo(() => client.view.notifications.isFocused);
  createEffect(
    on([hasFocus, isReportedFocused], ([focused, reported], before) => {
      const hasChanged = focused !== (before?.[0] ?? false);
      if (hasChanged || (focused && !reported)) void client.ask("setFocused", [focused]);
    }),
  );
  if (permissionNow() === undefined) return;

  const isOn = createMemo(() => client.view.notifications.endpoint !== undefined);
  const isGone = createMemo(() => client.view.notifications.error === "gone");
  const serverKey = createMemo(() => client.view.notifications.serverKey);
  const renew = async (): Promise<void> => {
    if (permissionNow() !== "granted") return void client.ask("unsubscribePush", []);
    const device = await subscribeDevice(page);
    if (device !== undefined) await client.ask("renewPush", [device]);
  };
  createEffect(
    on([isOn, serverKey, hasFocus, isGone], () => {
      if (isOn() && hasFocus()) void renew();
    }),
  );
  createEffect(() => {
    // A starting nara looks unsubscribed until it has loaded its data, which precedes fetching the key.
    if (serverKey() !== undefined && !isOn()) void unsubscribeBrowser();
  });
  createEffect(() => {
    if (isOn() && hasFocus()) closeNotifications().catch(ignore);
  });

  const openTapped = ({ data }: MessageEvent<unknown>): void => {
    const view = viewAt(String(data));
    if (view !== undefined) open(view.name, view.subject);
  };
  listen(navigator.serviceWorker, "message", openTapped);
}

/** Undefined if this browser has no Web Push. */
const permissionNow = (): NotificationPermission | undefined =>
  "PushManager" in window && "Notification" in window && navigator.serviceWorker !== undefined
    ? Notification.permission
    : undefined;

/** A window that is visible behind another one does not have the focus. */
function trackFocus(): Accessor<boolean> {
  const read = (): boolean => document.visibilityState === "visible" && document.hasFocus();
  const [hasFocus, setHasFocus] = createSignal(read());
  for (const type of ["focus", "blur", "pageshow", "visibilitychange"])
    listen(window, type, () => setHasFocus(read()));
  listen(window, "pagehide", () => setHasFocus(false));
  return hasFocus;
}

/** Subscribes if necessary. Undefined if that fails. */
async function subscribeDevice({
  client,
  catalogue,
}: PageContext): Promise<PushDevice | undefined> {
  const { serverKey, endpoint: storedEndpoint, error } = client.view.notifications;
  if (serverKey === undefined) return undefined;
  const subscription = await Promise.race([
    subscribeBrowser(serverKey, error === "gone" ? storedEndpoint : undefined).catch(ignore),
    new Promise<undefined>((resolve) => window.setTimeout(resolve, subscribeTimeoutMs)),
  ]);
  const { endpoint, keys: { p256dh, auth } = {} } = subscription?.toJSON() ?? {};
  if (endpoint === undefined || p256dh === undefined || auth === undefined) return undefined;
  return {
    subscription: { endpoint, keys: { p256dh, auth } },
    timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    language: catalogue.language,
  };
}

async function subscribeBrowser(applicationServerKey: string, goneEndpoint: string | undefined) {
  const { pushManager } = await navigator.serviceWorker.ready;
  const options = { userVisibleOnly: true, applicationServerKey };
  const current = await pushManager.subscribe(options).catch((error: unknown) => {
    // The browser has a subscription for another key (Push API §7.1).
    if (error instanceof DOMException && error.name === "InvalidStateError") return undefined;
    throw error;
  });
  // The browser returns its cached subscription even after the push service has dropped it.
  if (current !== undefined && current.endpoint !== goneEndpoint) return current;
  await unsubscribeBrowser();
  return pushManager.subscribe(options);
}

/** Stops notifications on this device even if the server is unreachable. Never rejects. */
export async function unsubscribeBrowser(): Promise<void> {
  if (permissionNow() === undefined) return;
  await navigator.serviceWorker
    .getRegistration()
    .then((registration) => registration?.pushManager.getSubscription())
    .then((subscription) => subscription?.unsubscribe())
    .catch(ignore);
}

async function closeNotifications(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  for (const shown of (await registration?.getNotifications()) ?? []) shown.close();
}

/** Some private windows forbid service workers. */
const ignore = (): undefined => undefined;
