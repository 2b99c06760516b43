/**
 * The part of the service worker that displays push notifications, and opens the matching view when
 * the user taps one.
 *
 * Every push shows a notification, whatever it contains and whichever page has the focus, because
 * WebKit cancels a subscription at the third push that shows nothing.
 */
import * as v from "valibot";
import { createSystemClock } from "../../adapters/clock.ts";
import { asDeviceEntries, createIndexedDbStore, type Database } from "../../adapters/database.ts";
import type { DeviceStore } from "../../app/base/app-ports.ts";
import { standingOf } from "../../app/gate/standing.ts";
import { indexRemovals, readCache } from "../../app/services/cached-naras.ts";
import { indexContacts, listFriends } from "../../app/services/friends/contacts.ts";
import { indexConversations, listGames } from "../../app/services/friends/conversations.ts";
import { currentCard } from "../../app/services/friends/current-card.ts";
import type { NaraCard } from "../../app/services/friends/mail.ts";
import { findTies } from "../../app/services/ties.ts";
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
  notice: v.picklist(["letter", "move", "accepted", "pinned"]),
  from: v.object({ key: v.optional(v.string()), name: v.string() }),
  toKey: v.string(),
  language: v.fallback(v.string(), ""),
}) satisfies v.GenericSchema<unknown, PushPayload>;

/** The database only supplies nicknames and counts, so a notification does not wait long for it. */
const readTimeoutMs = 3000;

export function showNotifications(
  worker: ServiceWorkerGlobalScope,
  database: Pick<Database, "list"> = createIndexedDbStore(mainWorkerName),
): void {
  const { clients, registration } = worker;

  const openPages = async (): Promise<readonly WindowClient[]> =>
    (await clients.matchAll({ type: "window" })).filter((page) => page.frameType === "top-level");

  const show = async (text: string | undefined): Promise<void> => {
    const payload = parseJsonAs(payloadSchema, text);
    const { friends, mayName } = await readContactsInTime(database, payload?.toKey);
    const lang = firstLanguageIn(textsIn, [payload?.language ?? "", worker.navigator.language]);
    const { titles, bodies, general } = textsIn[lang];
    const icon = "install/icon-192.png";
    if (payload === undefined || !mayName(payload.from))
      return registration.showNotification(general, { lang, icon });
    const { notice, from } = payload;
    await registration.showNotification(titles[notice](nameOf(from, friends.filter(mayName))), {
      body: bodies[notice],
      lang,
      icon,
      data: payload,
    });
    // WebKit may count a push whose handler fails as one that has shown nothing.
    if (notice === "letter" || notice === "move") await updateBadge(friends).catch(() => {});
  };

  /**
   * The app badge counts the stored unread letters and challenges, plus the mail that has a
   * notification but has not been downloaded yet. Mail is assumed to be downloaded if any of its
   * type from its sender is waiting.
   */
  const updateBadge = async (friends: Contacts["friends"]): Promise<void> => {
    const unfetched = (await registration.getNotifications())
      .map(({ data }): PushPayload | null => data)
      .filter(
        (shown) =>
          shown !== null &&
          (shown.notice === "letter" || shown.notice === "move") &&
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

type Sender = PushPayload["from"];

interface Contacts {
  /** The friends who are not blocked, each with its numbers of unread letters and open challenges. */
  readonly friends: readonly (NaraCard & { readonly waiting: Record<"letter" | "move", number> })[];
  mayName(nara: Sender): boolean;
}

/** Knows nobody if the database fails or is slow. The server pushes nothing from blocked naras. */
async function readContactsInTime(
  database: Pick<Database, "list">,
  publicKey: string | undefined,
): Promise<Contacts> {
  let contacts: Contacts = { friends: [], mayName: () => true };
  if (publicKey === undefined) return contacts;
  const device: DeviceStore = {
    list: async (prefix) => asDeviceEntries(await database.list(prefix)),
    write: () => Promise.reject(new Error("the service worker only reads")),
  };
  const reading = readContacts(device, publicKey).then(
    (read) => (contacts = read),
    () => {},
  );
  await waitAtMost(createSystemClock(), readTimeoutMs, reading);
  return contacts;
}

/** @throws if the database cannot be read */
async function readContacts(device: DeviceStore, publicKey: string): Promise<Contacts> {
  const userData = createUserData({ publicKey, device, clock: createSystemClock(), warn() {} });
  const conversations = indexConversations(userData);
  const [loaded, cache] = await Promise.all([userData.load(), readCache(device, publicKey)]);
  if (!loaded.ok) throw new Error("the user data cannot be read");
  const { removalOf } = indexRemovals(cache.removals);
  const records = new Map(cache.naras.map((record) => [record.name, record]));
  const source = { ownKey: publicKey, contacts: indexContacts(userData), records, removalOf };
  const standing = (nara: Sender) => standingOf(findTies(source, nara));
  const friends = listFriends(userData)
    .filter(({ card }) => standing(card) !== "blocked")
    .map(({ card }) => {
      const conversation = conversations.with(card.key);
      const letters = [...conversation.unread].filter(({ content }) => content.type === "letter");
      const isMyTurn = listGames(conversation).some(({ game }) => game.state === "my turn");
      const waiting = { letter: letters.length, move: Number(isMyTurn) };
      return { ...currentCard(card, conversations, records.get(card.name)), waiting };
    });
  // A sender is a friend, or is becoming one, so the server's policy for strangers does not matter.
  return { friends, mayName: (nara) => !["blocked", "deleted"].includes(standing(nara)) };
}

/**
 * Returns the sender's display name. Only friends are shown by nickname or short name, because a
 * stranger could choose either to impersonate a friend.
 */
function nameOf({ key, name }: Sender, friends: readonly NaraCard[]): ShownName {
  const friend = friends.find((card) => card.key === key);
  return friend ? displayName(friend, indexNames(friends)) : displayName({ name }, "everybody");
}

function pathOf({ notice, from }: PushPayload): string {
  if (notice === "pinned") return addressOf("home");
  return addressOf(notice === "letter" ? "letters" : "nara", from.key ?? from.name);
}
