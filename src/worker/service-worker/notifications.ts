/**
 * The part of the service worker that displays push notifications, and opens the matching view when
 * the user taps one.
 */
import { createSystemClock } from "../../adapters/clock.ts";
import { createIndexedDbStore, type Database } from "../../adapters/database.ts";
import { isBlocked, listFriends } from "../../app/services/friends/contacts.ts";
import { indexConversations, listGames } from "../../app/services/friends/conversations.ts";
import type { NaraCard } from "../../app/services/friends/mail.ts";
import { createUserData } from "../../app/user-data/user-data.ts";
import { notifications as en } from "../../locales/en/notifications.ts";
import { notifications as es } from "../../locales/es/notifications.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";
import { addressOf } from "../../shared/addresses.ts";
import { displayName, indexNames, type ShownName } from "../../shared/display-name.ts";
import type { PushPayload } from "../../shared/server-contract.ts";
import { mainWorkerName } from "../base/worker-names.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;

export function showNotifications(worker: ServiceWorkerGlobalScope): void {
  const { clients, registration } = worker;
  const database = createIndexedDbStore(mainWorkerName);

  const openPages = async (): Promise<readonly WindowClient[]> =>
    (await clients.matchAll({ type: "window" })).filter((page) => page.frameType === "top-level");

  const show = async (payload: PushPayload): Promise<void> => {
    if ((await openPages()).some((page) => page.focused)) return;
    const { notice, from, toKey, language } = payload;
    const friends = await readFriends(database, toKey);
    const name = nameOf(from, friends);
    const lang = firstLanguageIn(textsIn, [language]);
    const { titles, bodies } = textsIn[lang];
    const icon = "install/icon-192.png";
    await registration.showNotification(titles[notice](name), {
      body: bodies[notice],
      lang,
      icon,
      data: payload,
    });
    if (notice === "accepted") return;
    // The app badge counts the stored unread letters and challenges, plus the mail that has a
    // notification but has not been downloaded yet. Mail is assumed to be downloaded if any of its
    // type from its sender is waiting.
    const unfetched = (await registration.getNotifications())
      .map(({ data }): PushPayload => data)
      .filter(
        (shown) =>
          shown.notice !== "accepted" &&
          !friends.find(({ key }) => key === shown.from.key)?.waiting[shown.notice],
      );
    await navigator.setAppBadge?.(
      friends.reduce((sum, { waiting }) => sum + waiting.letter + waiting.move, unfetched.length),
    );
  };

  const open = async (payload: PushPayload): Promise<void> => {
    const path = pathOf(payload);
    const [page] = await openPages();
    if (page === undefined) return void (await clients.openWindow(`.${path}`));
    // Let the open page navigate client-side, because a reload would lose the user's input.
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

/**
 * Returns the friends that are not blocked, each with its numbers of unread letters and open
 * challenges. Returns an empty list if the database cannot be read.
 */
async function readFriends(database: Database, publicKey: string) {
  const userData = createUserData({
    publicKey,
    device: {
      list: async (prefix) =>
        (await database.list(prefix)).map(([key, value]) => [key, String(value)] as const),
      write: () => Promise.reject(new Error("the service worker only reads user data")),
    },
    clock: createSystemClock(),
    warn() {},
  });
  const conversations = indexConversations(userData);
  if (!(await userData.load()).ok) return [];
  return listFriends(userData)
    .filter(({ card }) => !isBlocked(userData, card.key))
    .map(({ card }) => {
      const conversation = conversations.with(card.key);
      const letters = [...conversation.unread].filter(({ content }) => content.type === "letter");
      const isMyTurn = listGames(conversation).some(({ game }) => game.state === "my turn");
      return { ...card, waiting: { letter: letters.length, move: Number(isMyTurn) } };
    });
}

/**
 * Returns the sender's display name. Only friends are shown by nickname or short name, because a
 * stranger could choose either to impersonate a friend.
 */
function nameOf({ key, name }: PushPayload["from"], friends: readonly NaraCard[]): ShownName {
  const friend = friends.find((card) => card.key === key);
  return friend ? displayName(friend, indexNames(friends)) : displayName({ name }, "everybody");
}

const pathOf = ({ notice, from }: PushPayload): string =>
  notice === "letter"
    ? addressOf("letters", from.key ?? from.name)
    : addressOf("nara", from.key ?? from.name);
