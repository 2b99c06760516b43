/** The part of the service worker that shows what the server has pushed, and opens it after a tap. */
import { notifications as en } from "../locales/en/notifications.ts";
import { notifications as es } from "../locales/es/notifications.ts";
import { firstLanguageIn } from "../locales/language-tags.ts";
import type { Language } from "../locales/languages.ts";
import type { Circle, Friend } from "../nara/services/friends/circle.ts";
import { addressOf } from "../shared/addresses.ts";
import type { PushedNews } from "../shared/push.ts";
import { createIndexedDbValues } from "./key-values.ts";
import { ownWorker } from "./worker-names.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;

export function showNotifications(worker: ServiceWorkerGlobalScope): void {
  const { clients, registration } = worker;
  const stored = createIndexedDbValues(ownWorker);

  const openPages = async (): Promise<readonly WindowClient[]> =>
    (await clients.matchAll({ type: "window" })).filter((one) => one.frameType === "top-level");

  /** Those who are not muted. None if the device cannot tell. */
  const friendsOf = (key: string): Promise<readonly Friend[]> =>
    stored
      .get(`friends of ${key}`)
      .then((text) => {
        const { friends, muted }: Circle = JSON.parse(String(text));
        return friends.filter(({ card }) => !muted.some((one) => one.key === card.key));
      })
      .catch(() => []);

  /** A notification stands for a letter that the nara has not fetched, unless its sender has unread ones. */
  const countUnread = async (friends: readonly Friend[]): Promise<number> => {
    const senders = friends.flatMap(({ card, history }) =>
      history
        .filter((one) => one.state === "unread" && one.deed.type === "letter")
        .map(() => card.key),
    );
    const shown = (await registration.getNotifications()).map(({ data }): PushedNews => data);
    const unfetched = shown.filter(
      (one) => one.notice === "letter" && !senders.includes(one.from.key),
    );
    return senders.length + unfetched.length;
  };

  const show = async (news: PushedNews): Promise<void> => {
    if ((await openPages()).some((page) => page.visibilityState === "visible")) return;
    const { notice, from, toKey, language } = news;
    const friends = await friendsOf(toKey);
    const name = friends.find(({ card }) => card.key === from.key)?.card.nickname || from.name;
    const lang = firstLanguageIn(textsIn, [language]);
    const { titles, bodies } = textsIn[lang];
    const icon = "install/icon-192.png";
    await registration.showNotification(titles[notice](name), {
      body: bodies[notice],
      lang,
      icon,
      data: news,
    });
    if (notice === "letter") await navigator.setAppBadge?.(await countUnread(friends));
  };

  const open = async (news: PushedNews): Promise<void> => {
    const path = pathOf(news);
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

const pathOf = ({ notice, from }: PushedNews): string =>
  addressOf(notice === "letter" ? "letters" : "nara", from.name);
