/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { connection } from "./connection.ts";
import { deedResults } from "./deed-results.ts";
import { flair } from "./flair.ts";
import { manners } from "./manners.ts";
import { meetingPlace } from "./meeting-place.ts";
import { memory } from "./memory.ts";
import { memoryBrowser } from "./memory-browser.ts";
import { moving } from "./moving.ts";
import { name } from "./name.ts";
import { notebook } from "./notebook.ts";
import { opinions } from "./opinions.ts";
import { recovery } from "./recovery.ts";
import { settings } from "./settings.ts";
import { soul } from "./soul.ts";
import { soulReminder } from "./soul-reminder.ts";
import { sound } from "./sound.ts";

export const spanish: readonly Topic[] = [
  clout,
  common,
  connection,
  deedResults,
  flair,
  manners,
  meetingPlace,
  memory,
  memoryBrowser,
  moving,
  name,
  notebook,
  opinions,
  recovery,
  settings,
  soul,
  soulReminder,
  sound,
];
