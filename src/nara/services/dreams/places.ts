/** The places that a nara can dream of. Their names are part of the stored format and of letters. */

/** Something that must have happened before a place can be dreamed of. */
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

/** Each place with its occasion, if it needs one. The album lists empty slots in this order. */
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

/** Each place has this many captions that name nobody, followed by as many that name a companion. */
export const captionsPerKind = 2;

export const isPlace = (name: string): name is Place => Object.hasOwn(places, name);
