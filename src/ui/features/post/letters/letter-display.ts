/** How a letter is displayed: its delivery status, and the web addresses in its text. */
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

export interface TextRun {
  readonly text: string;
  /** An http or https URL. Undefined for plain text. */
  readonly href?: string;
}

/** An address ends at a space, a quotation mark, an invisible character or CJK punctuation. */
const address = /(?<![\w@./-])(?:https?:\/\/|www\.)[^\s<>"“”«»\p{Cf}、。，！？（）「」]+/giu;
const sentencePunctuation = /[.,:;!?…'’*،؟]/u;
const openingBrackets: Readonly<Record<string, string>> = { ")": "(", "]": "[", "}": "{" };

/**
 * Finds web addresses in text that another person wrote.
 * The texts of the runs add up to the input, so a link always shows its own address.
 */
export function findLinks(text: string): readonly TextRun[] {
  const runs: TextRun[] = [];
  let end = 0;
  for (const { 0: match, index } of text.matchAll(address)) {
    const written = trimPunctuation(match);
    const href = toHref(written);
    if (href === undefined) continue;
    runs.push({ text: text.slice(end, index) }, { text: written, href });
    end = index + written.length;
  }
  return [...runs, { text: text.slice(end) }].filter((run) => run.text !== "");
}

/** Removes what belongs to the sentence. A bracket stays if the address itself has opened it. */
function trimPunctuation(match: string): string {
  const last = match.slice(-1);
  const opening = openingBrackets[last];
  const isUnbalanced = opening && match.split(last).length > match.split(opening).length;
  return isUnbalanced || sentencePunctuation.test(last)
    ? trimPunctuation(match.slice(0, -1))
    : match;
}

/** Rejects credentials, which disguise the host: `https://bank.example@evil.example`. */
function toHref(written: string): string | undefined {
  const absolute = written.replace(/^www\./i, "https://$&");
  if (!URL.canParse(absolute)) return undefined;
  const { href, username, password } = new URL(absolute);
  return username || password ? undefined : href;
}
