/**
 * Sends abuse reports to the operator of the nara's server. A report is about a letter, a postcard,
 * the text of an event, or a profile. All but profiles include their author's signature, which the
 * server verifies.
 */

import * as v from "valibot";
import { err, ok } from "../../nara/base/result.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { encodeSyncEvent } from "../../nara/events/sync-event.ts";
import { builtInService, type ServiceContext } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import { appPorts } from "../base/app-ports.ts";
import { tokenSchema } from "../base/schemas.ts";
import { type ApiParams, apiMethods } from "../base/server-api.ts";
import { type UserData, userDataService } from "../user-data/user-data.ts";
import { findEvidence, keepEvidence, listEvidence } from "./block-evidence.ts";
import { blockedCards, findFriend } from "./friends/contacts.ts";
import { messageRecordId, messages } from "./friends/conversations.ts";

type AbuseReportParams = ApiParams<"report.send">;
const { reported: reportedSchema, comment: commentSchema } =
  apiMethods["report.send"].params.entries;

const selectionSchema = v.variant("type", [
  v.object({ type: v.literal("letter"), id: tokenSchema }),
  /** `signedCard` is the postcard's JSON, including its signature. */
  v.object({ type: v.literal("postcard"), signedCard: v.string() }),
  /** A kept postcard, or a tease or gossip, whose reason can be any text. */
  v.object({ type: v.literal("event"), id: v.string() }),
  v.object({ type: v.literal("profile") }),
  /** A postcard or an event from before a block. */
  v.object({ type: v.literal("evidence"), id: v.string() }),
]);
export type AbuseReportSelection = v.InferOutput<typeof selectionSchema>;

export const abuseReportsService = builtInService({
  name: "abuse-reports",
  needs: { userData: userDataService, ports: appPorts, postcards: postcardsService },
  setup(nara, { userData, ports, postcards }) {
    keepEvidence({ ...nara, ...ports, userData }, () => postcards.views.postcards().carriedCards);
    const report = async (
      reported: AbuseReportParams["reported"],
      selection: AbuseReportSelection,
      comment: string,
      isForKeepers?: boolean,
    ) => {
      const item = findItem(nara, userData, reported.key, selection);
      if (item === undefined) return err({ code: "report-invalid" });
      const response = await ports.server.request("report.send", {
        reported,
        item,
        comment,
        isForKeepers,
      });
      return response.ok ? ok(undefined) : err({ code: `report-${response.error}` });
    };
    return {
      commands: {
        // `sends: true` would disable the command in read-only mode, where the user must still be
        // able to report abuse.
        report: command({
          takes: [reportedSchema, selectionSchema, commentSchema, v.optional(v.boolean())],
          sends: false,
          run: report,
        }),
        /** Lists what a nara wrote before the user blocked it, newest first. Empty for other naras. */
        listEvidence: command({
          takes: [keySchema],
          sends: false,
          run: (key: string) => ok(listEvidence(userData, key)),
        }),
      },
    };
  },
});

/**
 * Returns the content to attach to the report, or undefined if the selected item does not exist or
 * is a letter by the user. `key` is the public key of the reported nara.
 */
function findItem(
  nara: Pick<ServiceContext, "ignoredEvents" | "ledger" | "neighbours">,
  userData: UserData,
  key: string,
  selection: AbuseReportSelection,
): AbuseReportParams["item"] | undefined {
  if (selection.type === "postcard") return selection;
  if (selection.type === "evidence") return findEvidence(userData, key, selection.id);
  if (selection.type === "event") {
    const event = nara.ledger.get(selection.id) ?? nara.ignoredEvents.get(selection.id);
    return event && { type: "event", signedEvent: encodeSyncEvent(event) };
  }
  if (selection.type === "profile") {
    const neighbour = nara.neighbours().find(({ status }) => status.publicKey === key);
    const nickname =
      userData.get(blockedCards, key)?.nickname ??
      neighbour?.status.nickname ??
      findFriend(userData, key)?.card.nickname;
    return { type: "profile", nickname: nickname ?? "" };
  }
  const message = userData.get(messages, messageRecordId(key, selection.id));
  if (message?.content.type !== "letter" || message.isMine) return undefined;
  return { type: "letter", text: message.content.text, signed: message.signed };
}
