/**
 * The persistent outbox for the user's postcards. A postcard travels from nara to nara and finally
 * returns home to its sender. The outbox stores it until then, across page loads.
 *
 * | state | meaning | next |
 * |---|---|---|
 * | waiting | no nara has accepted it yet | `travelling`, once a nara that can carry it is reachable |
 * | travelling | it is being sent, or has been sent | deleted when it returns; `waiting` after a rejection, for a limited number of retries; otherwise `failed` |
 * | failed | it was rejected too often, or is lost | the user resends or deletes it; also deleted if it returns late |
 *
 * Delivery is at most once: a postcard that may have been delivered is never resent automatically.
 */

import * as v from "valibot";
import { type Failure, withDetail } from "../../nara/base/failure.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import { cleanText, validatePostcardMessage } from "../../nara/codec/written-text.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command, shortText } from "../../nara/runtime/service-api.ts";
import { type PostcardError, postcardsService } from "../../nara/services/postcards/postcards.ts";
import type { KeyValueStore } from "../base/app-ports.ts";
import { closedVillageService } from "../services/closed-village.ts";
import { deviceSyncService } from "../services/user-data/device-sync.ts";
import { userDataService } from "../user-data/user-data.ts";
import { openHandedOverPostcards, outboxKey, storedOutbox } from "./stored-postcards.ts";

export interface QueuedPostcard {
  /** The postcard's text, which is also its unique key in the outbox. */
  readonly message: string;
  readonly state: "waiting" | "travelling" | "failed";
  /** The reason why no nara accepted the postcard. */
  readonly error?: PostcardError | Failure<"read-only">;
  /** The postcard's id, which is assigned when it is sent. */
  readonly cardId?: string;
}

type PostcardAttempt = Result<{ readonly id: string }, NonNullable<QueuedPostcard["error"]>>;

export const maxQueuedPostcards = 10;
const offlineDelayMs = 3000;
/**
 * How long to wait after the plaza opens before sending. A postcard can return only after the
 * sender has announced itself with hey_there, which takes up to five seconds.
 */
const introductionMs = 6000;
/**
 * The retries span about a minute, which is how long other naras may need to discover a nara that
 * has just started or woken up.
 */
const backoff = { firstMs: 2000, maxMs: 30_000, maxRetries: 5 };

export const outboxService = (values: KeyValueStore, canReachPeers: () => Promise<boolean>) =>
  builtInService({
    name: "outbox",
    needs: {
      postcards: postcardsService,
      userData: userDataService,
      sync: deviceSyncService,
      village: closedVillageService,
    },
    setup(nara, { postcards, userData, sync, village }) {
      const { clock, settings } = nara;
      const handedOver = openHandedOverPostcards(userData, sync);
      let queue: readonly QueuedPostcard[] = [];
      /** How often sending the current postcard has been attempted. */
      let attempts = 0;
      let isStopped = false;
      let plazaOpenedAtMs = 0;

      const isQueued = (message: string) => queue.some((card) => card.message === message);
      const isHandedOver = (message: string) => handedOver.list().includes(message);
      /** Returns the postcards of this device, followed by those that have been handed over. */
      const listAll = (): readonly QueuedPostcard[] => [
        ...queue,
        ...handedOver
          .list()
          .filter((message) => !isQueued(message))
          .map((message) => ({ message, state: "waiting" }) as const),
      ];
      const firstSendable = () =>
        listAll().find(
          ({ message, state }) =>
            state === "waiting" && (!isHandedOver(message) || handedOver.isCurrent()),
        );
      const without = (message: string) => queue.filter((card) => card.message !== message);
      const isIntroduced = (): boolean =>
        nara.plaza.isOpen()
          ? clock.monotonicMs() - plazaOpenedAtMs >= introductionMs
          : nara.plaza.state().state !== "connecting";

      const store = (next: readonly QueuedPostcard[]): void => {
        if (isStopped) return;
        queue = next;
        const messages = next.filter(({ state }) => state === "waiting").map(messageOf);
        const left = next.filter(({ state }) => state !== "waiting").map(messageOf);
        // Ignore storage errors: the postcards remain in memory.
        values.set(outboxKey, { naraId: nara.me.id, messages, left }).catch(() => {});
        nara.viewChanged();
      };
      const update = (next: QueuedPostcard): void =>
        store(queue.map((card) => (card.message === next.message ? next : card)));

      const load = async (): Promise<void> => {
        const stored = await values.get(outboxKey);
        if (!v.is(storedOutbox, stored)) return;
        const { naraId, left, messages } = stored;
        if (left.length + messages.length === 0) return;
        // Postcards that were queued under another identity still belong to the user, but must not
        // be sent automatically.
        const state = naraId === nara.me.id ? "waiting" : "failed";
        store([
          ...left.map((message) => ({ message, state: "failed" }) as const),
          ...messages.map((message) => ({ message, state }) as const),
        ]);
      };
      /** If the stored postcards cannot be read, commands fail, so that they overwrite nothing. */
      const loaded = load().then(ok, () => err({ code: "read-failed" }));

      const followJourneys = (): void => {
        for (const { message, state, cardId } of queue) {
          if (cardId === undefined) continue;
          const progress = postcards.progressOf(cardId);
          if (progress === "home") store(without(message));
          else if (state === "travelling" && progress === "lost")
            update({ message, cardId, state: "failed" });
        }
      };

      /** Moves a postcard to its next state after an attempt to send it. */
      const recordAttempt = (
        message: string,
        sent: PostcardAttempt,
        retries: number,
      ): "retry" | "done" => {
        if (sent.ok) {
          update({ message, state: "travelling", cardId: sent.value.id });
          return "done";
        }
        const { error } = sent;
        nara.log.info(`failed to send a postcard: ${withDetail(error.code, error)}`);
        const isLast = retries === backoff.maxRetries;
        update(isLast ? { message, state: "failed", error } : { message, state: "waiting" });
        return isLast ? "done" : "retry";
      };

      const attempt = async (message: string, retries: number): Promise<"retry" | "done"> => {
        const travelling = { message, state: "travelling" } as const;
        if (isQueued(message)) update(travelling);
        else store([...queue, travelling]);
        if (isHandedOver(message) && !(await handedOver.take(message))) {
          update({ message, state: "failed" });
          return "done";
        }
        const sent = settings.preferences.readOnly
          ? err({ code: "read-only" })
          : await postcards.send(message);
        return recordAttempt(message, sent, retries);
      };

      const hasWaiting = (): boolean => listAll().some(({ state }) => state === "waiting");

      /** Sends the waiting postcards sequentially. Resolves with false if one must be retried. */
      const sendWaiting = async (): Promise<boolean> => {
        while (hasWaiting()) {
          const canSend = isIntroduced() && postcards.hasCarrier() && (await canReachPeers());
          const message = firstSendable()?.message;
          if (isStopped || !canSend || message === undefined) break;
          if ((await attempt(message, attempts++)) === "retry") return false;
          if (isStopped) break;
          attempts = 0;
          followJourneys();
        }
        attempts = 0;
        return true;
      };
      const task = createBackgroundTask(
        nara,
        sendWaiting,
        () => (hasWaiting() ? offlineDelayMs : undefined),
        () => backoffMs(backoff, attempts - 1),
      );

      const enqueue = async (text: string) => {
        if (settings.preferences.readOnly) return err({ code: "read-only" });
        const message = cleanText(text).trim();
        const error = validatePostcardMessage(message);
        if (error !== undefined) return err(error);
        const read = await loaded;
        if (!read.ok) return read;
        if (isStopped) return err({ code: "not-sent" });
        const others = without(message);
        if (others.length >= maxQueuedPostcards)
          return err({ code: "outbox-full", max: maxQueuedPostcards });
        if (!queue.some((card) => card.message === message && card.state !== "failed")) {
          store([...others, { message, state: "waiting" }]);
          void task.run();
        }
        return ok(undefined);
      };
      const discard = async (message: string) => {
        const read = await loaded;
        if (!read.ok) return read;
        store(without(message));
        return isHandedOver(message) ? handedOver.remove(message) : ok(undefined);
      };
      const resume = async (): Promise<void> => {
        nara.viewChanged();
        if ((await loaded).ok) await task.run();
      };

      /** What was written for a closed village must not be sent in another without the user's say. */
      const holdBack = async (): Promise<void> => {
        await Promise.all([loaded, userData.load()]);
        if (!village.hasOtherHome()) return;
        store(listAll().map((card) => ({ ...card, state: "failed" })));
      };

      postcards.onChange(followJourneys);
      nara.plaza.onOpen(() => {
        if (plazaOpenedAtMs === 0) void holdBack();
        plazaOpenedAtMs = clock.monotonicMs();
      });

      return {
        start() {
          handedOver.watch(() => void resume());
          void resume();
        },
        stop() {
          isStopped = true;
          task.stop();
        },
        views: {
          /**
           * The postcards that have not returned yet, oldest first. The page needs `id` as the key
           * of list items.
           */
          outbox: () => listAll().map((card) => ({ ...card, id: card.message })),
        },
        commands: {
          /** Queues a new postcard, or retries a failed one. Works offline. */
          queuePostcard: command({ takes: [shortText], sends: false, run: enqueue }),
          discardPostcard: command({ takes: [shortText], sends: false, run: discard }),
        },
      };
    },
  });

const messageOf = ({ message }: QueuedPostcard): string => message;
