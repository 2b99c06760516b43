/**
 * The page's side of Web Push notifications (docs/explanation/friends.md).
 *
 * Notifications count as enabled while the nara has a push subscription for this device. Because
 * the nara holds this state, all tabs agree on it, and a different nara in the same browser starts
 * with notifications off.
 */

import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import type { PushDevice } from "../../app/base/server-api.ts";
import { viewAt } from "../../shared/addresses.ts";
import { listen } from "../base/scoped.ts";
import type { ShownResult } from "../connection/nara-client.ts";
import { type PageContext, usePage } from "../context/page-context.ts";
import { useViews } from "../navigation/navigation.tsx";

/** Browsers have no timeout of their own when they wait for a service worker or a push service. */
const subscribeTimeoutMs = 20_000;

/** Returns the state and the actions for the controls that turn notifications on and off. */
export function useNotifications() {
  const page = usePage();
  const { client, flags, installer } = page;
  const texts = page.catalogue.notifications;
  const [permission, setPermission] = createSignal(permissionNow());
  // The user may have changed the permission in the browser's settings.
  listen(window, "focus", () => setPermission(permissionNow()));
  return {
    isOn: (): boolean => !client.lacks("push") && client.view.notifications.endpoint !== undefined,
    /** Returns what the switch does, or why the server does not notify this device. */
    meaning(): string {
      const { error } = client.view.notifications;
      return error === "quota" || error === "unusable" ? texts.errors[error] : texts.meaning;
    },
    /** Returns why notifications cannot be turned on, or undefined if they can. */
    obstacle(): keyof typeof texts.obstacles | undefined {
      if (client.lacks("push")) return "not-offered";
      if (permission() === undefined)
        return installer.way() === "ios" ? "not-installed" : "unsupported";
      if (permission() === "denied") return "denied";
      return client.view.notifications.serverKey === undefined ? "no-server" : undefined;
    },
    /**
     * Requests permission and subscribes. Must be called during a user gesture, or the browser
     * shows no permission prompt.
     */
    async turnOn(): Promise<ShownResult<void>> {
      setPermission(await Notification.requestPermission());
      if (permission() !== "granted") return { ok: false, error: texts.notAllowed };
      const device = await subscribeDevice(page);
      if (device === undefined) return { ok: false, error: texts.failed };
      flags.set("notifications-offered", true);
      return client.request("subscribePush", [device]);
    },
    async turnOff(): Promise<ShownResult<void>> {
      const result = await client.request("unsubscribePush", []);
      if (result.ok) void unsubscribeBrowser();
      return result;
    },
  };
}

/**
 * Reports the page's focus to the nara, renews the push subscription, and navigates when the user
 * taps a notification. Call once for each page.
 */
export function followNotifications(): void {
  const page = usePage();
  const { client } = page;
  const { open } = useViews();
  const hasFocus = trackFocus();

  // Each tab reports its focus to the nara's worker. The nara forgets these reports when it
  // restarts, so a focused tab reports again whenever the view says that no tab is focused.
  const isReportedFocused = createMemo(() => client.view.notifications.isFocused);
  createEffect(
    on([hasFocus, isReportedFocused], ([focused, reported], before) => {
      const hasChanged = focused !== (before?.[0] ?? false);
      if (hasChanged || (focused && !reported)) void client.request("setFocused", [focused]);
    }),
  );
  if (permissionNow() === undefined) return;

  const isOn = createMemo(() => client.view.notifications.endpoint !== undefined);
  const isGone = createMemo(() => client.view.notifications.error === "gone");
  const serverKey = createMemo(() => client.view.notifications.serverKey);
  const renew = async (): Promise<void> => {
    if (permissionNow() !== "granted") return void client.request("unsubscribePush", []);
    const device = await subscribeDevice(page);
    if (device !== undefined) await client.request("renewPush", [device]);
  };
  createEffect(
    on([isOn, serverKey, hasFocus, isGone], () => {
      if (isOn() && hasFocus()) void renew();
    }),
  );
  createEffect(() => {
    // `isOn` is false until a starting nara has loaded its data. The nara fetches `serverKey` after
    // loading, so `isOn` is reliable once that key is present.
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

/** Returns the notification permission, or undefined if the browser does not support Web Push. */
const permissionNow = (): NotificationPermission | undefined =>
  "PushManager" in window && "Notification" in window && navigator.serviceWorker !== undefined
    ? Notification.permission
    : undefined;

/**
 * Tracks whether the page is both visible and focused. A window that is visible behind another
 * window is not focused.
 */
function trackFocus(): Accessor<boolean> {
  const read = (): boolean => document.visibilityState === "visible" && document.hasFocus();
  const [hasFocus, setHasFocus] = createSignal(read());
  for (const type of ["focus", "blur", "pageshow", "visibilitychange"])
    listen(window, type, () => setHasFocus(read()));
  listen(window, "pagehide", () => setHasFocus(false));
  return hasFocus;
}

/**
 * Returns this device's push subscription, time zone and language, and subscribes first if
 * necessary. Returns undefined on failure or timeout.
 */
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
    utcOffsetMin: -new Date().getTimezoneOffset(),
    language: catalogue.language,
  };
}

async function subscribeBrowser(applicationServerKey: string, goneEndpoint: string | undefined) {
  const { pushManager } = await navigator.serviceWorker.ready;
  const options = { userVisibleOnly: true, applicationServerKey };
  const current = await pushManager.subscribe(options).catch((error: unknown) => {
    // The browser already has a subscription with a different server key (Push API §7.1).
    if (error instanceof DOMException && error.name === "InvalidStateError") return undefined;
    throw error;
  });
  // The browser returns its cached subscription even after the push service has expired it, so an
  // endpoint that is known to be gone must be replaced.
  if (current !== undefined && current.endpoint !== goneEndpoint) return current;
  await unsubscribeBrowser();
  return pushManager.subscribe(options);
}

/**
 * Cancels the browser's push subscription, which stops notifications even if the server is
 * unreachable. Never rejects.
 */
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

/** Swallows errors of the service worker API, which some private windows deny. */
const ignore = (): undefined => undefined;
