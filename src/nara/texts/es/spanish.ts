import type { Texts } from "../en/english.ts";
import { away } from "./away.ts";
import { connection } from "./connection.ts";
import { events } from "./events.ts";
import { host } from "./host.ts";
import { quips } from "./quips.ts";
import { refusals } from "./refusals.ts";
import { timeline } from "./timeline.ts";

export const spanish: Texts = {
  events,
  quips,
  timeline,
  refusals,
  host,
  connection,
  away,
};
