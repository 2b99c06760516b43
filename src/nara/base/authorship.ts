/**
 * Says who has chosen a text, in the type of the record into which it is parsed. The gate accepts
 * for such a text only the rules of that author (app/gate/shown.ts).
 */

/**
 * A string that another nara has chosen, so do not trust it. `Writer` says which nara that is:
 *
 * - `"subject"`: the nara that the record is about, or that has signed the event
 * - `"named"`: the nara whose name it is
 * - `"anybody"`: no signature covers the text
 * - `"from"`: the postcard's author
 * - `"reporter"`, `"reported"`: these parties of a report
 *
 * @category View
 */
export type TextBy<Writer extends string> = string & {
  /** @internal Only the compiler sees this field. */
  readonly writtenBy?: Writer;
};

/**
 * The name of another nara.
 *
 * @category View
 */
export type NaraName = TextBy<"named">;
