/**
 * Connects relays with each other: it tells which relay has a nara, which key owns a name, and it
 * carries exchanges between naras of different relays. There is no list of naras. Each relay
 * subscribes to the naras that it has, and requests go to the subscriber (docs/explanation/bus.md).
 *
 * `nameOrAddress` is a nara's name or its announced mesh address (`host:port`). They cannot be
 * confused, because a name never has a colon and an address always has one. Names are compared
 * exactly. Addresses should be in lower case.
 */
import type { Outcome } from "../../nara/base/outcome.ts";
import type { RequestHead } from "../../tunnel/frames.ts";
import type { Exchange, ExchangeListener, Streams } from "../../tunnel/streams.ts";

/** Opens exchanges, for example with a tunnel or with a nara at another relay. */
export type ExchangeOpener = Pick<Streams, "open">;

/** Answers a request from another relay to a nara of this one, like `serve` of a tunnel. */
export type ServeExchange = (head: RequestHead, exchange: Exchange) => ExchangeListener;

export interface Registration {
  /** Resolves when other relays can reach the nara. Never rejects. */
  readonly ready: Promise<void>;
  /** Other relays can no longer reach the nara here. Running exchanges are not cancelled. */
  release(): void;
}

/**
 * | refusal | meaning |
 * |---|---|
 * | taken | the name belongs to another key at another relay |
 * | unasked | the other relays cannot be asked just now, and we never had the name ourselves |
 */
export type ClaimRefusal = "taken" | "unasked";

export interface Bus {
  /** For people: `nats://host:port` without a password, or `none`. */
  readonly address: string;
  /**
   * From now on, other relays reach this nara through `serve`. A later registration replaces this
   * one.
   */
  register(nameOrAddress: string, serve: ServeExchange): Registration;
  /** Whether another relay has this nara. Also false when the bus is unavailable. Never rejects. */
  isRegistered(nameOrAddress: string): Promise<boolean>;
  /**
   * Opens exchanges with this nara at another relay. Like `open` of a tunnel, `open` returns
   * undefined for an invalid head, while the bus is unavailable, and when too many exchanges are
   * open here. All other problems are reported to the listener, but never before `open` has
   * returned:
   *
   * | `onCancel` | when |
   * |---|---|
   * | unreachable | no other relay has the nara |
   * | busy | the other relay has too many exchanges |
   * | deadline | `timeoutMs`, or the 60 s of any exchange, have passed |
   * | too large | the request has more than 4 MB, or the answer more than 16 MB |
   * | gone | the other relay or the bus was lost in the middle |
   */
  openerFor(nameOrAddress: string): ExchangeOpener;
  /**
   * Asks the other relays whether `key` may have `name` here. The first relay that claimed a name
   * keeps it. After success, this relay refuses the name to other keys until `releaseName`. Never
   * rejects.
   *
   * @param key base64 of the public key.
   * @param onMoved called when the same key has opened a newer tunnel at another relay. May be
   *   called more than once.
   */
  claim(name: string, key: string, onMoved: () => void): Promise<Outcome<undefined, ClaimRefusal>>;
  /** Gives up a claimed name, because its key was not seen for a long time. */
  releaseName(name: string): void;
  /** How many exchanges with other relays are open. */
  count(): number;
  /** Cancels all open exchanges and disconnects. */
  stop(): Promise<void>;
}
