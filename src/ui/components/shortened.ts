/** The beginning and the end of a long key or id, enough for people to compare it. */
export const shortened = (text: string): string =>
  text.length <= 20 ? text : `${text.slice(0, 8)}…${text.slice(-8)}`;
