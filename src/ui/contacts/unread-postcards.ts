/** Says which kept postcards the user has missed. Home counts them, and Post marks them. */
import type { KeptPostcard } from "../../app/services/kept-postcards/kept-postcards.ts";
import type { NaraView } from "../../app/view/view-parts.ts";

/**
 * Returns the unread postcards of others, newest first. There are none until all have arrived, because
 * one mark covers everything before a time.
 */
export const listUnreadPostcards = ({
  keptPostcards: { cards, isLoaded },
  postcardsReadUntilMs,
  me,
}: Pick<NaraView, "keptPostcards" | "postcardsReadUntilMs" | "me">): readonly KeptPostcard[] =>
  cards.filter(
    ({ from, atMs }) => isLoaded && from.key !== me.publicKey && atMs > postcardsReadUntilMs,
  );
