/** The part of the service worker that shows what the server has pushed, and opens it after a tap. */
import { notifications as en } from "../locales/en/notifications.ts";
import { notifications as es } from "../locales/es/notifications.ts";
import { firstLanguageIn } from "../locales/language-tags.ts";
import type { Language } from "../locales/languages.ts";
import { addressOf } from "../shared/addresses.ts";
import type { PushPayload } from "../shared/push.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;

export function showNotifications(worker: ServiceWorkerGlobalScope): void {
  const { clients, registration } = worker;

  const openPages = async (): Promise<readonly WindowClient[]> =>
    (await clients.matchAll({ type: "window" })).filter((page) => page.frameType === "top-level");

  const show = async (payload: PushPayload): Promise<void> => {
    if ((await openPages()).some((page) => page.focused)) return;
    const { notice, from, language } = payload;
    const { name } = from;
    const lang = firstLanguageIn(textsIn, [language]);
    const { titles, bodies } = textsIn[lang];
    const icon = "install/icon-192.png";
    await registration.showNotification(titles[notice](name), {
      body: bodies[notice],
      lang,
      icon,
      data: payload,
    });
    if (notice === "letter") await navigator.setAppBadge?.();
  };

  const open = async (payload: PushPayload): Promise<void> => {
    const path = pathOf(payload);
    const [page] = await openPages();
    if (page === undefined) return void (await clients.openWindow(`.${path}`));
    // The page changes its view itself. Loading it again would lose what the person has typed.
    page.postMessage(path);
    await page.focus();
  };

  worker.addEventListener("push", (event) => {
    if (event.data !== null) event.waitUntil(show(event.data.json()));
  });
  worker.addEventListener("notificationclick", (event) => {
    event.notification.close();
    event.waitUntil(open(event.notification.data));
  });
}

const pathOf = ({ notice, from }: PushPayload): string =>
  notice === "letter"
    ? addressOf("letters", from.key ?? from.name)
    : addressOf("nara", from.key ?? from.name);
