/**
 * Keeps each postcard of the person until it is home, also when the page is closed.
 *
 * | state | meaning | what follows |
 * |---|---|---|
 * | waiting | no nara has taken it | `travelling` when others can be reached |
 * | travelling | the nara sends it, or has sent it | it comes home and is deleted. If it is refused, it waits again, a few times. Otherwise `failed` |
 * | failed | it was refused, or has not come home | the person sends it again or deletes it. It is deleted if it still comes home |
 *
 * A postcard that may have arrived is never sent again without the person.
 */

import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import type { CurrentTexts } from "../../nara/base/texts.ts";
import { cleanText, whyInvalidMessage } from "../../nara/codec/written-text.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import type { Nara } from "../../nara/nara.ts";
import type { KeyValues } from "../storage/database.ts";

export interface KeptPostcard {
  /** No two kept postcards have the same message. */
  readonly message: string;
  readonly state: "waiting" | "travelling" | "failed";
  /** Why no nara has taken it, for people. */
  readonly refusal?: string;
  /** Its id, once it has left. */
  readonly id?: string;
}

export interface OutboxParts {
  readonly nara: Pick<Nara, "view" | "watch" | "sendPostcard">;
  readonly identity: Pick<Identity, "id">;
  readonly texts: CurrentTexts;
  readonly values: KeyValues;
  readonly clock: Pick<Clock, "after" | "nowNs">;
  reachesOthers(): Promise<boolean>;
}

export const outboxKey = "unsent postcards";
const maxKept = 10;
const offlinePauseMs = 3000;
/** A nara says hey_there within five seconds. Before that, the last carrier would not find the way home. */
const introductionMs = 6000;
/** A nara that has just started or woken up needs up to a minute until others know it. */
const backoff = { firstMs: 2000, maxMs: 30_000, maxRetries: 5 };

const unsentPostcards = v.object({
  /** Id of the nara that wrote them. */
  naraId: v.string(),
  /** Those that wait. */
  messages: v.array(v.string()),
  /** All others. They cannot come home after a restart. */
  left: v.optional(v.array(v.string()), []),
});

/** Joins two stored outboxes. The user decides whether to send the postcards of the second one. */
export function mergeStoredOutboxes(first: unknown, second: unknown): unknown {
  const [a, b] = [v.safeParse(unsentPostcards, first), v.safeParse(unsentPostcards, second)];
  if (!a.success || !b.success) return a.success ? first : second;
  const left = new Set([...a.output.left, ...b.output.left, ...b.output.messages]);
  return { ...a.output, left: [...left].filter((text) => !a.output.messages.includes(text)) };
}

export type Outbox = ReturnType<typeof createOutbox>;

export function createOutbox(parts: OutboxParts) {
  const { nara, identity, values, clock, texts } = parts;
  const changes = createListeners<void>();
  let kept: readonly KeptPostcard[] = [];
  let life: "idle" | "sending" | "stopped" = "idle";
  let loaded = Promise.resolve();
  let stopWatching: Cancel = () => {};
  let cancelPause: Cancel = () => {};

  const firstWaiting = () => kept.find(({ state }) => state === "waiting");
  const isIntroduced = (): boolean => {
    const { plaza } = nara.view();
    return plaza.state !== "open" || msOf(clock.nowNs()) - plaza.sinceMs >= introductionMs;
  };
  const isStopped = (): boolean => life === "stopped";

  const keep = (next: readonly KeptPostcard[]): void => {
    if (isStopped()) return;
    kept = next;
    const messages = next.filter(({ state }) => state === "waiting").map((one) => one.message);
    const left = next.filter(({ state }) => state !== "waiting").map((one) => one.message);
    // If the storage fails, the postcards are kept in memory.
    values.set(outboxKey, { naraId: identity.id, messages, left }).catch(() => {});
    changes.notify();
  };
  const update = (next: KeptPostcard): void =>
    keep(kept.map((one) => (one.message === next.message ? next : one)));
  const without = (message: string) => kept.filter((one) => one.message !== message);

  const load = async (): Promise<void> => {
    const parsed = v.safeParse(unsentPostcards, await values.get(outboxKey).catch(() => undefined));
    if (!parsed.success) return;
    const { naraId, left, messages } = parsed.output;
    if (left.length + messages.length === 0) return;
    // The texts belong to the person, who decides whether another nara sends them.
    const state = naraId === identity.id ? "waiting" : "failed";
    keep([
      ...left.map((message) => ({ message, state: "failed" }) as const),
      ...messages.map((message) => ({ message, state }) as const),
    ]);
    void sendWaiting();
  };

  const followJourneys = (): void => {
    for (const { message, state, id } of kept) {
      if (id === undefined) continue;
      const { home, underWay } = nara.view().postcards;
      const card = underWay.find((one) => one.id === id);
      const isOnItsWay = card && !card.isLost && (card.takenBy !== "" || card.seenBy.length > 0);
      if (home.some((one) => one.id === id)) keep(without(message));
      else if (state === "travelling" && !isOnItsWay) update({ message, id, state: "failed" });
    }
  };

  const pause = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      if (!isStopped()) cancelPause = clock.after(ms, resolve);
    });

  /** Sends one postcard after the other until none waits. */
  const sendWaiting = async (): Promise<void> => {
    if (life !== "idle") return;
    life = "sending";
    let refusals = 0;
    while (firstWaiting() !== undefined) {
      const reachesOthers = isIntroduced() && (await parts.reachesOthers());
      if (isStopped()) return;
      const message = firstWaiting()?.message;
      if (!reachesOthers || message === undefined) {
        refusals = 0;
        await pause(offlinePauseMs);
        continue;
      }
      update({ message, state: "travelling" });
      const sent = await nara.sendPostcard(message);
      if (isStopped()) return;
      const pauseMs =
        sent.ok || refusals === backoff.maxRetries ? undefined : backoffMs(backoff, refusals);
      refusals = pauseMs === undefined ? 0 : refusals + 1;
      if (sent.ok) {
        update({ message, state: "travelling", id: sent.value });
        followJourneys();
      } else if (pauseMs === undefined) {
        update({ message, state: "failed", refusal: sent.refusal });
      } else {
        update({ message, state: "waiting" });
        await pause(pauseMs);
      }
    }
    life = "idle";
  };

  return {
    /** Sends postcards that were written earlier, as soon as possible. */
    start(): void {
      // Later, so that all who watch get this change before those that follow from it.
      stopWatching = nara.watch((delta) => delta.postcards && void loaded.then(followJourneys));
      loaded = load();
    },
    stop(): void {
      life = "stopped";
      stopWatching();
      cancelPause();
    },
    /** Adds a postcard, or sends a failed one again. */
    async send(text: string): Promise<Outcome<void>> {
      const message = cleanText(text).trim();
      const why = whyInvalidMessage(message, texts());
      if (why !== undefined) return refuse(why);
      await loaded;
      if (isStopped()) return refuse(texts().refusals.notSent);
      const others = without(message);
      if (others.length >= maxKept) return refuse(texts().host.outboxFull(maxKept));
      if (!kept.some((one) => one.message === message && one.state !== "failed")) {
        keep([...others, { message, state: "waiting" }]);
        void sendWaiting();
      }
      return accept(undefined);
    },
    discard: (message: string): Outcome<void> => accept(keep(without(message))),
    /** The oldest first. */
    postcards: (): readonly KeptPostcard[] => kept,
    onChange: changes.add,
  };
}
