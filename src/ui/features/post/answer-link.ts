/** The link to the page "Post" with the latest postcard of one writer at the top, ready for a stamp. */

export const answerLink = (writer: string) =>
  ({ view: "post", search: `?answer=${encodeURIComponent(writer)}` }) as const;

/** Null if the page was opened by another link. */
export const writerToAnswer = (search: string): string | null =>
  new URLSearchParams(search).get("answer");
