/**
 * Social events: teases, and what naras saw or heard of each other.
 * (docs/reference/protocol/events-and-ledger.md §1, §2)
 */

import type { Texts } from "../base/texts.ts";
import { omitEmpty, struct, text, type ValueOf } from "../codec/go-types.ts";
import type { CharacterId } from "../identity/looks.ts";
import { distinctNames, storedEvent } from "./event-kind.ts";
import { type Stamp, stamps } from "./gestures.ts";
import { quip } from "./quips.ts";

const payload = struct({
  /** "tease", "observed", "gossip", "observation" or "service". */
  type: text,
  actor: omitEmpty(text),
  actor_id: omitEmpty(text),
  target: omitEmpty(text),
  target_id: omitEmpty(text),
  reason: omitEmpty(text),
  witness: omitEmpty(text),
});

export type SocialPayload = ValueOf<typeof payload>;

const icons: ReadonlyMap<string, string> = new Map([
  ["tease", "😈"],
  ["observed", "👀"],
  ["gossip", "🗣️"],
  ["observation", "💬"],
  ["service", "💬"],
]);

type SocialAction = keyof Texts["events"]["social"];

/** Reasons that are not used in teases (docs/reference/protocol/events-and-ledger.md §2, Actually emitted). */
const newsReasons: readonly SocialAction[] = [
  "online",
  "offline",
  "journey-pass",
  "journey-complete",
  "journey-timeout",
  "stash-stored",
];

const stillHere = "still-here";

/**
 * Payload of the evidence that a nara is online (services/presence/announcer.ts): a social event by a nara
 * about itself. Naras of every personality keep the type `observation` with an unknown reason, and
 * it changes nobody's clout. All naras that receive it see the actor ONLINE
 * (docs/reference/protocol/events-and-ledger.md §5 social filter, §8 online and clout).
 */
export const evidencePayload = (myName: string) => ({
  type: "observation",
  actor: myName,
  target: myName,
  reason: stillHere,
});

/** Whether a social event is evidence of any nara, and nothing else. */
export const isEvidence = (payload: SocialPayload): boolean =>
  payload.type === "observation" &&
  payload.actor === payload.target &&
  payload.reason === stillHere;

/** With `wave-on-return`, a nara says that its owner is back, although it was online all the time. */
export const waves = ["wave", "wave-on-return"] as const;
export type Wave = (typeof waves)[number];

/** What the owner of a nara can tell another nara: a wave, or a stamp for a postcard that it carried. */
export type WaveOrStamp = Wave | `stamp ${Stamp}`;

const wavesAndStamps = new Map<string, { readonly action: SocialAction; readonly icon: string }>([
  ...waves.map((wave) => [wave, { action: "wave", icon: "👋" }] as const),
  ...stamps.map((icon) => [`stamp ${icon}`, { action: "stamp", icon }] as const),
]);

/** What happened exactly: "tease", "stamp" and so on; "other" for a reason that this program does not know. */
export const socialAction = ({
  type,
  reason,
}: Pick<SocialPayload, "type" | "reason">): SocialAction => {
  if (type === "tease") return "tease";
  const news = newsReasons.find((one) => one === reason);
  return news ?? ((type === "observation" && wavesAndStamps.get(reason)?.action) || "other");
};

/** Like evidence, these events are kept by naras of every personality, and change nobody's clout. */
export const waveOrStampPayload = (myName: string, target: string, action: WaveOrStamp) => ({
  type: "observation",
  actor: myName,
  target,
  reason: action,
});

/**
 * A tease that the owner asked for names its actor as the witness too. The field is signed, and the
 * reference keeps it and gives it no meaning, so the tease counts like any other.
 */
export const ownersTeasePayload = (myName: string, target: string) => ({
  type: "tease",
  actor: myName,
  target,
  reason: "random",
  witness: myName,
});

/** Whether a nara made this tease by itself. Go naras and residents always do. */
export const isOwnIdea = ({ actor, witness }: SocialPayload): boolean => witness !== actor;

/** Whether the actor tells what it noticed about the target, and not what it did itself. */
export const isNotice = ({ type, reason }: Pick<SocialPayload, "type" | "reason">): boolean =>
  type === "observation" && !wavesAndStamps.has(reason) && reason !== "journey-pass";

export const social = storedEvent("social", {
  /**
   * The reference receives social events on the plaza, but never publishes any. This program
   * publishes those that show that a nara is still online (docs/explanation/trust-and-life.md), and
   * teases that cannot be delivered in another way (services/gossip/direct.ts).
   */
  plaza: { filter: "nara/plaza/social", qos: 0, perMinute: 60, isPublished: isEvidence },
  payloadKey: "social",
  payload,
  content: (p) => `${p.type}:${p.actor}:${p.target}:${p.reason}:${p.witness}`,
  whyInvalid: (p) => {
    if (!icons.has(p.type)) return `"${p.type}" is not a type of social event`;
    return p.actor === "" || p.target === "" ? "actor and target must not be empty" : undefined;
  },
  withoutUnsignedFields: (p) =>
    p.actor_id === "" && p.target_id === "" ? p : { ...p, actor_id: "", target_id: "" },
  actor: (p) => p.actor,
  target: (p) => p.target,
  mentions: (p) => distinctNames(p.actor, p.target, p.witness),
  freeTexts: (p) => [p.reason],
  priority: () => 2,
  isFetchedAfterSleep: false,
  describe: (p, texts) => {
    const { type, actor, target, reason } = p;
    const action = socialAction(p);
    const text = texts.events.social[action](actor, target);
    const icon =
      (type === "observation" && wavesAndStamps.get(reason)?.icon) || icons.get(type) || "💬";
    if (action === "tease" || action === "other")
      return { icon, text, detail: quip(reason, target, texts, actor) || reason };
    return {
      icon,
      text,
      detail: isNotice(p) && actor !== target ? texts.events.noticed(actor) : "",
    };
  },
});

/**
 * What each character teases about. A topic is sent as the reason of the tease. Other programs show
 * this word, and the page shows a joke for it (src/locales/en/resident-lines.ts).
 */
export const topicsByCharacter = {
  pim: ["garden", "roundness", "cake", "hands", "skimming", "moss", "shelf", "gravel"],
  oda: ["clouds", "puddle", "umbrella", "fog", "forecast", "wind", "rainbow", "pressure"],
  bram: ["soup", "tea", "dumpling", "salt", "toast", "simmering", "salad", "lid"],
  fen: ["snail", "exercise", "dancing", "sprint", "hurdles", "medal", "stretching", "lettuce"],
  ivo: ["directions", "roof", "handwriting", "hiding", "north", "landmark", "scale", "shortcut"],
  lumi: ["moon", "glow", "moths", "snoring", "counting", "singing", "wish", "orbit"],
  zuzu: ["socks", "shadow", "echo", "diary", "secrets", "scarecrow", "thread", "corners"],
} as const satisfies Readonly<Record<CharacterId, readonly string[]>>;

export const teaseTopics = Object.values(topicsByCharacter).flat();

export type TeaseTopic = (typeof teaseTopics)[number];
