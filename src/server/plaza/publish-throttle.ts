/**
 * Delays messages of plaza clients when they publish more than others can read. Every subscriber
 * gets a copy of each message, and a subscriber that cannot keep up misses some. So the total
 * of all clients counts, however many connections they use.
 *
 * A message passes immediately when it fits into the small share that each source always has.
 * Otherwise it needs the budget of its source and the budget of the whole plaza. When one of them
 * is used up, the message waits. The source that published least recently goes first, and all its
 * connections share its position. No message is lost, except those of clients that are disconnected because
 * the messages of all clients need too much memory.
 *
 * Each message costs the server time and memory for every client that gets a copy. So only a limited
 * number of copies is made in each round, and all other messages wait for the next one, also those
 * that fit into a share. Rounds begin with a timer. Node runs it only after it has delivered the
 * copies of the round before, so a server that is slow makes fewer copies.
 *
 * A message with many tiny values counts as a longer one, but only for its source (reading-cost.ts).
 *
 * The plaza and all villages share one throttle. Each of them only has its own readers, and so its own
 * budget for what they can read.
 */
import type { Clock } from "../../nara/base/ports.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { createTokenBucket, type Rate, type TokenBucketWithDebt } from "../entry/token-bucket.ts";
import type { PublishLimits } from "../limits.ts";
import { createSourceBudgets } from "../relay/budgets.ts";
import { readingCostBytes } from "./reading-cost.ts";
import { createSharedBytes } from "./shared-bytes.ts";

export interface PublishThrottle {
  /**
   * @param ofAll how much all clients of this plaza may publish together.
   * @param countReaders how many naras get a copy of each message there.
   */
  addPlaza(ofAll: Rate, countReaders: () => number): PlazaThrottle;
}

export interface PlazaThrottle {
  /**
   * @param forward called with each packet that had to wait, in order.
   * @param disconnect called when the client must leave, because its packets take memory that others need.
   *   They are forgotten then.
   */
  addClient(
    source: NetworkSource,
    forward: (packet: Buffer) => void,
    disconnect: () => void,
  ): Publisher;
}

export interface Publisher {
  /** Whether the packet may be forwarded now. If not, it is kept and forwarded later. */
  mayForward(packet: Buffer): boolean;
  /**
   * Counts a message that the plaza has checked and dropped as if it had been published. If there is
   * no budget for it, later messages of this client wait. When its turn comes, an empty packet is
   * forwarded.
   */
  countDropped(packet: Buffer): void;
  isWaiting(): boolean;
  /** Whether this client has just published more than the share of its source allows. */
  isAboveShare(): boolean;
  /** Whether reading from this client must stop, because too many of its messages wait. */
  hasTooMuchWaiting(): boolean;
  /** Forgets the packets that wait. */
  leave(): void;
}

interface WaitingSource {
  /** In the queue. It grows with every byte that the source publishes. The lowest position goes first. */
  position: number;
}

interface WaitingPacket {
  readonly packet: Buffer;
  /** The length that counts. */
  readonly length: number;
  /** What its source pays in addition, because it is slow to read. */
  readonly extraCost: number;
}

interface ThrottledPlaza {
  readonly budget: TokenBucketWithDebt;
  countReaders(): number;
}

interface WaitingClient {
  readonly plaza: ThrottledPlaza;
  readonly source: NetworkSource;
  readonly packets: WaitingPacket[];
  waitingBytes: number;
  waitingSource: WaitingSource;
  /** When a message last needed more than the share, monotonic milliseconds. */
  aboveShareAtMs: number;
  forward(packet: Buffer): void;
  /** Reports `waitingBytes` to the limit for all clients. */
  countWaiting(bytes: number): void;
}

/** Time between two rounds. It is short compared with the seconds that naras take to answer. */
const roundMs = 20;
/** The broker reads a forwarded message within this time, even if the server is busy. */
const aboveShareForMs = 2000;

export function createPublishThrottle(
  limits: PublishLimits,
  clock: Pick<Clock, "monotonicMs" | "after">,
): PublishThrottle {
  const nowMs = (): number => clock.monotonicMs();
  const shares = createSourceBudgets(limits.alwaysPerAddress, nowMs);
  const sources = createSourceBudgets(limits.perAddress, nowMs);
  const waiting = new Set<WaitingClient>();
  /** The last message of a round may have more copies than are left. The next round has fewer then. */
  let copiesLeft = limits.copiesPerRound;
  let isNextRoundScheduled = false;
  const shareMemory = createSharedBytes(limits.maxWaitingBytesOfAll);
  /** The position of the source that went last. */
  let lastPosition = 0;
  /** Emptied when nobody waits. */
  const waitingSources = new Map<string, WaitingSource>();
  const waitingSourceOf = (source: NetworkSource): WaitingSource => {
    // One person may have a whole IPv6 /48. Clients behind a trusted proxy do not count as one source.
    const key = source.keys.at(-1);
    const waitingSource = (key === undefined ? undefined : waitingSources.get(key)) ?? {
      position: lastPosition,
    };
    if (key !== undefined) waitingSources.set(key, waitingSource);
    return waitingSource;
  };

  const memoryOf = (length: number): number => length + limits.bytesPerMessage;
  const costOf = (length: number, plaza: ThrottledPlaza): number =>
    memoryOf(length) + limits.bytesPerCopy * plaza.countReaders();
  /** A trusted proxy has no share of its own, because many people use it. */
  const takeFromShare = (source: NetworkSource, cost: number): boolean =>
    source.keys.length > 0 && shares.take(source, cost);
  const takeFromBudgets = (client: WaitingClient, cost: number, extraCost: number): boolean => {
    const { source, plaza } = client;
    if (!plaza.budget.hasSome() || !sources.hasSome(source)) return false;
    plaza.budget.spend(cost);
    sources.spend(source, cost + extraCost);
    client.aboveShareAtMs = nowMs();
    return true;
  };
  const take = (
    client: WaitingClient,
    { length, extraCost }: WaitingPacket,
    mayUseBudgets: boolean,
  ): boolean => {
    if (copiesLeft <= 0) return false;
    const cost = costOf(length, client.plaza);
    const isPaid =
      takeFromShare(client.source, cost + extraCost) ||
      (mayUseBudgets && takeFromBudgets(client, cost, extraCost));
    if (!isPaid) return false;
    copiesLeft -= client.plaza.countReaders();
    scheduleNextRound();
    return true;
  };

  const addWaitingBytes = (client: WaitingClient, bytes: number): void => {
    client.waitingBytes += bytes;
    client.countWaiting(client.waitingBytes);
  };
  const stopWaiting = (client: WaitingClient): void => {
    waiting.delete(client);
    if (waiting.size === 0) waitingSources.clear();
  };
  const forgetPackets = (client: WaitingClient): void => {
    client.packets.length = 0;
    addWaitingBytes(client, -client.waitingBytes);
    stopWaiting(client);
  };
  const forwardNext = (client: WaitingClient): boolean => {
    const [next] = client.packets;
    if (next === undefined) return false;
    if (!take(client, next, true)) return false;
    client.packets.shift();
    addWaitingBytes(client, -memoryOf(next.length));
    lastPosition = Math.max(lastPosition, client.waitingSource.position);
    client.waitingSource.position += costOf(next.length, client.plaza);
    if (client.packets.length === 0) stopWaiting(client);
    client.forward(next.packet);
    return true;
  };
  const startRound = (): void => {
    isNextRoundScheduled = false;
    copiesLeft = limits.copiesPerRound + Math.min(0, copiesLeft);
    let clients = [...waiting];
    while (clients.length > 0 && copiesLeft > 0) {
      clients = clients
        .sort((a, b) => a.waitingSource.position - b.waitingSource.position)
        .filter(forwardNext);
    }
    if (waiting.size > 0 || copiesLeft <= 0) scheduleNextRound();
  };
  const scheduleNextRound = (): void => {
    if (isNextRoundScheduled) return;
    isNextRoundScheduled = true;
    clock.after(roundMs, startRound);
  };

  const addClient = (
    plaza: ThrottledPlaza,
    source: NetworkSource,
    forward: (packet: Buffer) => void,
    disconnect: () => void,
  ): Publisher => {
    const client: WaitingClient = {
      plaza,
      source,
      packets: [],
      waitingBytes: 0,
      waitingSource: { position: 0 },
      aboveShareAtMs: Number.NEGATIVE_INFINITY,
      forward,
      countWaiting: shareMemory(source.keys.at(-1) ?? Symbol(), () => {
        forgetPackets(client);
        disconnect();
      }),
    };
    /** Whether the packet passes now. If not, it waits. */
    const passes = (message: WaitingPacket): boolean => {
      if (client.packets.length === 0) {
        // New messages must not overtake those that wait for the budgets.
        if (take(client, message, waiting.size === 0)) return true;
        client.waitingSource = waitingSourceOf(source);
        client.waitingSource.position = Math.max(client.waitingSource.position, lastPosition);
      }
      // Copies the packet, because it may be a small part of a large buffer.
      client.packets.push({ ...message, packet: Buffer.from(message.packet) });
      waiting.add(client);
      addWaitingBytes(client, memoryOf(message.length));
      scheduleNextRound();
      return false;
    };
    return {
      mayForward: (packet) => {
        const { length } = packet;
        return passes({ packet, length, extraCost: readingCostBytes(packet) - length });
      },
      countDropped: ({ length }) => void passes({ packet: Buffer.alloc(0), length, extraCost: 0 }),
      isWaiting: () => client.packets.length > 0,
      isAboveShare: () => nowMs() - client.aboveShareAtMs < aboveShareForMs,
      hasTooMuchWaiting: () =>
        client.waitingBytes >
        Math.min(
          limits.maxWaitingBytes,
          limits.maxWaitingBytesOfAll / 2 / Math.max(1, waiting.size),
        ),
      leave: () => forgetPackets(client),
    };
  };

  return {
    addPlaza: ({ perSecond, burst }, countReaders) => {
      const plaza = { budget: createTokenBucket(perSecond, burst, nowMs), countReaders };
      return { addClient: (...client) => addClient(plaza, ...client) };
    },
  };
}
