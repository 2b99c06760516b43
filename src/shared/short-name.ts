/** How a generated name is written for people. The page decides between the two forms in ui/base/names.ts. */

/** The residents of a website's village have generated names without a number. */
const generatedShape = /^([a-z]+)-([a-z]+)(-\d{3})?$/;

/** "Salty Donut" for `salty-donut-996`. A name of another shape stays as it is. */
export const shortName = (name: string): string =>
  name.replace(
    generatedShape,
    (_, adjective: string, noun: string) => `${capitalise(adjective)} ${capitalise(noun)}`,
  );

/** "Salty Donut 996". Unlike the short name, it is unique. */
export const numberedName = (name: string): string =>
  generatedShape.exec(name)?.[3] ? `${shortName(name)} ${name.slice(-3)}` : name;

const capitalise = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** The shape of a generated name, for a regular expression. */
export const generatedName = "[a-z]+-[a-z]+-\\d{3}";
