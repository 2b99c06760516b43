/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { about } from "./about.ts";
import { birth } from "./birth.ts";
import { client } from "./client.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { embed } from "./embed.ts";
import { firstScreen } from "./first-screen.ts";
import { install } from "./install.ts";
import { me } from "./me.ts";
import { notices } from "./notices.ts";
import { scene } from "./scene.ts";
import { sharing } from "./sharing.ts";
import { titles } from "./titles.ts";
import { touch } from "./touch.ts";
import { village } from "./village.ts";

export const spanish: readonly Topic[] = [
  about,
  birth,
  client,
  clout,
  common,
  embed,
  firstScreen,
  install,
  me,
  notices,
  scene,
  sharing,
  titles,
  touch,
  village,
];
