/**
 * The part of the service worker that displays push notifications, and opens the matching view when
 * the user taps one.
 *
 * Every push shows a notification, whatever it contains and whichever page has the focus, because
 * WebKit cancels a subscription at the third push that shows nothing.
 */
import * as v from "valibot";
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
import { waitAtMost } from "../../nara/base/retry.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { addressOf } from "../../shared/addresses.ts";
import { displayName, indexNames, type ShownName } from "../../shared/display-name.ts";
import type { PushPayload } from "../../shared/server-contract.ts";
import { mainWorkerName } from "../base/worker-names.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;

const payloadSchema = v.object({
  notice: v.picklist(["letter", "move", "accepted"]),
  from: v.object({ key: v.optional(v.string()), name: v.string() }),
  toKey: v.string(),
  language: v.fallback(v.string(), ""),
}) satisfies v.GenericSchema<unknown, PushPayload>;

/** The database only supplies nicknames and counts, so a notification does not wait long for it. */
const readTimeoutMs = 3000;

export function showNotifications(worker: ServiceWorkerGlobalScope): void {
  const { clients, registration } = worker;
  const database = createIndexedDbStore(mainWorkerName);

  const openPages = async (): Promise<readonly WindowClient[]> =>
    (await clients.matchAll({ type: "window" })).filter((page) => page.frameType === "top-level");

  const show = async (text: string | undefined): Promise<void> => {
    const payload = parseJsonAs(payloadSchema, text);
    const friends = payload ? await readFriendsInTime(database, payload.toKey) : [];
    const isFromBlocked = friends.some(
      ({ key, isBlocked }) => isBlocked && key === payload?.from.key,
    );
    const unblocked = friends.filter(({ isBlocked }) => !isBlocked);
    const lang = firstLanguageIn(textsIn, [payload?.language ?? "", worker.navigator.language]);
    const { titles, bodies, general } = textsIn[lang];
    const icon = "install/icon-192.png";
    if (payload === undefined || isFromBlocked)
      return registration.showNotification(general, { lang, icon });
    const { notice, from } = payload;
    await registration.showNotification(titles[notice](nameOf(from, unblocked)), {
      body: bodies[notice],
      lang,
      icon,
      data: payload,
    });
    // WebKit may count a push whose handler fails as one that has shown nothing.
    if (notice !== "accepted") await updateBadge(unblocked).catch(() => {});
  };

  /**
   * The app badge counts the stored unread letters and challenges, plus the mail that has a
   * notification but has not been downloaded yet. Mail is assumed to be downloaded if any of its
   * type from its sender is waiting.
   */
  const updateBadge = async (friends: StoredFriends): Promise<void> => {
    const unfetched = (await registration.getNotifications())
      .map(({ data }): PushPayload | null => data)
      .filter(
        (shown) =>
          shown !== null &&
          shown.notice !== "accepted" &&
          !friends.find(({ key }) => key === shown.from.key)?.waiting[shown.notice],
      );
    await worker.navigator.setAppBadge?.(
      friends.reduce((sum, { waiting }) => sum + waiting.letter + waiting.move, unfetched.length),
    );
  };

  const open = async (payload: PushPayload | null): Promise<void> => {
    const path = payload === null ? addressOf("home") : pathOf(payload);
    const [page] = await openPages();
    if (page === undefined) return void (await clients.openWindow(`.${path}`));
    // Let the open page navigate client-side, because a reload would lose the user's input.
    page.postMessage(path);
    await page.focus();
  };

  worker.addEventListener("push", (event) => event.waitUntil(show(event.data?.text())));
  worker.addEventListener("notificationclick", (event) => {
    event.notification.close();
    event.waitUntil(open(event.notification.data));
  });
}

type StoredFriends = Awaited<ReturnType<typeof readFriends>>;

/** Returns an empty list if the database fails or is slow. */
async function readFriendsInTime(database: Database, publicKey: string): Promise<StoredFriends> {
  let friends: StoredFriends = [];
  const reading = readFriends(database, publicKey).then((read) => {
    friends = read;
  });
  await waitAtMost(createSystemClock(), readTimeoutMs, reading);
  return friends;
}

/**
 * Returns the friends, each with its numbers of unread letters and open challenges. Returns an empty
 * list if the database cannot be read.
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
  return listFriends(userData).map(({ card }) => {
    const conversation = conversations.with(card.key);
    const letters = [...conversation.unread].filter(({ content }) => content.type === "letter");
    const isMyTurn = listGames(conversation).some(({ game }) => game.state === "my turn");
    const waiting = { letter: letters.length, move: Number(isMyTurn) };
    return { ...card, isBlocked: isBlocked(userData, card.key), waiting };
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
