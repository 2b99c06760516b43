/**
 * Tracks friends in other villages. They are not neighbours, so only the server knows whether they are
 * awake. Each absent friend is looked up once, and only those who live elsewhere are polled.
 */
import * as v from "valibot";
import { type ApiResult, apiLimits } from "../../base/server-api.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { listFriends } from "./contacts.ts";
import { cardSchema, type NaraCard } from "./mail.ts";

export interface FarFriend {
  readonly isAwake: boolean;
  /** Undefined if the server does not know it. */
  readonly aura?: NaraCard["aura"] | undefined;
  /** Its hat. Undefined if the server does not know it. */
  readonly hat?: { readonly trend: string; readonly trendEmoji: string };
}

export const isOnlineHere = (
  { keyring, lives }: ServiceContext,
  { key, name }: Pick<NaraCard, "key" | "name">,
): boolean => keyring.keyOf(name) === key && lives.lifeOf(name).online === "ONLINE";

const pollIntervalMs = 30_000;

export type FarFriends = ReturnType<typeof followFarFriends>;

export function followFarFriends(nara: ServiceContext) {
  /** By key. A friend stays in it while the server does not know it, as after a restart. */
  const far = new Map<string, FarFriend>();
  const lookedUp = new Set<string>();

  const lookUp = async (): Promise<boolean> => {
    const before = JSON.stringify([...far]);
    const cards = listFriends(nara.userData).map(({ card }) => card);
    const absent = cards.filter((card) => !isOnlineHere(nara, card));
    for (const key of far.keys()) if (!absent.some((card) => card.key === key)) far.delete(key);
    const due = absent.filter(({ key }) => far.has(key) || !lookedUp.has(key));
    while (due.length > 0) {
      const batch = due.splice(0, apiLimits.namesPerRequest);
      const names = batch.map(({ name }) => name);
      const response = await nara.server.request("directory.presence", { names });
      if (!response.ok) return response.refusal === "unsupported";
      for (const { key } of batch) {
        lookedUp.add(key);
        const found = response.value.find(({ publicKey }) => publicKey === key);
        if (found || far.has(key)) far.set(key, found ? farFriendOf(found) : { isAwake: false });
      }
    }
    if (JSON.stringify([...far]) !== before) nara.viewChanged();
    return true;
  };
  const task = createBackgroundTask(nara, lookUp, () =>
    far.size > 0 ? pollIntervalMs : undefined,
  );

  return {
    /** Undefined unless the friend lives in another village. */
    of: (card: NaraCard): FarFriend | undefined =>
      isOnlineHere(nara, card) ? undefined : far.get(card.key),
    /** The friend has sent mail, so it may have woken up. */
    heardFrom(key: string): void {
      if (far.get(key)?.isAwake) return;
      lookedUp.delete(key);
      void task.run();
    },
    /** Looks up all absent friends again. */
    refresh(): void {
      lookedUp.clear();
      void task.run();
    },
    stop: task.stop,
  };
}

function farFriendOf(found: ApiResult<"directory.presence">[number]): FarFriend {
  const { isOnline, aura, trend, trendEmoji } = found;
  const hasAura = v.is(cardSchema.entries.aura, aura) && aura.primary !== "";
  return { isAwake: isOnline, aura: hasAura ? aura : undefined, hat: { trend, trendEmoji } };
}
