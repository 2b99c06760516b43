/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { album } from "./album.ts";
import { checkpoints } from "./checkpoints.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { dates } from "./dates.ts";
import { diary } from "./diary.ts";
import { event } from "./event.ts";
import { games } from "./games.ts";
import { life } from "./life.ts";
import { neighbours } from "./neighbours.ts";
import { postcards } from "./postcards.ts";
import { profile } from "./profile.ts";
import { roster } from "./roster.ts";
import { timeline } from "./timeline.ts";

export const spanish: readonly Topic[] = [
  album,
  checkpoints,
  clout,
  common,
  dates,
  diary,
  event,
  games,
  life,
  neighbours,
  postcards,
  profile,
  roster,
  timeline,
];
