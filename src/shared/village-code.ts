/** The secret in the link to a closed village: `v`, the village's number, and a token, in hexadecimal. */

export const encodeVillageCode = (village: number, token: string): string =>
  `v${village.toString(16).padStart(10, "0")}${token}`;

/** Finds a code in a text. Its length is fixed, so whatever a messenger has appended does not matter. */
export function parseVillageCode(text: string) {
  const [code, number = "", token = ""] =
    /v([\da-f]{10})([\da-f]{32})/.exec(text.toLowerCase()) ?? [];
  return code === undefined ? undefined : { code, village: Number.parseInt(number, 16), token };
}
