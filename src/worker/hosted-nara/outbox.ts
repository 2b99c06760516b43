/**
 * The service that stores each of the user's postcards until it is home, also when the page is closed.
 *
 * | state | meaning | what follows |
 * |---|---|---|
 * | waiting | no nara has taken it | `travelling` when others can be reached |
 * | travelling | the nara sends it, or has sent it | it comes home and is deleted. If it is refused, it waits again, a few times. Otherwise `failed` |
 * | failed | it was refused, or has not come home | the user sends it again or deletes it. It is deleted if it still comes home |
 *
 * A postcard that may have arrived is never sent again without the user.
 */

import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { backoffMs, sleep } from "../../nara/base/retry.ts";
import { cleanText, whyInvalidMessage } from "../../nara/codec/written-text.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command, shortText } from "../../nara/runtime/service-api.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import type { KeyValues } from "../storage/database.ts";
import { outboxKey, storedOutbox } from "../storage/storage.ts";

export interface QueuedPostcard {
  /** It is unique within the outbox. */
  readonly message: string;
  readonly state: "waiting" | "travelling" | "failed";
  /** Why no nara has taken it, for the user. */
  readonly refusal?: string;
  /** The id of the postcard, once it has left. */
  readonly cardId?: string;
}

const maxQueued = 10;
const offlineDelayMs = 3000;
/** A nara says hey_there within five seconds. Before that, the last carrier would not find the way home. */
const introductionMs = 6000;
/** A nara that has just started or woken up needs up to a minute until others know it. */
const backoff = { firstMs: 2000, maxMs: 30_000, maxRetries: 5 };

export const outboxService = (values: KeyValues, reachesOthers: () => Promise<boolean>) =>
  builtInService({
    name: "outbox",
    needs: { postcards: postcardsService },
    setup(nara, { postcards }) {
      const { clock, settings, texts } = nara;
      let queue: readonly QueuedPostcard[] = [];
      let isSending = false;
      let isStopped = false;
      let plazaOpenedAtMs = 0;

      const firstWaiting = () => queue.find(({ state }) => state === "waiting");
      const without = (message: string) => queue.filter((card) => card.message !== message);
      const isIntroduced = (): boolean =>
        !nara.plaza.isOpen() || clock.monotonicMs() - plazaOpenedAtMs >= introductionMs;

      const store = (next: readonly QueuedPostcard[]): void => {
        if (isStopped) return;
        queue = next;
        const messages = next.filter(({ state }) => state === "waiting").map(messageOf);
        const left = next.filter(({ state }) => state !== "waiting").map(messageOf);
        // If the storage fails, the postcards stay in memory.
        values.set(outboxKey, { naraId: nara.me.id, messages, left }).catch(() => {});
        nara.viewChanged();
      };
      const update = (next: QueuedPostcard): void =>
        store(queue.map((card) => (card.message === next.message ? next : card)));

      const load = async (): Promise<void> => {
        const stored = await values.get(outboxKey).catch(() => undefined);
        if (!v.is(storedOutbox, stored)) return;
        const { naraId, left = [], messages } = stored;
        if (left.length + messages.length === 0) return;
        // The texts belong to the user, who decides whether another nara sends them.
        const state = naraId === nara.me.id ? "waiting" : "failed";
        store([
          ...left.map((message) => ({ message, state: "failed" }) as const),
          ...messages.map((message) => ({ message, state }) as const),
        ]);
      };
      const loaded = load();

      const followJourneys = (): void => {
        for (const { message, state, cardId } of queue) {
          if (cardId === undefined) continue;
          const progress = postcards.progressOf(cardId);
          if (progress === "home") store(without(message));
          else if (state === "travelling" && progress === "lost")
            update({ message, cardId, state: "failed" });
        }
      };

      /** Sends one postcard after the other until none waits. */
      const sendWaiting = async (): Promise<void> => {
        if (isSending) return;
        isSending = true;
        let retries = 0;
        while (firstWaiting() !== undefined) {
          const isConnected = isIntroduced() && (await reachesOthers());
          if (isStopped) return;
          const message = firstWaiting()?.message;
          if (!isConnected || message === undefined) {
            retries = 0;
            await sleep(nara, offlineDelayMs);
            continue;
          }
          update({ message, state: "travelling" });
          const sent = settings.manners.readOnly
            ? refuse(texts().refusals.readOnly)
            : await postcards.send(message, texts());
          if (isStopped) return;
          if (sent.ok) update({ message, state: "travelling", cardId: sent.value.id });
          else if (retries === backoff.maxRetries)
            update({ message, state: "failed", refusal: sent.refusal });
          else {
            update({ message, state: "waiting" });
            await sleep(nara, backoffMs(backoff, retries++));
            continue;
          }
          retries = 0;
          followJourneys();
        }
        isSending = false;
      };

      const enqueue = async (text: string): Promise<Outcome<void>> => {
        if (settings.manners.readOnly) return refuse(texts().refusals.readOnly);
        const message = cleanText(text).trim();
        const error = whyInvalidMessage(message, texts());
        if (error !== undefined) return refuse(error);
        await loaded;
        if (isStopped) return refuse(texts().refusals.notSent);
        const others = without(message);
        if (others.length >= maxQueued) return refuse(texts().host.outboxFull(maxQueued));
        if (!queue.some((card) => card.message === message && card.state !== "failed")) {
          store([...others, { message, state: "waiting" }]);
          void sendWaiting();
        }
        return accept(undefined);
      };
      const discard = (message: string): Outcome<void> => accept(store(without(message)));

      postcards.onChange(followJourneys);
      nara.plaza.onOpen(() => {
        plazaOpenedAtMs = clock.monotonicMs();
      });

      return {
        start: () => void loaded.then(sendWaiting),
        stop() {
          isStopped = true;
        },
        views: {
          /** The postcards that are not home yet, oldest first. A page identifies list items by `id`. */
          outbox: () => queue.map((card) => ({ ...card, id: card.message })),
        },
        commands: {
          /** Adds a postcard, or sends a failed one again. It works without a connection. */
          queuePostcard: command({ takes: [shortText], sends: false, run: enqueue }),
          discardPostcard: command({ takes: [shortText], sends: false, run: discard }),
        },
      };
    },
  });

const messageOf = ({ message }: QueuedPostcard): string => message;
