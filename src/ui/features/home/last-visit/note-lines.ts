/** The lines of the note "While you were away": those from the nara's memory, and those that the page adds. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { AwayLine, CarriedPostcard, NeighbourView } from "../../../../nara/view/view.ts";
import type { ViewName } from "../../../../shared/addresses.ts";
import { founderOf, trendNameOf } from "../../../../worker/protocol.ts";
import { withJoke } from "../../../components/with-joke.ts";
import { answerLink } from "../../post/answer-link.ts";

export interface NoteLine extends Pick<AwayLine, "topic" | "icon" | "text"> {
  /** Lines with the same key tell the same thing. */
  readonly key: string;
  /** What somebody said or wrote; "" for nothing. */
  readonly quote: string;
  readonly link: { readonly view: ViewName; readonly subject?: string; readonly search?: string };
}

export const rememberedLine = (
  jokes: Catalogue["jokes"],
  { topic, icon, text, eventId, detail }: AwayLine,
): NoteLine => ({
  topic,
  icon,
  text,
  key: eventId,
  quote: withJoke(jokes, { action: "tease", detail }),
  link: { view: "event", subject: eventId },
});

type Wearer = Pick<NeighbourView, "name" | "online" | "trend" | "trendEmoji">;

/** One trend for each neighbour of the last visit; undefined if it is unknown. */
type TrendsBefore = readonly (string | undefined)[];

const areKnown = (trends: TrendsBefore): boolean =>
  trends.length > 0 && !trends.includes(undefined);

/** A line if more neighbours than before wear the style that my nara has started, or none. */
export const myTrendLines = (
  texts: Catalogue["notices"],
  neighbours: readonly Wearer[],
  trendsBefore: TrendsBefore,
  myName: string,
): readonly NoteLine[] => {
  if (!areKnown(trendsBefore)) return [];
  const isMine = (trend: string | undefined): boolean => trend === trendNameOf(myName);
  const wearers = neighbours.filter(({ online, trend }) => online === "ONLINE" && isMine(trend));
  const [first] = wearers;
  if (first === undefined || wearers.length <= trendsBefore.filter(isMine).length) return [];
  return [
    {
      key: "my style",
      topic: "me",
      icon: first.trendEmoji,
      text: texts.myStyle(first.name, wearers.length),
      quote: "",
      link: wearers.length === 1 ? { view: "nara", subject: first.name } : { view: "neighbours" },
    },
  ];
};

/** A line about a trend that no neighbour wore before, or none. */
export const newTrendLines = (
  texts: Catalogue["notices"],
  neighbours: readonly Wearer[],
  trendsBefore: TrendsBefore,
): readonly NoteLine[] => {
  if (!areKnown(trendsBefore)) return [];
  return neighbours
    .filter(({ online, trend }) => online === "ONLINE" && !["", ...trendsBefore].includes(trend))
    .slice(0, 1)
    .map(({ name, trend, trendEmoji }) => ({
      key: "trend",
      topic: "village",
      icon: trendEmoji,
      text: texts.newTrend(name, founderOf(trend)),
      quote: "",
      link: { view: "nara", subject: name },
    }));
};

/**
 * One postcard that names my nara, and one other. No event holds the message of a postcard, so these are
 * postcards that my nara has carried itself.
 */
export const postcardLines = (
  texts: Catalogue["notices"],
  cards: readonly Pick<CarriedPostcard, "from" | "message">[],
  myName: string,
): readonly NoteLine[] =>
  (["me", "village"] as const).flatMap((topic) =>
    cards
      .filter(({ message }) => message.includes(myName) === (topic === "me"))
      .slice(0, 1)
      .map(({ from, message }) => ({
        key: `postcard ${topic}`,
        topic,
        icon: "✉️",
        text: texts.newPostcard(from),
        quote: message,
        link: answerLink(from),
      })),
  );
