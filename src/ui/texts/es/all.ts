/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { album } from "./album.ts";
import { checkpoints } from "./checkpoints.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { connection } from "./connection.ts";
import { dates } from "./dates.ts";
import { deedResults } from "./deed-results.ts";
import { diary } from "./diary.ts";
import { event } from "./event.ts";
import { flair } from "./flair.ts";
import { games } from "./games.ts";
import { life } from "./life.ts";
import { manners } from "./manners.ts";
import { meetingPlace } from "./meeting-place.ts";
import { memory } from "./memory.ts";
import { memoryBrowser } from "./memory-browser.ts";
import { moving } from "./moving.ts";
import { name } from "./name.ts";
import { neighbours } from "./neighbours.ts";
import { notebook } from "./notebook.ts";
import { opinions } from "./opinions.ts";
import { postcards } from "./postcards.ts";
import { profile } from "./profile.ts";
import { recovery } from "./recovery.ts";
import { roster } from "./roster.ts";
import { settings } from "./settings.ts";
import { soul } from "./soul.ts";
import { soulReminder } from "./soul-reminder.ts";
import { sound } from "./sound.ts";
import { timeline } from "./timeline.ts";

export const spanish: readonly Topic[] = [
  album,
  checkpoints,
  clout,
  common,
  connection,
  dates,
  deedResults,
  diary,
  event,
  flair,
  games,
  life,
  manners,
  meetingPlace,
  memoryBrowser,
  memory,
  moving,
  name,
  neighbours,
  notebook,
  opinions,
  postcards,
  profile,
  recovery,
  roster,
  settings,
  soulReminder,
  sound,
  soul,
  timeline,
];
