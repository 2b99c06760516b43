/**
 * Keeps postcards that were written without a connection, also when the page is closed, and sends
 * them when the nara can be called again.
 */
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import type { CurrentTexts } from "../nara/base/texts.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { Nara } from "../nara/nara.ts";
import { whyInvalidMessage } from "../nara/services/postcards/postcard-text.ts";
import { isConnected } from "./is-connected.ts";
import type { KeyValues } from "./key-values.ts";

export interface SentPostcard {
  /** There is no connection. The postcard is sent later. */
  readonly isWaiting: boolean;
}

export interface Outbox {
  /** Sends postcards that were written earlier, as soon as possible. */
  start(): void;
  stop(): void;
  send(message: string): Promise<Outcome<SentPostcard>>;
  /** The messages of the postcards that are sent later, the first one first. */
  waiting(): Promise<readonly string[]>;
}

export interface OutboxParts {
  readonly nara: Pick<Nara, "view" | "sendPostcard">;
  readonly identity: Pick<Identity, "id">;
  readonly texts: CurrentTexts;
  readonly values: KeyValues;
  readonly clock: Pick<Clock, "after">;
}

const outboxKey = "unsent postcards";
const maxWaiting = 10;
const triesEveryMs = 10_000;

const unsentPostcards = v.object({
  /** Id of the nara that wrote them. */
  naraId: v.string(),
  messages: v.array(v.string()),
});

export function createOutbox({ nara, identity, values, clock, texts }: OutboxParts): Outbox {
  let cancelTry: Cancel = () => {};

  const read = async (): Promise<readonly string[]> => {
    const parsed = v.safeParse(unsentPostcards, await values.get(outboxKey).catch(() => undefined));
    return parsed.success && parsed.output.naraId === identity.id ? parsed.output.messages : [];
  };
  const write = (messages: readonly string[]): Promise<void> =>
    values.set(outboxKey, { naraId: identity.id, messages: [...messages] });

  /** Sends one postcard after the other until none is left. */
  const sendLater = (): void => {
    cancelTry();
    let isCancelled = false;
    const cancelTimer = clock.after(triesEveryMs, async () => {
      const [first] = await read();
      if (first === undefined || isCancelled) return;
      if (nara.view().mesh.address !== "" && (await nara.sendPostcard(first)).ok) {
        const [, ...others] = await read();
        // If the storage fails, the postcard is sent twice, but not lost.
        await write(others).catch(() => {});
      }
      if (!isCancelled) sendLater();
    });
    cancelTry = () => {
      isCancelled = true;
      cancelTimer();
    };
  };

  return {
    start: sendLater,
    stop: () => cancelTry(),
    waiting: read,
    async send(message) {
      if (isConnected(nara)) {
        const sent = await nara.sendPostcard(message);
        return sent.ok ? accept({ isWaiting: false }) : sent;
      }
      const why = whyInvalidMessage(message.trim(), texts());
      if (why !== undefined) return refuse(why);
      const waiting = await read();
      if (waiting.length >= maxWaiting) {
        return refuse(texts().host.outboxFull(maxWaiting));
      }
      try {
        await write([...waiting, message]);
      } catch {
        return refuse(texts().host.noOutbox);
      }
      sendLater();
      return accept({ isWaiting: true });
    },
  };
}
