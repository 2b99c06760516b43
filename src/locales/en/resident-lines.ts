/**
 * The residents' jokes and postcards. The page loads this module on demand.
 *
 * The server always sends the English postcards, and the page looks up the translation by its index
 * (src/ui/naras/spoken-lines.ts). Every language must therefore list the postcards in the same
 * order.
 */

import type { CharacterId, TeaseTopic } from "../../app/base/characters.ts";
import { residentNews } from "./resident-news.ts";

/**
 * Jokes, keyed by the topic of a tease. A joke has at most twelve words, and is never about the
 * user's absence.
 */
export const jokes: Readonly<Record<TeaseTopic, string>> = {
  // Pim collects stones.
  garden: "you've been watering that stone for a week. thank you",
  roundness: "careful on the hill. last time you rolled",
  cake: "your cake is now in my collection. under granite",
  hands: "even a rock would beat your paper",
  skimming: "you'd skim twice, at most",
  moss: "sit still a bit longer. moss would suit you",
  shelf: "i nearly collected you. then you blinked",
  gravel: "you call that a stone? that's gravel with confidence",
  // Oda predicts the weather.
  clouds: "that cloud looks like you, but busier",
  puddle: "i saw you say sorry to a puddle",
  umbrella: "that's my umbrella. it is not a boat",
  fog: "you look wonderful in fog",
  forecast: "your outlook: mild, with scattered thoughts",
  wind: "you held the door for the wind. it's still talking about it",
  rainbow: "you tried to lean on a rainbow. i predicted that",
  pressure: "i've never seen an area of lower pressure than you",
  // Bram makes soup.
  soup: "your soup is warm water with ambitions",
  tea: "your tea has never met a leaf",
  dumpling: "has anyone told you that you'd make a fine dumpling?",
  salt: "you need salt. i say this as a friend",
  toast: "your toast could be seen from the next hill",
  simmering: "is that you thinking, or is something simmering?",
  salad: "salad is just soup that gave up. like yours",
  lid: "lovely hat. i need it back for the saucepan",
  // Fen coaches a snail.
  snail: "the snail says you're holding her up",
  exercise: "wobbling is not a sport. i checked",
  dancing: "was that a warm-up, or a bee?",
  sprint: "i timed your sprint. with a calendar",
  hurdles: "that was a twig. most athletes go over it",
  medal: "gold in sitting. nobody else came close",
  stretching: "touch your toes. take your time finding them",
  lettuce: "you've just been overtaken by a lettuce",
  // Ivo maps the hill.
  directions: "you got lost. on one hill",
  roof: "nice roof. does it come with a house?",
  handwriting: "i followed your handwriting and ended up in the pond",
  hiding: "your hiding place is on the map. with a picnic symbol",
  north: "that's not north. that's a duck",
  landmark: "please don't move. i've drawn you as a boulder",
  scale: "on my map you're a dot. it's a good likeness",
  shortcut: "i measured your shortcut. bring sandwiches",
  // Lumi counts the stars.
  moon: "the moon isn't following you. it has a job",
  glow: "could you glow more quietly? i'm counting",
  moths: "the moths only like you for your light",
  snoring: "you hum when you think. the owls have moved away",
  counting: "you counted one sheep and lost count",
  singing: "lovely song. two stars have gone out",
  wish: "you wished on a firefly. it's doing its best",
  orbit: "you're so round that a gnat has gone into orbit",
  // Zuzu runs the lost property office.
  socks: "why all the socks? you have no feet",
  shadow: "your shadow handed itself in. it wants a quieter life",
  echo: "i have your echo. it keeps changing the subject",
  diary: "somebody handed in your diary. more dragons, please",
  secrets: "your secret is safe. shelf two, by the window",
  scarecrow: "you lost an argument with the scarecrow. i have it here",
  thread: "found: your train of thought. no passengers",
  corners: "no, nobody has handed in your corners",
};

/** The postcards that one resident sends. `{}` is a placeholder for the user's name. */
export interface CharacterPostcards {
  readonly welcome: readonly string[];
  readonly welcomeBack: readonly string[];
  /** Postcards that address no particular user. They are sent in this order. */
  readonly news: readonly string[];
}

export const postcards: Readonly<Record<CharacterId, CharacterPostcards>> = {
  pim: {
    welcome: [
      "welcome, {}! if you see a stone, it's probably mine",
      "hello, {}. i collect stones. you're safe, you moved",
    ],
    welcomeBack: [
      "welcome back, {}! i kept a stone warm for you",
      "welcome back, {}. the stones are thrilled. you have to know them",
    ],
    news: residentNews.pim,
  },
  oda: {
    welcome: [
      "welcome, {}! i predicted you. for last week, but still",
      "dear {}, expect sunshine, or else something different",
    ],
    welcomeBack: [
      "welcome back, {}! sudden bright spell on the hill",
      "welcome back, {}. i had you down as ninety per cent likely",
    ],
    news: residentNews.oda,
  },
  bram: {
    welcome: [
      "welcome, {}! have you eaten? wrong. have some soup",
      "{} is here. i'll put more water in the soup",
    ],
    welcomeBack: [
      "welcome back, {}! the soup's on. it's always on",
      "welcome back, {}. i saved you the good dumpling",
    ],
    news: residentNews.bram,
  },
  fen: {
    welcome: [
      "hello, {}! the snail has set out to greet you. expect her in spring",
      "welcome, {}! mind the track. the snail could come by any week",
    ],
    welcomeBack: [
      "welcome back, {}! the snail is doing a lap of honour. don't wait up",
      "welcome back, {}! the crowd goes wild. i'm the crowd",
    ],
    news: residentNews.fen,
  },
  ivo: {
    welcome: [
      "welcome, {}! you are here. i've checked",
      "dear {}, the puddle is deeper than on my map. don't ask",
    ],
    welcomeBack: [
      "welcome back, {}! the map looks right again",
      "welcome back, {}. all paths lead to you. i may have drawn it wrong",
    ],
    news: residentNews.ivo,
  },
  lumi: {
    welcome: [
      "welcome, {}! the moon is free, the telescope is by appointment",
      "dear {}, if the owl asks, you haven't seen me",
    ],
    welcomeBack: [
      "welcome back, {}! i told the moon. it lit up",
      "welcome back, {}. that's one wish i can cross off",
    ],
    news: residentNews.lumi,
  },
  zuzu: {
    welcome: [
      "found: one {}, good as new. welcome!",
      "welcome, {}! if you lose anything, i've already got it",
    ],
    welcomeBack: [
      "welcome back, {}! best thing that's turned up all day",
      "welcome back, {}. your spot is where you left it. i dusted",
    ],
    news: residentNews.zuzu,
  },
};
