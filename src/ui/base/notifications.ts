/**
 * Turns notifications on and off. They are on while the nara has a `push` text for its post office, so all
 * tabs agree, and another nara in this browser begins without them.
 */
import { createEffect, createMemo, createSignal, on, onCleanup } from "solid-js";
import type { Outcome } from "../../nara/base/outcome.ts";
import { viewAt } from "../../shared/addresses.ts";
import type { PushWish } from "../../shared/push.ts";
import { useViews } from "./navigation.tsx";
import { type PageContext, usePage } from "./page-context.ts";

/** Browsers wait without end for a service worker or a push service. */
const subscribeTimeoutMs = 20_000;

/** For the offer and the switch. */
export function useNotifications() {
  const page = usePage();
  const { client, flags, installer } = page;
  const texts = page.catalogue.notifications;
  const [permission, setPermission] = createSignal(permissionNow());
  return {
    isOn: (): boolean => client.view.friends.push !== "",
    /** Why they cannot be turned on; undefined if they can. */
    obstacle(): keyof typeof texts.obstacles | undefined {
      if (installer.way() === "ios") return "not-installed";
      if (permission() === undefined) return "unsupported";
      if (permission() === "denied") return "denied";
      return client.view.friends.pushKey === "" ? "no-post-office" : undefined;
    },
    /** Call it in the handler of a tap, or the browser does not ask the person. */
    async turnOn(): Promise<Outcome<void>> {
      setPermission(await Notification.requestPermission());
      if (permission() !== "granted") return { ok: false, refusal: texts.notAllowed };
      const push = await pushTextOf(page);
      if (push === undefined) return { ok: false, refusal: texts.failed };
      flags.set("notifications-offered", true);
      return client.ask("setPush", [push]);
    },
    turnOff: () => client.ask("setPush", [""]),
  };
}

/** Keeps the post office up to date, and opens the view of a tapped notification. Call it once in a page. */
export function followNotifications(): void {
  if (permissionNow() === undefined) return;
  const page = usePage();
  const { client } = page;
  const { open } = useViews();
  const isOn = createMemo(() => client.view.friends.push !== "");
  /** It is "" after each start of the nara, until that has read its friends and reached the post office. */
  const pushKey = createMemo(() => client.view.friends.pushKey);
  const quietHours = createMemo(() => JSON.stringify(client.settings().manners.quietHours));
  const [isVisible, setVisible] = createSignal(document.visibilityState === "visible");
  const tabs = new BroadcastChannel("nara: a tab is hidden");
  const events = new AbortController();
  const { signal } = events;
  onCleanup(() => {
    events.abort();
    tabs.close();
  });

  const renew = async (): Promise<void> => {
    const push = permissionNow() === "granted" ? await pushTextOf(page) : "";
    if (push !== undefined && isOn() && push !== client.view.friends.push)
      await client.ask("setPush", [push]);
  };
  createEffect(
    on([isOn, pushKey, quietHours, isVisible], () => {
      if (isOn() && pushKey() !== "" && isVisible()) void renew();
    }),
  );
  createEffect(
    on([isOn, pushKey], (_, before) => {
      if (!isOn() && (pushKey() !== "" || before?.[0])) unsubscribe().catch(ignore);
    }),
  );

  // A tab that is hidden says so. A tab that is still visible then corrects it.
  createEffect(
    on([isOn, pushKey, isVisible], () => {
      if (!isOn()) return;
      void client.ask("setInFront", [isVisible()]);
      if (isVisible()) closeNotifications().catch(ignore);
      else tabs.postMessage(null);
    }),
  );
  tabs.onmessage = () => isVisible() && client.ask("setInFront", [true]);
  const readVisibility = () => setVisible(document.visibilityState === "visible");
  document.addEventListener("visibilitychange", readVisibility, { signal });
  window.addEventListener("pageshow", readVisibility, { signal });
  // It comes before the listener with which the page leaves its host (worker/connect.ts).
  window.addEventListener("pagehide", () => setVisible(false), { signal, capture: true });

  const openTapped = ({ data }: MessageEvent<unknown>): void => {
    const view = viewAt(String(data));
    if (view !== undefined) open(view.name, view.subject);
  };
  navigator.serviceWorker.addEventListener("message", openTapped, { signal });
}

/** Undefined if this browser has no Web Push. */
const permissionNow = (): NotificationPermission | undefined =>
  "PushManager" in window && "Notification" in window && navigator.serviceWorker !== undefined
    ? Notification.permission
    : undefined;

/** Subscribes if necessary. Undefined if that fails. */
async function pushTextOf({ client, catalogue }: PageContext): Promise<string | undefined> {
  const subscription = await Promise.race([
    subscribe(client.view.friends.pushKey).catch(ignore),
    new Promise<undefined>((resolve) => window.setTimeout(resolve, subscribeTimeoutMs)),
  ]);
  if (subscription === undefined) return undefined;
  const { endpoint = "", keys: { p256dh = "", auth = "" } = {} } = subscription.toJSON();
  return JSON.stringify({
    subscription: { endpoint, keys: { p256dh, auth } },
    quietHours: client.settings().manners.quietHours,
    timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    language: catalogue.language,
  } satisfies PushWish);
}

async function subscribe(applicationServerKey: string): Promise<PushSubscription> {
  const { pushManager } = await navigator.serviceWorker.ready;
  const options = { userVisibleOnly: true, applicationServerKey };
  return pushManager.subscribe(options).catch(async (error: unknown) => {
    // The browser has a subscription for another key (Push API §7.1).
    if (!(error instanceof DOMException && error.name === "InvalidStateError")) throw error;
    await unsubscribe();
    return pushManager.subscribe(options);
  });
}

async function unsubscribe(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  await (await registration?.pushManager.getSubscription())?.unsubscribe();
}

async function closeNotifications(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  for (const shown of (await registration?.getNotifications()) ?? []) shown.close();
}

/** Some private windows forbid service workers. */
const ignore = (): undefined => undefined;
