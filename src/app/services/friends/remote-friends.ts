/**
 * Tracks the presence of remote friends: friends in other villages. They are on another plaza, so
 * only the server knows whether they are online. Each friend who is not online in this village is
 * looked up once, and only those found in another village are polled.
 */
import * as v from "valibot";
import { createBackgroundTask } from "../../../nara/runtime/background-task.ts";
import { createItemGuard } from "../../../nara/runtime/item-guard.ts";
import { apiLimits, isUnreadable, type RemotePresence } from "../../base/server-api.ts";
import { type FriendsContext, listFriends } from "./contacts.ts";
import { cardSchema, type NaraCard } from "./mail.ts";

export interface RemoteFriend {
  readonly isOnline: boolean;
  /** Undefined if the server does not know the friend's aura. */
  readonly aura?: NaraCard["aura"] | undefined;
  /**
   * The trend that the friend follows, which is drawn as a hat. Undefined if the server does not
   * know it.
   */
  readonly hat?: { readonly trend: string; readonly trendEmoji: string };
}

/** Returns whether the nara with this key and name is online in this nara's village. */
export const isOnlineHere = (
  { keyring, lives }: FriendsContext,
  { key, name }: Pick<NaraCard, "key" | "name">,
): boolean => keyring.keyOf(name) === key && lives.lifeOf(name).online === "ONLINE";

const pollIntervalMs = 30_000;

/** What the server reports about friends who are not online in this village. */
export interface RemoteFriends {
  /** Returns a friend's presence, or undefined unless the friend is in another village. */
  of(card: NaraCard): RemoteFriend | undefined;
  /** Looks up a friend again after mail from that friend, who may have come online. */
  heardFrom(key: string): void;
  /** Looks up all friends again that are not online in this village. */
  refresh(): void;
  stop(): void;
}

export function trackRemoteFriends(nara: FriendsContext, onChange: () => void): RemoteFriends {
  /**
   * Remote friends by public key. An entry stays, as offline, if the server forgets the friend, for
   * example after a server restart.
   */
  const remote = new Map<string, RemoteFriend>();
  const lookedUp = new Set<string>();
  const guard = createItemGuard(nara, "the look-up of a friend");

  const lookUp = async (): Promise<boolean> => {
    const before = JSON.stringify([...remote]);
    const cards = listFriends(nara.userData).map(({ card }) => card);
    const absent = cards.filter((card) => !isOnlineHere(nara, card));
    for (const key of remote.keys())
      if (!absent.some((card) => card.key === key)) remote.delete(key);
    const due = absent.filter(({ key }) => remote.has(key) || !lookedUp.has(key));
    let isComplete = true;
    while (due.length > 0) {
      const batch = due.splice(0, apiLimits.namesPerRequest);
      const names = batch.map(({ name }) => name);
      const response = await nara.server.request("directory.presence", { names });
      if (!response.ok) return response.error === "unsupported";
      const failed = response.value.filter(isUnreadable).map(({ unreadable }) => unreadable);
      const presences = response.value.flatMap((item) => (isUnreadable(item) ? [] : item));
      for (const { key, name } of batch) {
        if (failed.includes(name)) {
          guard.setAside(key, "the server cannot read it");
          isComplete = false;
          continue;
        }
        lookedUp.add(key);
        const found = presences.find(({ publicKey }) => publicKey === key);
        if (found || remote.has(key))
          remote.set(key, found ? toRemoteFriend(found) : { isOnline: false });
      }
    }
    if (JSON.stringify([...remote]) !== before) onChange();
    return isComplete;
  };
  const task = createBackgroundTask(nara, lookUp, () =>
    remote.size > 0 ? pollIntervalMs : undefined,
  );

  return {
    of: (card: NaraCard): RemoteFriend | undefined =>
      isOnlineHere(nara, card) ? undefined : remote.get(card.key),
    heardFrom(key: string): void {
      // A look-up in progress may find the friend online.
      void task.settled().then(() => {
        if (remote.get(key)?.isOnline) return;
        lookedUp.delete(key);
        void task.run();
      });
    },
    refresh(): void {
      lookedUp.clear();
      void task.run();
    },
    stop: task.stop,
  };
}

function toRemoteFriend(found: RemotePresence): RemoteFriend {
  const { isOnline, aura, trend, trendEmoji } = found;
  const hasAura = v.is(cardSchema.entries.aura, aura) && aura.primary !== "";
  return { isOnline, aura: hasAura ? aura : undefined, hat: { trend, trendEmoji } };
}
