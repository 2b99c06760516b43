/**
 * Formats generated nara names, such as `salty-donut-996`, for display. ui/base/names.ts chooses
 * between the short and the numbered form.
 */

/**
 * Matches a generated name. The number is optional, because the residents of a village that is
 * embedded in a third-party website have names without a number.
 */
const generatedShape = /^([a-z]+)-([a-z]+)(-\d{3})?$/;

/**
 * Returns "Salty Donut" for `salty-donut-996`. Names that were not generated are returned
 * unchanged.
 */
export const shortName = (name: string): string =>
  name.replace(
    generatedShape,
    (_, adjective: string, noun: string) => `${capitalise(adjective)} ${capitalise(noun)}`,
  );

/** Returns "Salty Donut 996" for `salty-donut-996`. Unlike the short name, this form is unique. */
export const numberedName = (name: string): string =>
  generatedShape.exec(name)?.[3] ? `${shortName(name)} ${name.slice(-3)}` : name;

const capitalise = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** The source of a regular expression that matches a generated name. */
export const generatedNamePattern = "[a-z]+-[a-z]+-\\d{3}";
