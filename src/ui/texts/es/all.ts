/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { about } from "./about.ts";
import { birth } from "./birth.ts";
import { client } from "./client.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { connection } from "./connection.ts";
import { deedResults } from "./deed-results.ts";
import { embed } from "./embed.ts";
import { firstScreen } from "./first-screen.ts";
import { flair } from "./flair.ts";
import { install } from "./install.ts";
import { manners } from "./manners.ts";
import { me } from "./me.ts";
import { meetingPlace } from "./meeting-place.ts";
import { memory } from "./memory.ts";
import { memoryBrowser } from "./memory-browser.ts";
import { moving } from "./moving.ts";
import { name } from "./name.ts";
import { notebook } from "./notebook.ts";
import { notices } from "./notices.ts";
import { opinions } from "./opinions.ts";
import { recovery } from "./recovery.ts";
import { scene } from "./scene.ts";
import { settings } from "./settings.ts";
import { sharing } from "./sharing.ts";
import { soul } from "./soul.ts";
import { soulReminder } from "./soul-reminder.ts";
import { titles } from "./titles.ts";
import { touch } from "./touch.ts";
import { village } from "./village.ts";

export const spanish: readonly Topic[] = [
  about,
  birth,
  client,
  clout,
  common,
  connection,
  deedResults,
  embed,
  firstScreen,
  flair,
  install,
  manners,
  me,
  meetingPlace,
  memory,
  memoryBrowser,
  moving,
  name,
  notebook,
  notices,
  opinions,
  recovery,
  scene,
  settings,
  sharing,
  soul,
  soulReminder,
  titles,
  touch,
  village,
];
