/** Formats and parses times of day. */

/** `07:05` for 425. */
export const formatMinute = (minute: number): string =>
  [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, "0")).join(":");

/** Undefined if the text is not a time of day. */
export function parseMinute(typed: string): number | undefined {
  const [, hour, minute] = /^(\d\d):(\d\d)(?::\d\d)?$/.exec(typed) ?? [];
  const minutes = Number(hour) * 60 + Number(minute);
  return Number(hour) < 24 && Number(minute) < 60 ? minutes : undefined;
}
