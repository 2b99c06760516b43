/** Text that another app shares with the installed one becomes the draft of a postcard. */

/** More than a postcard holds, so that the person can choose what to delete. */
const maxDraftCharacters = 2000;

/**
 * @param search the query of the address, `?text=…&url=…`, as the manifest declares it. Any website
 *   can link to it.
 * @returns the draft; "" if nothing was shared.
 */
export const sharedText = (search: string): string => {
  const query = new URLSearchParams(search);
  const parts = ["text", "url"].map((field) => query.get(field)?.trim() ?? "");
  const text = parts.filter((part) => part !== "").join(" ");
  return [...text].slice(0, maxDraftCharacters).join("");
};
