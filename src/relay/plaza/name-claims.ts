/**
 * Reserves the names of naras that have no tunnel, such as Go naras and the guests of websites.
 * A client's proof is a hey_there, whose signature covers both the name and the key. A nara on an
 * external broker may have sent that before we came, so its howdys and newspapers count too.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { heyThereTopic } from "../../nara/events/presence.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import type { RelayContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { NameOwner, NameRegistry, QuotaOf } from "../base/name-registry.ts";
import type { ProvisionalNames } from "../base/provisional-names.ts";
import { maxPresenceEventBytes, parsePresenceEvent } from "./last-wills.ts";
import { isSignedBy, type Statement } from "./statements.ts";

export interface NameClaimsDeps extends Pick<RelayContext, "clock" | "crypto"> {
  readonly names: Pick<NameRegistry, "claim">;
  readonly quotaOf: QuotaOf;
}

type MessageListener = (topic: string, payload: Uint8Array) => Promise<void>;

/** A nara announces itself only when it connects, so its later messages repeat its claim. */
const repeatAfterMs = 3_600_000;

/** Returns a listener for the messages of one MQTT client, whose client IP pays for its names. */
export function claimNamesOfClient(
  deps: NameClaimsDeps,
  clientIp: Pick<ClientIp, "onQuotaExceeded" | "mayRequest" | "hold">,
): MessageListener {
  const nowMs = (): number => msOf(deps.clock.nowNs());
  let latest: { readonly nara: NameOwner; readonly atMs: number } | undefined;

  const claim = async (nara: NameOwner): Promise<void> => {
    latest = { nara, atMs: nowMs() };
    // Claims pile up while the store is slow, so they count towards the memory limit.
    const hold = clientIp.hold();
    if (hold(maxPresenceEventBytes)) await deps.names.claim(nara, deps.quotaOf(clientIp));
    hold(0);
  };

  return async (topic, payload) => {
    if (topic === heyThereTopic) {
      const author = clientIp.mayRequest(limits.cost.proof) && (await verifyAuthor(deps, payload));
      if (author) await claim(author);
    } else if (latest && nowMs() - latest.atMs >= repeatAfterMs) await claim(latest.nara);
  };
}

/**
 * Returns a listener for the statements of outside naras, which must not get our own echoes. An
 * external broker does not reveal its clients, so they share one quota.
 */
export function claimNamesOfBroker(
  deps: Pick<RelayContext, "crypto" | "warn"> & Pick<NameClaimsDeps, "quotaOf">,
  names: Pick<ProvisionalNames, "claimForOutsider">,
): (statement: Statement) => Promise<void> {
  const quota = deps.quotaOf({
    onQuotaExceeded: () =>
      deps.warn("plaza", "too many new naras on the broker, so their names are not reserved"),
  });
  return async (statement) => {
    const author = statement.presence?.author;
    if (author && (await isSignedBy(deps.crypto, statement, author.publicKey)))
      await names.claimForOutsider(author, quota);
  };
}

async function verifyAuthor(
  { clock, crypto }: NameClaimsDeps,
  payload: Uint8Array,
): Promise<NameOwner | undefined> {
  if (payload.length > maxPresenceEventBytes) return undefined;
  const presence = parsePresenceEvent(fromUtf8(payload), clock.nowNs());
  if (presence?.event.kind !== "hey-there") return undefined;
  const signed = presence.claim();
  const [isValid] = await crypto.verify([signed]);
  return isValid ? { ...presence.author, publicKey: encodeBase64(signed.publicKey) } : undefined;
}
