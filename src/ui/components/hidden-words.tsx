/** The part of a text that only screen readers say. */
export const hiddenWords = (words: string) => <span class="hidden">{words}</span>;
