/**
 * Keeps the latest chau that each nara has left here, and publishes it if the nara disappears
 * without saying chau. (docs/explanation/leaving.md)
 */
import type { Cancel, Clock, Crypto } from "../../nara/base/ports.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import type { SyncEventOf } from "../../nara/events/sync-event.ts";
import { addressKeptMs } from "../../tunnel/handshake.ts";
import type { Exchange, ExchangeListener } from "../../tunnel/streams.ts";
import { serveWholeRequest } from "../../tunnel/whole-bodies.ts";
import type { AnnouncedNaras } from "./announced-naras.ts";
import { readIntroduction } from "./introductions.ts";
import { maxIntroductionBytes, maxKeptChaus } from "./limits.ts";

export interface KeptChausParts {
  readonly clock: Clock;
  readonly crypto: Pick<Crypto, "verify">;
  readonly announced: Pick<AnnouncedNaras, "isNewer">;
  /** The key, base64, that the name of a tunnel belongs to. */
  keyOf(name: string): string | undefined;
  publish(chau: SyncEventOf<"chau">): void;
}

export interface KeptChaus {
  /** Answers the request with which a nara leaves or withdraws a chau. */
  receive(name: string, exchange: Exchange): ExchangeListener;
  /** Publishes the nara's chau soon, unless `forget` is called before. */
  tunnelEnded(name: string): void;
  /** The nara is still there, so its chau is not published. */
  forget(name: string): void;
  /** Publishes the chaus of all naras whose tunnels have ended, without waiting any longer. */
  publishWaiting(): Promise<void>;
  stop(): void;
}

interface KeptChauEntry {
  /** Not checked yet. */
  readonly text: string;
  /** Undefined while the nara has a tunnel. */
  goneSinceNs?: bigint;
  stopWaiting: Cancel;
}

export function createKeptChaus(parts: KeptChausParts): KeptChaus {
  const { clock, crypto, announced, keyOf, publish } = parts;
  const kept = new Map<string, KeptChauEntry>();

  const forget = (name: string): void => {
    kept.get(name)?.stopWaiting();
    kept.delete(name);
  };
  /** Checks a chau only now, so that leaving one costs almost nothing. */
  const publishIfGone = async (
    name: string,
    { text, goneSinceNs }: KeptChauEntry,
  ): Promise<void> => {
    if (goneSinceNs === undefined) return;
    forget(name);
    const introduction = readIntroduction(text, clock.nowNs());
    if (introduction?.event.kind !== "chau") return;
    const { event, author, claim } = introduction;
    if (author.name !== name || author.publicKey !== keyOf(name)) return;
    // It has said hey_there since, so it is somewhere else now.
    if (!announced.isNewer(author, goneSinceNs)) return;
    const [isValid] = await crypto.verify([claim()]);
    if (isValid === true) publish(event);
  };

  return {
    receive: (name, exchange) =>
      serveWholeRequest(exchange, maxIntroductionBytes, async (body) => {
        forget(name);
        if (body.length > 0 && kept.size < maxKeptChaus) {
          kept.set(name, { text: fromUtf8(body), stopWaiting: () => {} });
        }
        return { head: { status: 204, fields: [] }, body: new Uint8Array() };
      }),
    tunnelEnded: (name) => {
      const chau = kept.get(name);
      if (chau === undefined) return;
      chau.goneSinceNs = clock.nowNs();
      chau.stopWaiting = clock.after(addressKeptMs, () => void publishIfGone(name, chau));
    },
    forget,
    async publishWaiting() {
      await Promise.all([...kept].map(([name, chau]) => publishIfGone(name, chau)));
    },
    stop: () => {
      for (const name of [...kept.keys()]) forget(name);
    },
  };
}
