/** All Spanish texts. They are loaded as one file. */
import type { Topic } from "../topic.ts";
import { clout } from "./clout.ts";
import { common } from "./common.ts";
import { sound } from "./sound.ts";

export const spanish: readonly Topic[] = [clout, common, sound];
