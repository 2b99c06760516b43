/**
 * Stores abuse reports for the operator or for a village's keepers (docs/how-to/administration.md). Reporters are untrusted,
 * so the server verifies the signature of the reported item, and takes the text from the signed
 * data. It stores the text and the verdict, but not the signed bytes, because a signed letter can
 * contain the secret of an open invitation.
 */

import * as v from "valibot";
import type { ApiParams } from "../../app/base/server-api.ts";
import { parseMail } from "../../app/services/friends/mail.ts";
import { verifySignedMail } from "../../app/services/friends/sealed-box.ts";
import { keptTextOf } from "../../app/services/kept-postcards/post-events.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Crypto } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { decodeGo } from "../../nara/codec/go-types.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import {
  decodeSyncEvent,
  signedDigest,
  validateIncomingEvent,
} from "../../nara/events/sync-event.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { postcard } from "../../nara/mesh/wire/protocol.ts";
import { isSignedBy } from "../../nara/services/postcards/signature-chain.ts";
import type { NameRegistry } from "../../relay/base/name-registry.ts";
import type { Door } from "../access/door.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { wereErasedTogether } from "../erasure/tombstones.ts";
import { growthOf } from "../store/capacity.ts";
import { encodeJson, type Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { type ApiHandlers, toWriteResponse } from "./handler.ts";

export interface AbuseReportDeps
  extends Pick<NameRegistry, "ownerOf">,
    Pick<ServerContext, "clock" | "log"> {
  readonly store: Store;
  /** Undefined if there are no closed villages. */
  readonly door?: Pick<Door, "passOf" | "announce"> | undefined;
  readonly crypto: Pick<Crypto, "verify">;
}

const naraSchema = v.object({ name: v.string(), key: v.string() });
export const abuseReportSchema = v.object({
  atMs: v.number(),
  type: v.picklist(["letter", "postcard", "event", "profile"]),
  reporter: naraSchema,
  reported: naraSchema,
  /**
   * What the signature proves:
   *
   * | proof | meaning |
   * |---|---|
   * | author | the reported nara signed the text as its author |
   * | forwarder | the reported nara was the first to sign a postcard whose author is unproven |
   * | none | there is no valid signature |
   * | wrong-name | the reported key does not own the reported name, so the report proves nothing about that name |
   */
  proof: v.picklist(["author", "forwarder", "none", "wrong-name"]),
  text: v.string(),
  comment: v.string(),
});
export type AbuseReport = v.InferOutput<typeof abuseReportSchema>;

type AbuseReportRequest = ApiParams<"report.send">;
type VerifiedItem = Pick<AbuseReport, "text" | "proof">;

export function createAbuseReportHandlers(deps: AbuseReportDeps): ApiHandlers<"report.send"> {
  const table = deps.store.table(tables.reports);
  const forKeepers = deps.store.table(tables.villageReports);
  return {
    async "report.send"(request, { name, key, village, quota, mayRequest }) {
      if (!mayRequest(limits.cost.lookUp + 2 * limits.cost.proof)) return err("unavailable");
      const { reported, item, comment } = request;
      const verified = await verifyItem(request, key, deps.crypto);
      if (verified === undefined || !isValidPeerName(reported.name)) return err("invalid");
      // Check that the key owns the name, or a reporter could frame a victim by signing a letter
      // with a new key.
      const ownsName =
        (await deps.ownerOf(reported.name)) === reported.key ||
        (await wereErasedTogether(deps.store, reported.name, reported.key));
      const report: Omit<AbuseReport, "atMs"> = {
        type: item.type,
        reporter: { name, key },
        reported,
        proof: ownsName ? verified.proof : "wrong-name",
        text: truncate(verified.text),
        comment,
      };
      // The id is a hash of the content, which makes the request idempotent.
      const id = sha256Hex(JSON.stringify(report)).slice(0, 16);
      const value = encodeJson({ ...report, atMs: msOf(deps.clock.nowNs()) });
      const growth = growthOf(undefined, value);
      if (request.isForKeepers) {
        if (!(await deps.door?.passOf(village, key))) return err("invalid");
        if ((await forKeepers.list(`${village} `)).length >= limits.village.reports)
          return err("quota");
        const stored = await quota.write("reports", growth, () =>
          forKeepers.create(`${village} ${id}`, value),
        );
        deps.door?.announce({ village });
        return stored === "exists" ? ok({}) : toWriteResponse(stored);
      }
      const result = await quota.write("reports", growth, () => table.create(id, value));
      if (result === "stored")
        deps.log({
          level: "warn",
          service: "reports",
          text: `a user has reported ${item.type === "event" ? "an" : "a"} ${item.type}; run \`nara-tab reports ${id}\``,
        });
      return result === "exists" ? ok({}) : toWriteResponse(result);
    },
  };
}

/**
 * Returns the text of a reported item and what its signature proves, or undefined if the item is
 * malformed.
 */
async function verifyItem(
  { reported, item }: AbuseReportRequest,
  reporterKey: string,
  crypto: AbuseReportDeps["crypto"],
): Promise<VerifiedItem | undefined> {
  if (item.type === "profile") return { text: item.nickname, proof: "none" };
  if (item.type === "letter") {
    const { signed } = item;
    const isValid = signed && (await verifySignedMail(crypto, reported.key, reporterKey, signed));
    const content = isValid ? parseMail(signed.text)?.content : undefined;
    return content?.type === "letter"
      ? { text: content.text, proof: "author" }
      : { text: item.text, proof: "none" };
  }
  if (item.type === "event") return verifyEvent(item.signedEvent, reported, crypto);
  const card = decodeGo(postcard, item.signedCard);
  if (!card.ok) return undefined;
  for (const role of ["author", "forwarder"] as const)
    if (await isSignedBy(card.value, { ...reported, role }, crypto.verify))
      return { text: card.value.message, proof: role };
  return { text: card.value.message, proof: "none" };
}

export async function verifyEvent(
  json: string,
  reported: AbuseReportRequest["reported"],
  crypto: AbuseReportDeps["crypto"],
): Promise<VerifiedItem | undefined> {
  const decoded = decodeSyncEvent(json);
  if (!decoded.ok) return undefined;
  const event = decoded.value;
  const text = event.kind === "social" ? event.payload.reason : keptTextOf(event);
  if (text === undefined) return undefined;
  const [publicKey, signature] = [decodeBase64(reported.key), decodeBase64(event.sig)];
  // The signed fields are joined by colons, so a reporter could move text from one to another. A
  // valid event has no colon in them. Its date does not matter here.
  const isWellFormed =
    validateIncomingEvent(event, event.tsNs) === undefined && event.emitter === reported.name;
  const [isProven] =
    isWellFormed && publicKey && signature
      ? await crypto.verify([{ publicKey, message: signedDigest(event), signature }])
      : [];
  return { text, proof: isProven ? "author" : "none" };
}

/** Truncates a reported text to its size limit, at a code point boundary. */
const truncate = (text: string): string =>
  text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(limits.api.reportedBytes)).read);
