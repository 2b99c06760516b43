/**
 * The session of one plaza client: checks its packets, passes them to a broker, and returns the
 * answers.
 */
import type { Duplex } from "node:stream";
import type { PlazaClientLimits } from "../limits.ts";
import { createBatchingWriter } from "./batching-writer.ts";
import { type ClientConnection, type CloseReason, closeCode } from "./client-connection.ts";
import { type Credentials, createPacketFilter, type PacketVerdict } from "./packet-filter.ts";
import { createPacketSplitter } from "./packet-splitter.ts";
import type { PlazaThrottle } from "./publish-throttle.ts";
import type { SlowReaderLimit } from "./slow-readers.ts";
import { createStuckCheck } from "./stuck-check.ts";
import type { UnfinishedMessageLimit } from "./unfinished-messages.ts";

/** A connection to the broker for one client. */
export interface UpstreamConnection {
  readonly stream: Duplex;
  /** Why `stream` closed, and a last packet for the client if there is one. */
  whyClosed(): { readonly closeReason: CloseReason; readonly packet?: Buffer };
}

/** Tells the broker whether a client publishes too much or reads too slowly. */
export interface ClientLoad {
  /** Whether the client has just published more than the share of its source. */
  isAboveShare(): boolean;
  /** Whether more than `behindAboveBytes` wait for the client. */
  isBehind(): boolean;
}

export interface ClientSessionParts {
  readonly client: ClientConnection;
  readonly limits: PlazaClientLimits;
  readonly credentials: Credentials;
  /**
   * What happens when a client reads too slowly: `cut` disconnects it, `wait` pauses the broker.
   */
  readonly slowReader: "cut" | "wait";
  readonly nowMs: () => number;
  readonly createClientName: () => string;
  readonly countPacketOfSource: () => boolean;
  readonly countBytesOfSource: (bytes: number) => boolean;
  readonly mayUseName: (name: string) => boolean;
  readonly mayRequestEvents: (name: string) => boolean;
  readonly throttle: PlazaThrottle;
  readonly limitUnfinished: UnfinishedMessageLimit;
  readonly limitSlowReader: SlowReaderLimit;
  /** Called once, when a CONNECT has passed. The stream accepts bytes immediately. */
  openBroker(clientId: string, load: ClientLoad): UpstreamConnection;
  /** Called when a message of the client was dropped, and the client stays connected. */
  onDropped(clientId: string | undefined, what: string): void;
  /** Called when the client broke a rule and was disconnected. */
  onDisconnected(clientId: string | undefined, why: string): void;
  /** Called when the client has left, and its messages were forwarded or discarded. */
  onEnded(): void;
}

export interface ClientSession {
  /** The server ends the session. */
  end(closeReason: CloseReason): void;
}

/** Type and flags of CONNECT, MQTT 3.1.1 §3.1.1. */
const connectByte = 0x10;
/** Control packet types, §2.2.1. */
const publishType = 3;
/** Whether a packet with this first byte is a PUBLISH with QoS 0, §3.3.1. It needs no answer. */
const isUnansweredPublish = (firstByte = 0): boolean => (firstByte & 0xf6) === publishType << 4;
const disconnectType = 14;
/** PINGRESP, §3.13. */
const pingAnswer = Buffer.from([0xd0, 0]);
/**
 * After the client has left: time to forward its waiting messages and to close the broker's
 * connection.
 */
const brokerCloseTimeoutMs = 5_000;

export function startClientSession(parts: ClientSessionParts): ClientSession {
  const { client, limits } = parts;
  const filter = createPacketFilter({
    ...parts,
    mayUseAnyName: client.mayUseAnyName ?? false,
    village: client.village,
  });
  const splitter = createPacketSplitter();
  let broker: UpstreamConnection | undefined;
  let hasEnded = false;
  let isLeaving = false;
  let isBrokerFull = false;
  const output = createBatchingWriter(client.stream, () => {
    writesRead += 1;
    if (parts.slowReader === "cut" && !hasEnded) countUnsent(output.unsentBytes());
    if (output.unsentBytes() < limits.readAheadBytes) broker?.stream.resume();
  });
  let packetsReceived = 0;
  let writesRead = 0;

  const toBroker = (bytes: Buffer): void => {
    const stream = broker?.stream;
    if (stream === undefined || stream.write(bytes) || isBrokerFull) return;
    isBrokerFull = true;
    stream.once("drain", () => {
      isBrokerFull = false;
      readOrPause();
    });
  };
  /** Stops reading from the client while the broker is full or too many of its messages wait. */
  const readOrPause = (): void => {
    if (hasEnded) return;
    if (isBrokerFull || publisher.hasTooMuchWaiting()) client.stream.pause();
    else client.stream.resume();
  };
  const publisher = parts.throttle.addClient(
    client.source,
    (packet) => {
      if (packet.length > 0) toBroker(packet);
      readOrPause();
      if (isLeaving) endBrokerWhenAllForwarded();
    },
    () => disconnect("too many waiting messages"),
  );
  /** Pings do not wait, so that the broker does not think that the connection is dead. */
  const mayForward = (packet: Buffer): boolean => {
    const type = (packet[0] ?? 0) >> 4;
    const isLast = type === disconnectType && publisher.isWaiting();
    return (type !== publishType && !isLast) || publisher.mayForward(packet);
  };

  const endSession = (closeReason: CloseReason, packet?: Buffer): void => {
    if (hasEnded) return;
    hasEnded = true;
    stopTimers();
    if (client.stream.writable) {
      if (packet !== undefined) output.write(packet);
      output.flush();
    }
    client.close(closeReason);
  };
  const disconnect = (why: string, packet?: Buffer): void => {
    if (hasEnded) return;
    parts.onDisconnected(filter.clientId(), why);
    endSession({ code: closeCode.policy, reason: why }, packet);
    publisher.leave();
    broker?.stream.destroy();
  };
  const disconnectSlowReader = (): void => {
    client.reset();
    disconnect("too slow a reader");
  };
  const countUnsent = parts.limitSlowReader(client.source, disconnectSlowReader);
  const countUnfinished = parts.limitUnfinished(client.source, () =>
    disconnect("too many unfinished messages"),
  );
  const firstPacketDeadline = setTimeout(
    () => disconnect("no CONNECT came"),
    limits.firstPacketTimeoutMs,
  );
  const isReadingStuck = createStuckCheck();
  const isPacketStuck = createStuckCheck();
  const progressCheck = setInterval(() => {
    if (isReadingStuck(output.unsentBytes() > 0, writesRead)) disconnectSlowReader();
    const isPacketDue = splitter.firstByte() !== undefined && !client.stream.isPaused();
    if (isPacketStuck(isPacketDue, packetsReceived)) disconnect("too slow a packet");
    // While the server does not read from the client, it notices only by writing that the client has left.
    // Clients ignore an answer to a ping that they have not sent.
    if (client.stream.isPaused()) sendToClient(pingAnswer);
  }, limits.progressTimeoutMs);
  const stopTimers = (): void => {
    clearTimeout(firstPacketDeadline);
    clearInterval(progressCheck);
  };

  const sendToClient = (chunk: Buffer): void => {
    if (hasEnded || !client.stream.writable) return;
    output.write(chunk);
    const unsentBytes = output.unsentBytes();
    if (parts.slowReader === "cut") countUnsent(unsentBytes);
    else if (unsentBytes >= limits.readAheadBytes) broker?.stream.pause();
  };
  const openBroker = (name: string): UpstreamConnection => {
    clearTimeout(firstPacketDeadline);
    const connection = parts.openBroker(name, {
      isAboveShare: publisher.isAboveShare,
      isBehind: () => output.unsentBytes() > limits.behindAboveBytes,
    });
    connection.stream.on("error", () => {});
    connection.stream.on("data", sendToClient);
    connection.stream.once("end", () => connection.stream.destroy());
    connection.stream.once("close", () => {
      publisher.leave();
      if (hasEnded) return;
      const { closeReason, packet } = connection.whyClosed();
      endSession(closeReason, packet);
    });
    return connection;
  };

  /** The packets that may go to the broker. Undefined when the client has been disconnected. */
  const checkPackets = (): Buffer[] | undefined => {
    const allowed: Buffer[] = [];
    for (;;) {
      if (hasEnded) return undefined;
      const isFirst = filter.clientId() === undefined;
      const firstByte = splitter.firstByte();
      if (isFirst && firstByte !== undefined && firstByte !== connectByte) {
        disconnect("the first packet is no CONNECT");
        return undefined;
      }
      const length = splitter.nextLength() ?? 0;
      if (length > limits.maxPublishBytes && isUnansweredPublish(firstByte)) {
        // Its sender stays connected, because others can make a Go nara publish long answers. The
        // bytes count for its source, so nobody can send such messages without end.
        if (!parts.countBytesOfSource(length)) {
          disconnect("too many bytes from one source");
          return undefined;
        }
        parts.onDropped(filter.clientId(), `a message of ${length} bytes`);
        splitter.skip();
        continue;
      }
      const isPublish = (firstByte ?? 0) >> 4 === publishType;
      const next = splitter.next(isPublish ? limits.maxPublishBytes : limits.maxOtherPacketBytes);
      if (!next.ok) {
        disconnect(next.refusal);
        return undefined;
      }
      if (next.value === undefined) return allowed;
      packetsReceived += 1;
      const verdict: PacketVerdict = filter.check(next.value);
      if (verdict.action === "cut") {
        disconnect(verdict.why, verdict.packet);
        return undefined;
      }
      if (verdict.action === "forward") {
        if (mayForward(verdict.packet)) allowed.push(verdict.packet);
        continue;
      }
      if (verdict.action === "keep-chau") {
        client.village?.keepChau(verdict.name, verdict.chau);
        continue;
      }
      if (verdict.action === "drop") {
        publisher.countDropped(next.value);
        parts.onDropped(filter.clientId(), verdict.why);
      }
      if (verdict.packet !== undefined) sendToClient(verdict.packet);
    }
  };

  client.stream.on("data", (chunk: Buffer) => {
    if (hasEnded) return;
    splitter.push(chunk);
    const allowed = checkPackets();
    countUnfinished(splitter.unfinishedBytes());
    const name = filter.clientId();
    if (hasEnded || allowed === undefined || name === undefined) return;
    if (allowed.length === 0) return readOrPause();
    broker ??= openBroker(name);
    toBroker(Buffer.concat(allowed));
    readOrPause();
  });
  const endBrokerWhenAllForwarded = (): void => {
    if (!publisher.isWaiting()) broker?.stream.end();
  };
  const onClientGone = (): void => {
    hasEnded = true;
    stopTimers();
    const stream = broker?.stream;
    if (stream === undefined || stream.destroyed || isLeaving) return;
    isLeaving = true;
    stream.resume();
    endBrokerWhenAllForwarded();
    const end = setTimeout(() => stream.destroy(), brokerCloseTimeoutMs);
    stream.once("close", () => clearTimeout(end));
  };
  client.stream.once("end", () => {
    // A client that has closed its end but reads nothing would otherwise keep the connection open
    // forever.
    if (!hasEnded) client.close({ code: closeCode.normal, reason: "" });
    onClientGone();
  });
  client.stream.once("close", () => {
    countUnsent(0);
    countUnfinished(0);
    onClientGone();
    // The client still counts while its messages wait. Otherwise it could reconnect immediately and
    // send more.
    if (publisher.isWaiting()) broker?.stream.once("close", parts.onEnded);
    else parts.onEnded();
  });

  return {
    end: (closeReason) => {
      endSession(closeReason);
      broker?.stream.destroy();
    },
  };
}
