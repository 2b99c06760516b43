/**
 * Checks that a nara answers at a target before any other request goes there: the relay itself
 * sends `/ping` first. So nobody can use the relay to send requests to other servers or to search
 * for them. (docs/reference/server.md, Which addresses naras may call)
 */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { decodeGoStream } from "../../nara/codec/go-types.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { pingAnswer as pingAnswerType } from "../../nara/mesh/endpoints/ping.ts";
import { createBodyCollector } from "../../tunnel/whole-bodies.ts";
import type { NetworkSource } from "../entry/sources.ts";
import type { Rate } from "../entry/token-bucket.ts";
import type { Authority } from "./authority.ts";
import { createAddressBudgets, createBudgets } from "./budgets.ts";
import { maxPingAnswerBytes, maxTargets, naraKeptMs, naraPingMs, noNaraKeptMs } from "./limits.ts";
import { openRequest } from "./open-request.ts";

export interface NaraKey {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
}

export interface PingAnswer extends NaraKey {
  /** The answer to `/ping` as it came, JSON. */
  readonly body: Uint8Array;
}

/**
 * | result | meaning |
 * |---|---|
 * | no nara | nobody answers, or a nara that is not expected |
 * | busy | the relay has sent too many first requests to this address |
 * | known | the nara has answered within the last minutes |
 * | PingAnswer | the nara has answered now |
 */
export type CheckResult = "no nara" | "busy" | "known" | PingAnswer;

export interface NaraChecksParts {
  readonly nowMs: () => number;
  /** How many `/ping`s all sources together may cause to one IP address. */
  readonly pingsToAddress: Rate;
  /** Sends `/ping`. Undefined when no nara answers. Never rejects. */
  readonly ping?: (authority: Authority, address: string) => Promise<PingAnswer | undefined>;
}

export interface NaraChecks {
  /** Never rejects. Checks of one target at the same time share one `/ping`. */
  check(target: CheckedTarget): Promise<CheckResult>;
}

export interface CheckedTarget {
  readonly authority: Authority;
  /** The IP address that requests go to. */
  readonly address: string;
  /** The network from which the request came that caused this check. */
  readonly source: NetworkSource;
  isExpected(nara: NaraKey): boolean;
}

interface CheckRecord {
  /** The nara that answered last. Undefined: none. */
  nara: NaraKey | undefined;
  answeredAtMs: number;
  /** The `/ping` that is not answered yet. */
  pendingPing: Promise<PingAnswer | undefined> | undefined;
}

export function createNaraChecks(parts: NaraChecksParts): NaraChecks {
  const { nowMs, ping = pingOverHttp } = parts;
  const pingsTo = createAddressBudgets(parts.pingsToAddress, nowMs);
  const records = createBudgets<CheckRecord>({
    nowMs,
    fullAfterMs: naraKeptMs,
    maxKept: maxTargets,
    create: () => ({
      nara: undefined,
      answeredAtMs: Number.NEGATIVE_INFINITY,
      pendingPing: undefined,
    }),
  });
  const recordOf = ({ authority, address }: CheckedTarget): CheckRecord =>
    records.of(`${authority.text} ${address}`);
  const remembered = (target: CheckedTarget): CheckResult | undefined => {
    const { nara, answeredAtMs } = recordOf(target);
    const isNara = nara !== undefined && target.isExpected(nara);
    const isRecent = nowMs() - answeredAtMs < (isNara ? naraKeptMs : noNaraKeptMs);
    if (!isRecent) return undefined;
    return isNara ? "known" : "no nara";
  };
  const pingNow = async (
    record: CheckRecord,
    target: CheckedTarget,
  ): Promise<PingAnswer | undefined> => {
    const answer = await ping(target.authority, target.address);
    record.nara = answer && { name: answer.name, publicKey: answer.publicKey };
    record.answeredAtMs = nowMs();
    record.pendingPing = undefined;
    return answer;
  };

  return {
    check: async (target) => {
      const record = recordOf(target);
      if (record.pendingPing === undefined) {
        const result = remembered(target);
        if (result !== undefined) return result;
        if (!pingsTo.take(target.address, target.source)) return "busy";
        record.pendingPing = pingNow(record, target);
      }
      const answer = await record.pendingPing;
      return answer !== undefined && target.isExpected(answer) ? answer : "no nara";
    },
  };
}

/** Follows no redirect, and reads at most as many bytes as an answer to `/ping` can have. */
async function pingOverHttp(
  authority: Authority,
  address: string,
): Promise<PingAnswer | undefined> {
  const signal = AbortSignal.timeout(naraPingMs);
  const sent = openRequest(
    {
      agent: false,
      host: address,
      port: authority.port,
      path: "/ping",
      headers: { host: authority.text, connection: "close" },
      maxHeaderSize: maxPingAnswerBytes,
      signal,
    },
    2 * maxPingAnswerBytes,
  );
  // A server could send interim answers without end.
  sent.once("information", () => sent.destroy());
  sent.end();
  try {
    // Node does not report an answer with status 101, so this wait needs a timeout, too.
    const [response] = (await once(sent, "response", { signal })) as [IncomingMessage];
    if (sent.destroyed || response.statusCode !== 200) return undefined;
    const collector = createBodyCollector(maxPingAnswerBytes);
    for await (const piece of response as AsyncIterable<Buffer>) {
      if (!collector.take(piece)) return undefined;
    }
    return readPing(collector.body());
  } catch {
    return undefined;
  } finally {
    sent.destroy();
  }
}

function readPing(body: Uint8Array): PingAnswer | undefined {
  const read = decodeGoStream(pingAnswerType, fromUtf8(body));
  if (!read.ok) return undefined;
  const { from: name, public_key: publicKey } = read.value;
  const isNara = isValidPeerName(name) && decodeBase64(publicKey)?.length === 32;
  return isNara ? { name, publicKey, body } : undefined;
}
