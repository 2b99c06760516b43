import { PlainNamesIn } from "./nara-name.tsx";

/** The part of a text that only screen readers say. */
export const hiddenWords = (words: string) => (
  <span class="hidden">
    <PlainNamesIn text={words} />
  </span>
);
