/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { about } from "./about.ts";
import { album } from "./album.ts";
import { birth } from "./birth.ts";
import { checkpoints } from "./checkpoints.ts";
import { client } from "./client.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { connection } from "./connection.ts";
import { dates } from "./dates.ts";
import { deedResults } from "./deed-results.ts";
import { diary } from "./diary.ts";
import { drops } from "./drops.ts";
import { embed } from "./embed.ts";
import { event } from "./event.ts";
import { firstScreen } from "./first-screen.ts";
import { flair } from "./flair.ts";
import { games } from "./games.ts";
import { install } from "./install.ts";
import { jokes } from "./jokes.ts";
import { life } from "./life.ts";
import { manners } from "./manners.ts";
import { me } from "./me.ts";
import { meetingPlace } from "./meeting-place.ts";
import { memory } from "./memory.ts";
import { memoryBrowser } from "./memory-browser.ts";
import { moving } from "./moving.ts";
import { name } from "./name.ts";
import { neighbours } from "./neighbours.ts";
import { notebook } from "./notebook.ts";
import { notices } from "./notices.ts";
import { opinions } from "./opinions.ts";
import { postcards } from "./postcards.ts";
import { profile } from "./profile.ts";
import { recovery } from "./recovery.ts";
import { roster } from "./roster.ts";
import { scene } from "./scene.ts";
import { settings } from "./settings.ts";
import { sharing } from "./sharing.ts";
import { soul } from "./soul.ts";
import { soulReminder } from "./soul-reminder.ts";
import { sound } from "./sound.ts";
import { titles } from "./titles.ts";
import { touch } from "./touch.ts";
import { village } from "./village.ts";

export const spanish: readonly Topic[] = [
  about,
  album,
  birth,
  checkpoints,
  client,
  clout,
  common,
  connection,
  dates,
  deedResults,
  diary,
  drops,
  embed,
  event,
  firstScreen,
  flair,
  games,
  install,
  jokes,
  life,
  manners,
  me,
  meetingPlace,
  memory,
  memoryBrowser,
  moving,
  name,
  neighbours,
  notebook,
  notices,
  opinions,
  postcards,
  profile,
  recovery,
  roster,
  scene,
  settings,
  sharing,
  soul,
  soulReminder,
  sound,
  titles,
  touch,
  village,
];
