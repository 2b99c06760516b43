/**
 * Decides where a nara's request goes: to the relay itself, to another nara of this relay, to a
 * nara of another relay over the bus, or to another server. (docs/reference/server.md, The mesh)
 */
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { relayAuthority } from "../../tunnel/directory.ts";
import type { RequestHead } from "../../tunnel/frames.ts";
import { keptChauPath } from "../../tunnel/kept-chau.ts";
import { type Exchange, type ExchangeListener, ignoringListener } from "../../tunnel/streams.ts";
import type { Bus } from "../bus/bus.ts";
import { type NetworkSource, unlimitedSource } from "../entry/sources.ts";
import type { Directory } from "./directory.ts";
import type { Egress } from "./egress.ts";
import { forwardRequest } from "./forward-request.ts";
import type { KeptChaus } from "./kept-chaus.ts";
import type { Metrics } from "./metrics.ts";
import type { RequestBudgets, Requester } from "./request-budgets.ts";
import {
  type RequestRefusal,
  reserveExchange,
  type TargetNara,
  takeChannel,
} from "./target-nara.ts";

export interface RoutesParts {
  readonly nowMs: () => number;
  readonly metrics: Metrics;
  readonly requestBudgets: RequestBudgets;
  /** Finds the nara of this relay with this address. */
  find(authority: string): TargetNara | undefined;
  /** Undefined: this relay is alone. */
  readonly bus: Bus | undefined;
  readonly egress: Egress;
  /** Answers requests to the relay itself, except those about chaus. */
  readonly directory: Directory;
  readonly keptChaus: Pick<KeptChaus, "receive">;
}

export interface Routes {
  /**
   * Forwards a request from a nara of this relay.
   *
   * @param source the network from which its tunnel comes.
   */
  routeFromNara(
    name: string,
    source: NetworkSource,
    head: RequestHead,
    exchange: Exchange,
  ): ExchangeListener;
  /** Forwards a request from another relay to a nara of this one. */
  routeFromOtherRelay(
    targetNara: TargetNara,
    head: RequestHead,
    exchange: Exchange,
  ): ExchangeListener;
}

export function createRoutes(parts: RoutesParts): Routes {
  const { nowMs, metrics, requestBudgets, find, bus, egress } = parts;
  const answeredSince = (beganMs: number) => (): void => {
    metrics.add("neighbour_requests", 1);
    metrics.observeMs(nowMs() - beganMs);
  };
  const refuse = (exchange: Exchange, refusal: RequestRefusal): ExchangeListener => {
    metrics.refuse(refusal);
    exchange.cancel(refusal === "this nara is away" ? "unreachable" : "busy");
    return ignoringListener;
  };
  const toLocalNara = (
    targetNara: TargetNara,
    head: RequestHead,
    exchange: Exchange,
    requester: Requester,
  ): ExchangeListener => {
    const channel = takeChannel(targetNara, head, requester, requestBudgets);
    return channel.ok
      ? forwardRequest(head, exchange, channel.value, answeredSince(nowMs()))
      : refuse(exchange, channel.refusal);
  };
  return {
    // The other relay has already checked the budget of the source.
    routeFromOtherRelay: (targetNara, head, exchange) =>
      toLocalNara(targetNara, head, exchange, { via: "another relay", source: unlimitedSource }),
    routeFromNara: (name, source, head, exchange) => {
      const authority = head.authority.toLowerCase();
      if (authority === relayAuthority) {
        return head.method === "POST" && head.target === keptChauPath
          ? parts.keptChaus.receive(name, exchange)
          : parts.directory(name, head, exchange);
      }
      const localNara = find(authority);
      if (localNara !== undefined)
        return toLocalNara(localNara, head, exchange, { via: "this relay", source });
      if (bus === undefined) return egress(name, source, head, exchange);
      const beganMs = nowMs();
      return bufferUntilDecided(
        bus.isRegistered(authority).then((isRegistered) => () => {
          if (!isRegistered) return egress(name, source, head, exchange);
          if (!requestBudgets.takeFromSource(authority, head, source))
            return refuse(exchange, "too many requests from one source");
          const exchanges = requestBudgets.exchangesOf(authority);
          const channel = reserveExchange(bus.openerFor(authority), exchanges, source);
          return channel.ok
            ? forwardRequest(head, exchange, channel.value, answeredSince(beganMs))
            : refuse(exchange, channel.refusal);
        }),
      );
    },
  };
}

/**
 * Keeps a request until it is known where it goes. The tunnel's window limits how much of it can
 * wait.
 */
function bufferUntilDecided(decided: Promise<() => ExchangeListener>): ExchangeListener {
  const waiting = createByteQueue();
  let listener: ExchangeListener | undefined;
  let isComplete = false;
  let isCancelled = false;
  void decided.then((start) => {
    if (isCancelled) return;
    listener = start();
    if (waiting.length() > 0) listener.onBody(waiting.take(waiting.length()));
    if (isComplete) listener.onEnd();
  });
  return {
    onBody: (bytes) => {
      if (listener === undefined) waiting.push(bytes);
      else listener.onBody(bytes);
    },
    onEnd: () => {
      isComplete = true;
      listener?.onEnd();
    },
    onDrain: () => listener?.onDrain(),
    onCancel: (reason) => {
      isCancelled = true;
      waiting.clear();
      listener?.onCancel(reason);
    },
  };
}
