import type { Scenario } from "../scenario.ts";
import { checkpointDay } from "./checkpoint-day.ts";
import { churn } from "./churn.ts";
import { defaultInstall } from "./default-install.ts";
import { freeKeys } from "./free-keys.ts";
import { liar } from "./liar.ts";
import { realKeys } from "./real-keys.ts";
import { attackedVisitors, visitors } from "./visitors.ts";

export const scenarios: readonly Scenario[] = [
  defaultInstall,
  churn,
  visitors,
  attackedVisitors,
  liar,
  freeKeys,
  checkpointDay,
  realKeys,
];
