/** Says in plain words where a letter of the person is. */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { MailState, PostOfficeState } from "../../../../nara/view/view.ts";

export interface LetterWhereabouts {
  readonly label: string;
  /** What happens next; "" if nothing does. */
  readonly next: string;
  readonly isRefusal: boolean;
}

/** Undefined for a letter of the friend. */
export function whereaboutsOf(
  texts: Catalogue["letters"],
  state: MailState,
  postOffice: PostOfficeState,
  friendName: string,
): LetterWhereabouts | undefined {
  if (state === "unread" || state === "read") return undefined;
  const label = texts.states[state];
  if (state === "delivered") return { label, next: "", isRefusal: false };
  const nextOf = postOffice === "none" ? texts.noPostOffice : texts.next[state];
  return { label, next: nextOf(friendName), isRefusal: state === "full" || state === "rejected" };
}
