/**
 * Parses and validates what the user types in Settings: times of day, and names
 * (docs/reference/differences.md, Presence).
 */

import type { Catalogue } from "../../../locales/catalogue.ts";

/** Formats minutes since midnight as `HH:MM`, for example 425 as `07:05`. */
export const formatMinute = (minute: number): string =>
  [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, "0")).join(":");

/**
 * Parses `HH:MM` or `HH:MM:SS` into minutes since midnight. Returns undefined if the text is not a
 * time of day.
 */
export function parseMinute(typed: string): number | undefined {
  const [, hour, minute] = /^(\d\d):(\d\d)(?::\d\d)?$/.exec(typed) ?? [];
  const minutes = Number(hour) * 60 + Number(minute);
  return Number(hour) < 24 && Number(minute) < 60 ? minutes : undefined;
}

const maxNameCharacters = 63;

/**
 * Validates the name for a new nara. Returns a user-facing error message, or undefined if the name
 * is valid.
 */
export const nameError = (texts: Catalogue["name"], name: string): string | undefined => {
  if (name === "") return texts.badName.empty;
  if (name.length > maxNameCharacters) return texts.tooLong(maxNameCharacters);
  if (/[A-Z]/.test(name)) return texts.badName.capitals;
  if (/\s/.test(name)) return texts.badName.spaces;
  if (name.startsWith("-")) return texts.badName.hyphenFirst;
  if (!/^[a-z0-9-]+$/.test(name)) return texts.badName.otherCharacters;
  return undefined;
};
