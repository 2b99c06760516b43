import type { awayTexts } from "./away.ts";
import { connectionTexts } from "./connection.ts";
import { eventTexts } from "./events.ts";
import { hostTexts } from "./host.ts";
import { quips } from "./quips.ts";
import { refusalTexts } from "./refusals.ts";
import { timelineTexts } from "./timeline.ts";

export const english = {
  events: eventTexts,
  quips,
  timeline: timelineTexts,
  refusals: refusalTexts,
  host: hostTexts,
  connection: connectionTexts,
};

export type Texts = typeof english & {
  /** The English ones are loaded with the code that uses them (view/while-away.ts). */
  readonly away?: typeof awayTexts;
};
