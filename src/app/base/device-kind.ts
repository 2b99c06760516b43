/** What helps users to tell their devices apart. */
import * as v from "valibot";

/** The first match counts, because a user agent also names the products that it resembles. */
const systems = {
  iPhone: /iPhone/,
  iPad: /iPad/,
  Android: /Android/,
  Chromebook: /CrOS/,
  Mac: /Macintosh/,
  Windows: /Windows/,
  Linux: /Linux/,
};
const browsers = {
  Edge: /Edg(e|A|iOS)?\//,
  Opera: /OPR\//,
  "Samsung Internet": /SamsungBrowser/,
  Firefox: /Firefox|FxiOS/,
  Chrome: /Chrome|CriOS/,
  Safari: /AppleWebKit/,
};

const namesIn = <Name extends string>(patterns: Record<Name, RegExp>) =>
  Object.keys(patterns) as Name[];
/** A name from a later release counts as unknown. */
const nameSchema = <Name extends string>(patterns: Record<Name, RegExp>) =>
  v.fallback(v.optional(v.picklist(namesIn(patterns))), undefined);

export const deviceKindSchema = v.object({
  system: nameSchema(systems),
  browser: nameSchema(browsers),
});
export type DeviceKind = v.InferOutput<typeof deviceKindSchema>;

export const deviceKindOf = (userAgent: string): DeviceKind => ({
  system: namesIn(systems).find((name) => systems[name].test(userAgent)),
  browser: namesIn(browsers).find((name) => browsers[name].test(userAgent)),
});
