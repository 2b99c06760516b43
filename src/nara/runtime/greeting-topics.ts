/** What a plaza must know of howdys and newspapers to route them. */

export const howdyTopic = "nara/plaza/howdy";

export const newspaperPrefix = "nara/newspaper/";
export const newspaperTopic = (name: string): string => `${newspaperPrefix}${name}`;

/**
 * Extracts the sender and the target without parsing the whole JSON. Returns undefined if the text
 * does not start with these fields in their usual form.
 */
export function namesInHowdy(
  json: string,
): { readonly from: string; readonly to: string } | undefined {
  const [, from, to] = /^{"From":"([^"\\]{1,252})","To":"([^"\\]{1,252})",/.exec(json) ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}
