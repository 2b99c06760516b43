/**
 * The titles and captions of dreams. This module is loaded on demand, so index.ts does not export
 * it.
 *
 * Captions are in the nara's voice: lower case, short and deadpan. Each language has its own jokes
 * rather than translations.
 */

import type { Place } from "../../app/services/dreams/places.ts";
import type { ShownName } from "../../shared/display-name.ts";

/**
 * The texts for one place, the setting of a dream's picture. Companions are other naras that appear
 * in the dream.
 */
export interface PlaceTexts {
  /** The title, which is also the picture's alt text. */
  readonly title: string;
  /**
   * Captions that name no companion. They must suit the picture both with and without companions.
   */
  readonly alone: readonly [string, string];
  /** Captions that name the first companion. They must not assume the companion's gender. */
  readonly together: readonly [(name: ShownName) => string, (name: ShownName) => string];
}

export const places: Readonly<Record<Place, PlaceTexts>> = {
  "moon-fishing": {
    title: "Fishing from the moon",
    alone: [
      "I went fishing for stars. caught something else",
      "the moon said I could stay if I didn't fidget",
    ],
    together: [
      (name) => `we fished for stars. I caught ${name}`,
      (name) => `${name} was the catch of the day, and took it well`,
    ],
  },
  "tea-sea": {
    title: "The sea of tea",
    alone: ["the sea was tea. I was told not to stir", "sugar lump, dead ahead"],
    together: [
      (name) => `the sea was tea. ${name} had forgotten the biscuits`,
      (name) => `${name} navigated by the lemon`,
    ],
  },
  "giant-hands": {
    title: "The big showdown",
    alone: ["rock, paper, scissors. I chose spoon", "they said best of three. they were the three"],
    together: [
      (name) => `${name} said go for rock. rock heard`,
      (name) => `${name} was right behind me, with the white flag`,
    ],
  },
  "snail-race": {
    title: "The snail race",
    alone: ["we came second. out of one", "the finish line was in sight all week"],
    together: [
      (name) => `${name} asked us to slow down`,
      (name) => `${name} screamed on all the bends. there was one bend`,
    ],
  },
  "pancake-bed": {
    title: "A lie-in under pancakes",
    alone: ["I got up once, to be flipped", "breakfast in bed. bed in breakfast"],
    together: [
      (name) => `${name} hogged the pancake`,
      (name) => `${name} said five more minutes, then ate the duvet`,
    ],
  },
  "sock-rain": {
    title: "Raining socks",
    alone: ["it rained socks. all left ones", "so this is where they go"],
    together: [
      (name) => `it rained socks. ${name} claimed to have predicted it`,
      (name) => `${name} said it would clear up. then came the woolly ones`,
    ],
  },
  tandem: {
    title: "A bicycle for three",
    alone: ["three seats, and not one leg between us", "I steered. the bicycle had other plans"],
    together: [
      (name) => `${name} was definitely pedalling. ${name} said so twice`,
      (name) => `I thought ${name} had the brakes`,
    ],
  },
  library: {
    title: "The flying library",
    alone: [
      "the books were flying south. I was only on chapter two",
      "the worm recommended it. especially the corners",
    ],
    together: [
      (name) => `${name} told me the ending. the book left`,
      (name) => `${name} got shushed by a worm`,
    ],
  },
  "moth-ball": {
    title: "The moths' ball",
    alone: ["I danced till dawn. somebody ate my jumper", "everyone was only there for the lamp"],
    together: [
      (name) => `${name} danced with a moth. it had eyes only for the moon`,
      (name) => `${name} knew all the steps. none were from this dance`,
    ],
  },
  balloon: {
    title: "The strawberry balloon",
    alone: ["we had to land. the balloon was ripe", "the bird said it was only looking"],
    together: [
      (name) => `${name} kept nibbling the balloon`,
      (name) => `${name} waved at everything. a hill waved back`,
    ],
  },
  "paper-plane": {
    title: "Flying by postcard",
    alone: [
      "I went by airmail. window seat",
      "wish you were here. there's a bit of room on the wing",
    ],
    together: [
      (name) => `${name} read the plane out loud`,
      (name) => `${name} asked who was flying it. good question`,
    ],
  },
  "night-train": {
    title: "The night train",
    alone: ["the train ran on sheep. I lost count", "next stop: tomorrow"],
    together: [
      (name) => `${name} booked the sleeper and took it seriously`,
      (name) => `${name} slept through the best viaduct`,
    ],
  },
  mountain: {
    title: "The sleeping mountain",
    alone: ["the mountain was asleep. I climbed on tiptoe", "I brought a ladder. it was a start"],
    together: [
      (name) => `${name} was a mountain. we kept our voices down`,
      (name) => `I climbed ${name}. lovely views`,
    ],
  },
  lighthouse: {
    title: "The lighthouse",
    alone: ["the bulb had gone, so I filled in", "the octopus asked for one more chapter"],
    together: [
      (name) => `I shone all night. ${name} still parked on the rocks`,
      (name) => `${name} came by boat to ask me to turn it down`,
    ],
  },
  "mushroom-forest": {
    title: "The mushroom forest",
    alone: ["I bounced on a roof. somebody was in", "the whole street came up overnight"],
    together: [
      (name) => `${name} knocked. the mushroom said it was out`,
      (name) => `${name} said that one was edible. it was a house`,
    ],
  },
  "undersea-post": {
    title: "The undersea postbox",
    alone: ["posting your letter took longer than usual", "the crab said it needed another stamp"],
    together: [
      (name) => `${name} came along to lick the stamp. no need`,
      (name) => `I wrote to ${name}, who was next in the queue`,
    ],
  },
  "cloud-bath": {
    title: "A bath in the clouds",
    alone: ["I had a bath. sorry about the rain", "the duck was in charge"],
    together: [
      (name) => `${name} pulled the plug. that was Tuesday's weather`,
      (name) => `${name} used up all the hot rainbow`,
    ],
  },
  "snow-globe": {
    title: "Inside the snow globe",
    alone: ["forecast: snow, whenever the cat likes", "small place. lovely weather. enormous cat"],
    together: [
      (name) => `${name} said not to look at the cat. I looked`,
      (name) => `${name} and I walked round the world. it took a minute`,
    ],
  },
  "gift-box": {
    title: "Presents inside presents",
    alone: ["I opened every box. it was me", "just what I always wanted. I kept the receipt"],
    together: [
      (name) => `${name} shook the box first. I felt that`,
      (name) => `${name} was hoping for a bicycle`,
    ],
  },
  "desert-door": {
    title: "The door in the desert",
    alone: ["I could have gone round. it seemed rude", "somebody had left the sea on"],
    together: [
      (name) => `I knocked. ${name} asked if I had an appointment`,
      (name) => `${name} said to wipe my feet. I've been wondering how`,
    ],
  },
  "frog-pond": {
    title: "The frog choir",
    alone: [
      "the choir knew one word. they gave it everything",
      "I conducted. the soloist ate the high note",
    ],
    together: [
      (name) => `${name} joined the choir. nobody noticed`,
      (name) => `${name} had a solo, and a frog in the throat`,
    ],
  },
  "cake-summit": {
    title: "The top of the cake",
    alone: ["I reached the top and forgot my wish", "conditions at the summit: vanilla"],
    together: [
      (name) => `${name} ate base camp`,
      (name) => `${name} was in charge of supplies. we were standing on them`,
    ],
  },
  whale: {
    title: "The evening whale",
    alone: ["I missed the bus, so I took the whale", "you wait all day for a whale"],
    together: [
      (name) => `${name} sat on the spout. we did say`,
      (name) => `${name} asked for a seat upstairs`,
    ],
  },
  "upside-down-house": {
    title: "The upside-down house",
    alone: ["I went downstairs to the attic", "lovely house. hard on the tea"],
    together: [
      (name) => `${name} said it had always been like that`,
      (name) => `${name} dropped in. well, up`,
    ],
  },
};

export const labels = {
  title: "Today's dream",
  dreams: "Dreams",
  lastNight: "Last night's dream",
  napDream: "A daydream",
  newPlace: (count: number, total: number) => `New place, ${count} of ${total}`,
  /** Returns the greeting for a local hour from 0 to 23. */
  greeting: (hour: number): string =>
    hour < 12 ? "Good morning" : hour < 18 ? "Good afternoon" : "Good evening",
  wakeUp: "Wake up",
  afterNap: "Saved in your album. There'll be a new dream tomorrow.",
  sendTo: (name: ShownName) => `Send to ${name}`,
  otherFriends: "Other friends",
  sent: (name: ShownName) => `On its way to ${name}.`,
  share: "Share",
  sleepy: "Your nara looks sleepy. When it sleeps, it dreams.",
  napping: "Shh…",
  takeNap: "Take a nap",
};
