import { awayTexts } from "./away.ts";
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
  away: awayTexts,
};

export type Texts = typeof english;
