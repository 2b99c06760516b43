/** Chooses the words for the delivery state of the user's own letter. */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { MailState, PostOfficeState } from "../../../../nara/view/view.ts";

export interface DeliveryStatus {
  readonly text: string;
  readonly isError: boolean;
}

/** Undefined for a letter from the friend. */
export function describeDelivery(
  { status }: Catalogue["letters"],
  state: MailState,
  postOffice: PostOfficeState,
  friendName: string,
): DeliveryStatus | undefined {
  if (state === "unread" || state === "read") return undefined;
  const isOffline = state === "pending" && postOffice === "unreachable";
  return {
    text: status[isOffline ? "offline" : state](friendName),
    isError: state === "full" || state === "rejected",
  };
}
