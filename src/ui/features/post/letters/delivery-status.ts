/** Chooses the words for the delivery state of the user's own letter. */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { MailState, PostOfficeState } from "../../../../nara/view/view.ts";

interface DeliveryContext {
  readonly friendName: string;
  readonly isFriendAwake: boolean;
  readonly postOffice: PostOfficeState;
}

/** Undefined for a letter from the friend. */
export function describeDelivery(
  { status }: Catalogue["letters"],
  state: MailState,
  { friendName, isFriendAwake, postOffice }: DeliveryContext,
): string | undefined {
  if (state === "unread" || state === "read") return undefined;
  if (state === "pending" && postOffice === "unreachable") return status.offline(friendName);
  return status[state === "sent" && !isFriendAwake ? "waiting" : state](friendName);
}

export const isDeliveryError = (state: MailState | undefined) =>
  state === "full" || state === "rejected" || state === "erased";
