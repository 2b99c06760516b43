/**
 * The naras that can be called through this relay: naras with a tunnel, residents, and naras of
 * other relays.
 */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { sourceHeader } from "../../nara/mesh/wire/source.ts";
import type { RequestHead } from "../../tunnel/frames.ts";
import { shortRequestBytes } from "../../tunnel/whole-bodies.ts";
import type { LongTransfer } from "../entry/long-transfers.ts";
import type { NetworkSource } from "../entry/sources.ts";
import type { NaraChannel } from "./nara-channel.ts";
import type { ExchangeCounters, RequestBudgets, Requester } from "./request-budgets.ts";
import type { UnreadRequests } from "./unread-requests.ts";

/** A nara that can get requests. */
export interface TargetNara {
  readonly name: string;
  /** Undefined while the nara cannot be reached. */
  channel(): NaraChannel | undefined;
  /** Undefined unless the nara has a WebSocket to this relay. */
  unreadRequests?(): UnreadRequests | undefined;
}

export type RequestRefusal =
  | "this nara is away"
  | "too many requests"
  | "too many requests from one source"
  | "too many exchanges";

/** Takes one request from the budgets and returns the channel to the nara, for this request only. */
export function takeChannel(
  targetNara: TargetNara,
  head: RequestHead,
  requester: Requester,
  budgets: RequestBudgets,
): Outcome<NaraChannel, RequestRefusal> {
  const refusal = budgets.refusalOf(targetNara.name, head, requester);
  if (refusal !== undefined) return refuse(refusal);
  const channel = targetNara.channel();
  if (channel === undefined) return refuse("this nara is away");
  const source = requester.via === "another relay" ? otherRelays : requester.source;
  const unread = targetNara.unreadRequests?.();
  if (unread?.hasRoomFor(source) === false) return refuse("too many requests from one source");
  const tellingSource = withSourceHeader(channel, budgets.codeOf(source));
  // `reserveExchange` must see the bytes that wait for a slow page, so that long requests are counted.
  const limited = unread?.limit(tellingSource, source) ?? tellingSource;
  return reserveExchange(limited, budgets.exchangesOf(targetNara.name), source);
}

/** Adds the header to each request, and removes the one that the caller may have sent. */
const withSourceHeader = (channel: NaraChannel, code: string): NaraChannel => ({
  open: (head, listener, options) => {
    const fields = head.fields.filter(([name]) => name !== sourceHeader);
    fields.push([sourceHeader, code]);
    return channel.open({ ...head, fields }, listener, options);
  },
});

/** Requests from other relays do not say from whom they come, so all of them count as one source. */
const otherRelays: NetworkSource = { address: "", keys: ["other relays"] };

/**
 * Counts one exchange with a nara until it ends. If the nara has no room for another one, the newest
 * exchange of the source that has most is cancelled. The same holds for long requests, until they are
 * complete (long-transfers.ts).
 *
 * @returns the channel for this exchange, which must be opened immediately.
 */
export function reserveExchange(
  channel: NaraChannel,
  exchanges: ExchangeCounters,
  source: NetworkSource,
): Outcome<NaraChannel, "too many exchanges"> {
  let cancel = (): void => {};
  const release = exchanges.all.add(source, () => cancel());
  if (release === undefined) return refuse("too many exchanges");
  return accept({
    open: (head, listener) => {
      let long: LongTransfer | undefined;
      let hasEnded = false;
      const onEnded = (): void => {
        hasEnded = true;
        release();
        long?.release();
      };
      const exchange = channel.open(head, listener, { onEnded });
      if (exchange === undefined) {
        release();
        return undefined;
      }
      cancel = () => {
        exchange.cancel("busy");
        listener.onCancel("busy");
      };
      let written = 0;
      return {
        respond: exchange.respond,
        cancel: exchange.cancel,
        consumed: exchange.consumed,
        // Naras may send a wrong `Content-Length` through their tunnels, so the bytes are counted.
        write: (bytes) => {
          const wasShort = written <= shortRequestBytes;
          written += bytes.length;
          if (!hasEnded && wasShort && written > shortRequestBytes) {
            long = exchanges.long.add(source, () => cancel());
            if (long === undefined) cancel();
          }
          long?.progressedTo(written);
          return exchange.write(bytes);
        },
        end: () => {
          long?.release();
          exchange.end();
        },
      };
    },
  });
}
