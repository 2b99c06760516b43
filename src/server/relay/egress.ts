/**
 * Sends requests of naras with a tunnel to naras elsewhere over plain HTTP, and returns the
 * answers. It limits what each nara sends, what each source sends, and what all of them send to one
 * target. `egress-rules.ts` decides where requests may go. Redirects are not followed.
 * (docs/reference/server.md, Which addresses naras may call)
 */
import type { ClientRequest, IncomingMessage, RequestOptions } from "node:http";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { jsonUtf8 } from "../../nara/mesh/wire/answers.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import type { CancelReason, RequestHead } from "../../tunnel/frames.ts";
import { type Exchange, type ExchangeListener, ignoringListener } from "../../tunnel/streams.ts";
import { type BodyFlow, createBodyFlow } from "../entry/body-flow.ts";
import type { ClientCounter } from "../entry/client-counter.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { createTokenBucket, type TokenBucket } from "../entry/token-bucket.ts";
import { readAheadOfPausedBytes } from "../limits.ts";
import { type BatchingWriter, createBatchingWriter } from "../plaza/batching-writer.ts";
import type { Authority } from "./authority.ts";
import {
  type Budgets,
  createBudgets,
  createRateBudgets,
  createSharedBudgets,
  shareOfAddress,
} from "./budgets.ts";
import { type EgressRefusal, type EgressRules, tooManyToTarget } from "./egress-rules.ts";
import { fieldsFromRaw, promisedLength, requestFields } from "./fields.ts";
import { type EgressLimits, maxNames } from "./limits.ts";
import type { Metrics } from "./metrics.ts";
import { openRequest } from "./open-request.ts";

export interface EgressParts {
  readonly nowMs: () => number;
  readonly limits: EgressLimits;
  readonly metrics: Metrics;
  readonly rules: EgressRules;
  /** Counts all connections to other servers, also those that are about to open. */
  readonly connections: ClientCounter;
  /** The local IP address for a nara's requests. Undefined: any. */
  localAddressOf(name: string, remote: string): string | undefined;
}

/**
 * Sends one request and returns its answer.
 *
 * @param source the network from which the nara's tunnel comes.
 */
export type Egress = (
  name: string,
  source: NetworkSource,
  head: RequestHead,
  incoming: Exchange,
) => ExchangeListener;

interface Budget {
  readonly requests: TokenBucket;
  readonly bytes: TokenBucket;
  readonly newTargets: TokenBucket;
  /** Budgets for requests to each target of the last minute. */
  readonly targets: Budgets<TokenBucket>;
  open: number;
}

export function createEgress(parts: EgressParts): Egress {
  const { nowMs, metrics, limits, connections, rules } = parts;
  const requestsTo = createSharedBudgets(limits.toTarget, nowMs, shareOfAddress(limits.toTarget));
  const perMinute = (count: number) => ({ perSecond: count / 60, burst: count });
  const budgets = createBudgets<Budget>({
    nowMs,
    fullAfterMs: limits.fullAfterMs,
    maxKept: maxNames,
    create: () => ({
      requests: createTokenBucket(limits.requestsPerMinute / 60, limits.requestsPerMinute, nowMs),
      bytes: createTokenBucket(limits.bytesPerMinute / 60, limits.bytesPerMinute, nowMs),
      newTargets: createTokenBucket(limits.targetsPerMinute / 60, limits.targetsPerMinute, nowMs),
      targets: createRateBudgets(
        nowMs,
        perMinute(limits.requestsPerMinuteToTarget),
        2 * limits.targetsPerMinute,
      ),
      open: 0,
    }),
  });

  const refusalFor = (
    budget: Budget,
    target: string,
    source: NetworkSource,
  ): EgressRefusal | undefined => {
    if (budget.open >= limits.maxOpen) return tooManyAtOnce;
    if (!budget.requests.take(1)) return tooManyRequests;
    if (!budget.targets.has(target) && !budget.newTargets.take(1)) {
      return { counted: "egress: too many targets", reason: "busy" };
    }
    if (!budget.targets.of(target).take(1)) return tooManyRequests;
    return requestsTo.take(target, source) ? undefined : tooManyToTarget;
  };

  return (name, source, head, incoming) => {
    const budget = budgets.of(name);
    const target = rules.targetOf(head);
    const refuseRequest = ({ counted, reason }: EgressRefusal): ExchangeListener => {
      metrics.refuse(counted);
      incoming.cancel(reason);
      return ignoringListener;
    };
    if (!target.ok) return refuseRequest(target.refusal);
    if (!hasValidLength(head)) return refuseRequest(invalidLength);
    const stopCounting = connections.add(source, () =>
      outgoing.fail(tooManyAtOnce.counted, tooManyAtOnce.reason),
    );
    if (stopCounting === undefined) return refuseRequest(tooManyAtOnce);
    const refusal = refusalFor(budget, target.value.text, source);
    if (refusal !== undefined) {
      stopCounting();
      return refuseRequest(refusal);
    }
    budget.open += 1;
    const beganMs = nowMs();
    const outgoing = createOutgoingRequest({
      head,
      exchange: incoming,
      limits,
      bytes: budget.bytes,
      onDone: (outcome) => {
        // After a cancelled request, the relay may still be resolving a name or waiting for an
        // answer to `/ping`.
        void destinationFound.then(() => {
          stopCounting();
          budget.open -= 1;
        });
        if (!outcome.ok) return metrics.refuse(outcome.refusal);
        metrics.add("egress_requests", 1);
        metrics.observeMs(nowMs() - beganMs);
      },
      onBytes: (count) => metrics.add("egress_bytes", count),
    });
    const destinationFound = rules.findDestination(target.value, source).then((destination) => {
      if (!destination.ok) {
        return outgoing.fail(destination.refusal.counted, destination.refusal.reason);
      }
      const { address, pingAnswer } = destination.value;
      // The relay has just sent the same request. Sending it again would double the time that the
      // nara measures and uses as the distance (src/nara/services/coordinates).
      if (pingAnswer !== undefined && head.target === "/ping") {
        return outgoing.answerWith(pingAnswer);
      }
      const localAddress = parts.localAddressOf(name, address);
      outgoing.send({ address, authority: target.value, localAddress });
    });
    return outgoing.listener;
  };
}

const invalidLength: EgressRefusal = { counted: "egress: an invalid length", reason: "failed" };
const tooManyAtOnce: EgressRefusal = { counted: "egress: too many at once", reason: "busy" };
const tooManyRequests: EgressRefusal = { counted: "egress: too many requests", reason: "busy" };

interface OutgoingRequestParts {
  readonly head: RequestHead;
  readonly exchange: Exchange;
  readonly limits: EgressLimits;
  readonly bytes: TokenBucket;
  /** Called once. A refusal is the reason in `/metrics`. */
  onDone(outcome: Outcome<true>): void;
  onBytes(count: number): void;
}
interface OutgoingRequest {
  readonly listener: ExchangeListener;
  /** Starts the HTTP request. Called when the destination is known. */
  send(to: {
    readonly address: string;
    readonly authority: Authority;
    readonly localAddress: string | undefined;
  }): void;
  /** Answers with this JSON without sending a request. */
  answerWith(json: Uint8Array): void;
  fail(counted: string, reason: CancelReason): void;
}

/**
 * One request to another server. The part of its body that comes before `send` waits. The tunnel's
 * window limits its size.
 */
function createOutgoingRequest(parts: OutgoingRequestParts): OutgoingRequest {
  const { head, exchange: incoming, limits } = parts;
  const fields = requestFields(head.fields);
  const promised = promisedLength(fields);
  const waiting = createByteQueue();
  let outgoing: ClientRequest | undefined;
  let requestWriter: BatchingWriter | undefined;
  let flow: BodyFlow | undefined;
  let receivedBytes = 0;
  let isComplete = false;
  let isDone = false;

  const finish = (outcome: Outcome<true>): void => {
    if (isDone) return;
    isDone = true;
    waiting.clear();
    parts.onDone(outcome);
  };
  const fail = (counted: string, reason: CancelReason): void => {
    if (isDone) return;
    finish(refuse(counted));
    incoming.cancel(reason);
    outgoing?.destroy();
  };
  const spend = (count: number): boolean => {
    parts.onBytes(count);
    if (parts.bytes.take(count)) return true;
    fail("egress: too many bytes", "busy");
    return false;
  };

  const answer = (response: IncomingMessage) => {
    flow = createBodyFlow(response);
    response.on("error", () => fail("egress: an answer cut short", "failed"));
    const status = response.statusCode ?? 0;
    if (!incoming.respond({ status, fields: fieldsFromRaw(response.rawHeaders) })) {
      return fail("egress: an answer that is no HTTP", "failed");
    }
    let pieces = 0;
    let received = 0;
    response.on("data", (bytes: Buffer) => {
      if (isDone || !spend(bytes.length)) return;
      pieces += 1;
      received += bytes.length;
      if (pieces > maxPiecesOfAnswer(received)) {
        return fail("egress: an answer in too small pieces", "failed");
      }
      if (!incoming.write(bytes)) flow?.pause();
    });
    response.on("end", () => {
      if (!response.complete) return fail("egress: an answer cut short", "failed");
      incoming.end();
      finish(accept(true));
      // Also ends the connection when the whole request was sent. Otherwise a peer that never reads
      // it could keep the connection.
      outgoing?.destroy();
    });
  };

  return {
    fail,
    answerWith: (json) => {
      if (isDone || !spend(json.length)) return;
      const fields = [
        ["content-type", jsonUtf8],
        ["content-length", String(json.length)],
      ] as const;
      incoming.respond({ status: 200, fields });
      incoming.write(json);
      incoming.end();
      finish(accept(true));
    },
    send: ({ address, authority, localAddress }) => {
      if (isDone) return;
      const headers: Record<string, string> = { host: authority.text, connection: "close" };
      for (const [name, value] of fields) headers[name] = value;
      const options: RequestOptions & { readonly highWaterMark: number } = {
        // Uses a new connection, because the checked address is valid for this request only.
        agent: false,
        host: address,
        port: authority.port,
        ...(localAddress === undefined ? {} : { localAddress }),
        method: head.method,
        path: head.target,
        headers,
        maxHeaderSize: limits.maxHeadBytes,
        timeout: limits.silenceMs,
        highWaterMark: readAheadOfPausedBytes,
      };
      const sent = openRequest(options);
      outgoing = sent;
      requestWriter = createBatchingWriter(sent, incoming.consumed);
      const connectTimer = setTimeout(
        () => fail("egress: no connection in time", "unreachable"),
        limits.connectMs,
      );
      sent.once("socket", (socket) => socket.once("connect", () => clearTimeout(connectTimer)));
      sent.once("timeout", () => fail("egress: silence", "deadline"));
      // Requests of naras expect no interim answer. A server could send them without end.
      sent.once("information", () => fail("egress: an answer that is no HTTP", "failed"));
      sent.once("response", answer);
      sent.once("error", () => {
        if (flow === undefined) fail("egress: nobody there", "unreachable");
        else fail("egress: an answer cut short", "failed");
      });
      sent.once("close", () => {
        clearTimeout(connectTimer);
        fail("egress: an answer cut short", "failed");
      });
      requestWriter.write(waiting.take(waiting.length()));
      if (isComplete) requestWriter.end();
    },
    listener: {
      onBody: (bytes) => {
        if (isDone || !spend(bytes.length)) return;
        receivedBytes += bytes.length;
        // Without a content length, only a chunked request can have a body, and a GET is not
        // chunked.
        if (receivedBytes > (promised ?? (isBodied(head.method) ? Number.POSITIVE_INFINITY : 0))) {
          return fail("egress: a body longer than promised", "failed");
        }
        if (requestWriter === undefined) waiting.push(bytes);
        else requestWriter.write(bytes);
      },
      onEnd: () => {
        isComplete = true;
        if (promised !== undefined && receivedBytes !== promised) {
          return fail("egress: a body shorter than promised", "failed");
        }
        requestWriter?.end();
      },
      onDrain: () => flow?.resume(),
      onCancel: (reason) => {
        finish(refuse(`egress: ${reason}`));
        outgoing?.destroy();
      },
    },
  };
}

/**
 * Go naras write chunks of 2 KB or more, and TCP segments have at least 536 bytes. Hundreds of answers can
 * arrive at the same moment, so the limit is stricter than that for requests (body-flow.ts).
 */
const maxPiecesOfAnswer = (bytes: number): number => 100 + bytes / 256;

/** Some servers do not read the body of a GET, and would take it for another request. */
function hasValidLength({ method, fields }: RequestHead): boolean {
  const length = promisedLength(fields) ?? 0;
  return length === 0 || (length > 0 && isBodied(method));
}

const isBodied = (method: string): boolean => ["POST", "PUT", "PATCH"].includes(method);
