/** Finds a secret of known length in a text that `unmangle` has cleaned. */
import { unmangle } from "./secret-reader.ts";

/** A kind of secret that consists of ASCII letters and digits. */
export interface SecretShape {
  readonly minLength: number;
  readonly maxLength: number;
  /** Returns the characters as they were issued, or undefined if they are not such a secret. */
  parse(characters: string): string | undefined;
}

/** The longest text that is searched, which is enough for a mail with its headers. */
export const maxMessageLength = 65_536;

/**
 * Returns the possible secrets in a text, the likeliest first. A secret may have been wrapped or
 * written in groups, so any consecutive words without punctuation between them are a candidate.
 */
export function findSecrets(text: string, shape: SecretShape): string[] {
  const phrases = unmangle(text.slice(0, maxMessageLength)).matchAll(/(#?)([\w -]+)/g);
  const candidates = [...phrases].flatMap(([, hash, phrase = ""]) =>
    findCandidates(phrase.match(/[a-z\d]+/gi) ?? [], hash === "#", shape),
  );
  return [...new Set(candidates.sort((a, b) => b.score - a.score).map(({ secret }) => secret))];
}

interface Candidate {
  readonly secret: string;
  readonly score: number;
}

/**
 * Scores a candidate by whether it starts a link's fragment, then by whether it is spelled as
 * issued, and then by how many of its ends are those of the phrase.
 */
function findCandidates(words: readonly string[], isFragment: boolean, shape: SecretShape) {
  const candidates: Candidate[] = [];
  for (let first = 0; first < words.length; first++) {
    let characters = "";
    for (let last = first; last < words.length; last++) {
      characters += words[last];
      if (characters.length > shape.maxLength) break;
      const secret = characters.length < shape.minLength ? undefined : shape.parse(characters);
      if (secret === undefined) continue;
      const ends = Number(first === 0) + Number(last === words.length - 1);
      const score =
        8 * Number(isFragment && first === 0) + 4 * Number(secret === characters) + ends;
      // Some words from the middle of a sentence can pass a short checksum by chance.
      const isProse = score < 2 && !/\d/.test(characters);
      if (!isProse) candidates.push({ secret, score });
    }
  }
  return candidates;
}
