/**
 * `/gossip/zine`: exchanges zines. The sender must have signed its zine within the last minutes,
 * and each event in it is verified (docs/reference/protocol/events-and-ledger.md §7).
 */

import type { DropReason } from "../../base/drops.ts";
import { maxBatchBytes } from "../../base/limits.ts";
import { bringsKey } from "../../events/sync-event.ts";
import { runInTurns } from "../../sync/list-message.ts";
import { takeZine } from "../../sync/take-zine.ts";
import { checkZine, readZine, writeZine, zineClaim } from "../../sync/zine.ts";
import { verifyListAndConfirmName } from "../../trust/list-signature.ts";
import { jsonText, methodNotAllowed, notTheSender, textAnswer, tooBusy } from "../wire/answers.ts";
import { costOfAdding, costOfReading } from "./cost-of-events.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";

type GossipZineParts = Pick<
  EndpointParts,
  | "me"
  | "keyPair"
  | "clock"
  | "crypto"
  | "keyring"
  | "intake"
  | "onSignOfLife"
  | "onZine"
  | "zineContents"
  | "workBudget"
  | "countDrop"
>;

export function gossipZineEndpoint(parts: GossipZineParts): Endpoint {
  const { me, keyPair, clock, intake, workBudget } = parts;

  const refused = (reason: DropReason, text: string) => {
    parts.countDrop(reason);
    return textAnswer(403, text);
  };

  return {
    path: "/gossip/zine",
    isAuthenticated: true,
    onlyReads: false,
    maxBodyBytes: maxBatchBytes,
    // The headers do not prove who wrote the body. So the sender pays for reading, and for the rest
    // only after the signature of the zine was verified.
    cost: costOfReading,
    async answer({ method, body, sender, payer, measure }) {
      if (method !== "POST") return methodNotAllowed();
      const read = await runInTurns(readZine(body), clock, measure);
      if (!read.ok) {
        parts.countDrop(read.refusal);
        return textAnswer(400, "Invalid JSON");
      }
      const zine = read.value;
      if (zine.from === "") return textAnswer(400, "from is required");
      const verdict = checkZine(zine, sender, clock.nowNs());
      if (!verdict.ok && verdict.refusal === "not_its_author") {
        parts.countDrop("not_its_author");
        return notTheSender();
      }
      if (!(await verifyListAndConfirmName(parts, zine.from, (key) => zineClaim(zine, key))))
        return refused("invalid_signature", "Invalid signature");
      if (!verdict.ok) return refused(verdict.refusal, "Zine is not of now");
      const arrivals = zine.events.filter(
        (event) => bringsKey(event) && intake.whyNotWanted(event) === undefined,
      );
      let signatures = 0;
      for (const event of zine.events) {
        signatures += (event.kind === "checkpoint" && event.payload.signatures?.length) || 1;
      }
      const addingMs = costOfAdding(signatures, arrivals.length);
      const retryAfterS = workBudget.retryAfterS(payer, addingMs);
      if (retryAfterS !== undefined) {
        parts.countDrop("rate_limited");
        return tooBusy(retryAfterS);
      }
      workBudget.spend(payer, addingMs);

      const credit = { workMs: addingMs };
      await takeZine(zine, {
        take: (events, source) =>
          intake.take(events, source, (work) => workBudget.measure(payer, work, credit)),
        countDrop: parts.countDrop,
        signOfLife: (name, atS) => measure(() => parts.onSignOfLife(name, atS)),
      });
      return measure(() => {
        const contents = parts.zineContents(sender);
        parts.onZine?.({ received: zine.ids.length, sent: contents.length });
        return jsonText(writeZine(contents, { name: me.name, keyPair }, clock.nowNs()));
      });
    },
  };
}
