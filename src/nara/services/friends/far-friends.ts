/**
 * A friend in another village is no neighbour, so only the post office knows whether it is awake. The nara asks once
 * about each friend that is not online here, and again and again only about those that live elsewhere.
 */
import * as v from "valibot";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";
import type { Circle } from "./circle.ts";
import { cardSchema, type NaraCard } from "./mail.ts";
import { find, namesPerCall } from "./messages.ts";

export interface FarFriend {
  readonly isAwake: boolean;
  /** Undefined if the server does not know it. */
  readonly aura?: NaraCard["aura"] | undefined;
  /** Its hat. Undefined if the server does not know it. */
  readonly hat?: { readonly trend: string; readonly trendEmoji: string };
}

export interface FarFriends {
  /** Undefined unless the friend lives in another village. */
  of(card: NaraCard): FarFriend | undefined;
  /** Asks about the friends that are due. */
  check(office: Addressee): void;
  /** The friend has sent mail, so it may have woken up. */
  heardFrom(key: string): void;
  /** The connection is new, so all friends are due. */
  reconnected(): void;
}

export const isOnlineHere = (
  { keyring, lives }: ServiceContext,
  { key, name }: Pick<NaraCard, "key" | "name">,
): boolean => keyring.keyOf(name) === key && lives.lifeOf(name).online === "ONLINE";

const askAgainMs = 30_000;
const timeoutMs = 5000;

export function followFarFriends(nara: ServiceContext, circle: Circle): FarFriends {
  /** By key. A friend stays in it while the server does not know it, as after a restart. */
  const far = new Map<string, FarFriend>();
  /** The keys of the friends that are not due. */
  const asked = new Set<string>();
  let isWaiting = false;

  const askLater = (office: Addressee): void => {
    if (isWaiting) return;
    isWaiting = true;
    nara.after(askAgainMs, () => {
      isWaiting = false;
      for (const key of far.keys()) asked.delete(key);
      check(office);
    });
  };

  const ask = async (to: Addressee, cards: readonly NaraCard[]): Promise<void> => {
    const answer = await nara.call(
      find,
      { names: cards.map(({ name }) => name) },
      { to, timeoutMs },
    );
    const before = JSON.stringify([...far]);
    for (const { key } of cards) {
      const found = answer.ok && answer.value.payload.naras?.find((one) => one.key === key);
      if (!answer.ok) asked.delete(key);
      else if (found) {
        const aura = v.safeParse(cardSchema.entries.aura, found);
        const isKnown = aura.success && found.primary !== "";
        const hat = { trend: found.trend, trendEmoji: found.trend_emoji };
        far.set(key, { isAwake: found.awake, aura: isKnown ? aura.output : undefined, hat });
      } else if (far.has(key)) far.set(key, { isAwake: false });
    }
    if (JSON.stringify([...far]) !== before) nara.viewChanged();
    if (!answer.ok || far.size > 0) askLater(to);
  };

  const check: FarFriends["check"] = (office) => {
    const away = circle.friends.map(({ card }) => card).filter((one) => !isOnlineHere(nara, one));
    for (const key of far.keys())
      if (!away.some((one) => one.key === key) && far.delete(key)) nara.viewChanged();
    const due = away.filter(({ key }) => !asked.has(key));
    for (const { key } of due) asked.add(key);
    while (due.length > 0) void ask(office, due.splice(0, namesPerCall));
  };

  return {
    of: (card) => (isOnlineHere(nara, card) ? undefined : far.get(card.key)),
    check,
    heardFrom(key) {
      if (!far.get(key)?.isAwake) asked.delete(key);
    },
    reconnected: () => asked.clear(),
  };
}
