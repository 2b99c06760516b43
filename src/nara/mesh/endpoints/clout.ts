/**
 * `/clout`: what this nara thinks of others. A page asks its guides, so that it can show how others see it
 * (docs/explanation/layout.md, Clout). The reference has no such request.
 */
import { secondsOf } from "../../base/nanoseconds.ts";
import { float64, list, struct, text } from "../../codec/go-types.ts";
import { jsonAnswer } from "../wire/answers.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";

export const cloutAnswer = struct({ naras: list(struct({ name: text, points: float64 })) });

/** The strongest opinions in one answer. The opinion of the nara that asks is always added. */
const maxOpinions = 200;

export const cloutEndpoint = ({
  clock,
  clout,
}: Pick<EndpointParts, "clock" | "clout">): Endpoint => ({
  path: "/clout",
  isAuthenticated: true,
  onlyReads: true,
  maxBodyBytes: 0,
  cost: "measured",
  answer: ({ sender }) =>
    jsonAnswer(cloutAnswer, {
      naras: [...clout.scores(secondsOf(clock.nowNs()))]
        .map(([name, points]) => ({ name, points }))
        .sort((one, other) => Math.abs(other.points) - Math.abs(one.points))
        .filter(({ name }, at) => at < maxOpinions || name === sender),
    }),
});
