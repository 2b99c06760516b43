import type { Scenario } from "../scenario.ts";
import { checkpointDay } from "./checkpoint-day.ts";
import { churn } from "./churn.ts";
import { defaultInstall } from "./default-install.ts";
import { freeKeys } from "./free-keys.ts";
import { frozenHalf } from "./frozen-half.ts";
import { liar } from "./liar.ts";
import { partition } from "./partition.ts";
import { realKeys } from "./real-keys.ts";
import { restartStorm } from "./restart-storm.ts";
import { turnover } from "./turnover.ts";
import { attackedVisitors, visitors } from "./visitors.ts";

export const scenarios: readonly Scenario[] = [
  defaultInstall,
  churn,
  turnover,
  visitors,
  attackedVisitors,
  partition,
  frozenHalf,
  liar,
  freeKeys,
  checkpointDay,
  restartStorm,
  realKeys,
];
