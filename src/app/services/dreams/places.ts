/**
 * The places that a nara can dream of. Their names are stored in user data and sent in letters, so
 * they must not change.
 */

/** A condition that unlocks a place. */
export type Occasion =
  | "game"
  | "postcard"
  | "present"
  | "friend"
  | "two-friends"
  | "letter"
  | "sunday"
  | "full-moon"
  | "birthday";

/**
 * Maps each place to the occasion that unlocks it, if any. The album lists the undiscovered places
 * in this order.
 */
export const places = {
  "moon-fishing": undefined,
  "tea-sea": undefined,
  "giant-hands": "game",
  "snail-race": undefined,
  "pancake-bed": "sunday",
  "sock-rain": undefined,
  tandem: "two-friends",
  library: undefined,
  "moth-ball": "full-moon",
  balloon: undefined,
  "paper-plane": "postcard",
  "night-train": undefined,
  mountain: "friend",
  lighthouse: undefined,
  "mushroom-forest": undefined,
  "undersea-post": "letter",
  "cloud-bath": undefined,
  "snow-globe": undefined,
  "gift-box": "present",
  "desert-door": undefined,
  "frog-pond": undefined,
  "cake-summit": "birthday",
  whale: undefined,
  "upside-down-house": undefined,
} as const satisfies Readonly<Record<string, Occasion | undefined>>;

export type Place = keyof typeof places;

export const placeNames = Object.keys(places) as readonly Place[];

/**
 * Each place has this many captions without a name, followed by as many captions that name a
 * companion (another nara in the dream).
 */
export const captionsPerKind = 2;

export const isPlace = (name: string): name is Place => Object.hasOwn(places, name);
