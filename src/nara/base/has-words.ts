/** How the nara and the page search texts. */

/** Whether the text contains all of the words: in any order and case, with or without accents. */
export const hasWords = (text: string, words: string): boolean => {
  const searched = plain(text);
  return plain(words)
    .split(/\s+/)
    .every((word) => searched.includes(word));
};

const plain = (text: string): string =>
  text
    .toLowerCase()
    .normalize("NFD")
    .replace(/[\u0300-\u036f]/g, "");
