/** A sample postcard that the user's nara has forwarded, for tests and the development gallery. */
import type { CarriedPostcard } from "../../app/view/view.ts";

export const samplePostcard = (
  author: string,
  message: string,
  changes: Partial<CarriedPostcard> = {},
): CarriedPostcard => ({
  id: `card of ${author}`,
  from: { name: author, key: `key of ${author}`, role: "author" },
  message,
  signedCard: "",
  atMs: 0,
  answer: undefined,
  hops: [],
  ...changes,
});
