/** Helpers to display a letter: its place in the conversation, its delivery status, and the links in its text. */

import { isOverLimit } from "../../../../app/base/mail-limits.ts";
import type { MailboxState, MailState } from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { ShownName } from "../../../../shared/display-name.ts";

/** The letters of an envelope that the user has opened, and the entry that stood above it. */
export interface Opening {
  readonly ids: readonly string[];
  readonly afterId: string | undefined;
}

/**
 * Returns the rows of a conversation. Opened letters stay where their envelope was, and the last sealed
 * letter stands for the envelope at the end.
 */
export function arrangeEntries<Entry extends { readonly id: string }>(
  entries: readonly Entry[],
  sealed: readonly Entry[],
  openings: readonly Opening[],
): readonly Entry[] {
  const moved = new Set([...sealed.map(({ id }) => id), ...openings.flatMap(({ ids }) => ids)]);
  const rows = entries.filter(({ id }) => !moved.has(id));
  for (const { ids, afterId } of openings) {
    const opened = entries.filter(({ id }) => ids.includes(id));
    const above = rows.findIndex(({ id }) => id === afterId);
    // The entry of a game disappears with the game's next move.
    rows.splice(above < 0 && afterId !== undefined ? rows.length : above + 1, 0, ...opened);
  }
  return [...rows, ...sealed.slice(-1)];
}

interface DeliveryContext {
  readonly friendName: ShownName;
  readonly isFriendAwake: boolean;
  readonly mailbox: MailboxState;
}

/** Returns the delivery status of a sent letter, or undefined for a received letter. */
export function describeDelivery(
  { status }: Catalogue["letters"],
  state: MailState,
  { friendName, isFriendAwake, mailbox }: DeliveryContext,
): string | undefined {
  if (state === "unread" || state === "read") return undefined;
  if (state === "pending" && mailbox === "unreachable") return status.offline(friendName);
  return status[state === "sent" && !isFriendAwake ? "waiting" : state](friendName);
}

export const isDeliveryError = (state: MailState | undefined) =>
  isOverLimit(state) || state === "rejected" || state === "unconfirmed" || state === "erased";

export interface TextRun {
  readonly text: string;
  /** An http or https URL. Undefined for plain text. */
  readonly href?: string;
}

/**
 * Matches a URL, which ends at whitespace, a quotation mark, an invisible character or CJK
 * punctuation.
 */
const urlPattern = /(?<![\w@./-])(?:https?:\/\/|www\.)[^\s<>"“”«»\p{Cf}、。，！？（）「」]+/giu;
const sentencePunctuation = /[.,:;!?…'’*،؟]/u;
const openingBrackets: Readonly<Record<string, string>> = { ")": "(", "]": "[", "}": "{" };

/**
 * Splits untrusted text into segments (`TextRun`) of plain text and links. The segments concatenate
 * to the input, so the label of a link is always its URL and cannot disguise the target.
 */
export function findLinks(text: string): readonly TextRun[] {
  const runs: TextRun[] = [];
  let end = 0;
  for (const { 0: match, index } of text.matchAll(urlPattern)) {
    const urlText = trimPunctuation(match);
    const href = toHref(urlText);
    if (href === undefined) continue;
    runs.push({ text: text.slice(end, index) }, { text: urlText, href });
    end = index + urlText.length;
  }
  return [...runs, { text: text.slice(end) }].filter((run) => run.text !== "");
}

/**
 * Removes trailing punctuation from a URL. A closing bracket is retained if the URL contains the
 * matching opening bracket.
 */
function trimPunctuation(match: string): string {
  const last = match.slice(-1);
  const opening = openingBrackets[last];
  const isUnbalanced = opening && match.split(last).length > match.split(opening).length;
  return isUnbalanced || sentencePunctuation.test(last)
    ? trimPunctuation(match.slice(0, -1))
    : match;
}

/**
 * Returns the absolute URL, or undefined if it is invalid or contains credentials. Credentials can
 * disguise the host, as in `https://bank.example@evil.example`.
 */
function toHref(urlText: string): string | undefined {
  const absolute = urlText.replace(/^www\./i, "https://$&");
  if (!URL.canParse(absolute)) return undefined;
  const { href, username, password } = new URL(absolute);
  return username || password ? undefined : href;
}
