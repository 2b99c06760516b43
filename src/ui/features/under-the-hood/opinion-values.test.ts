import { expect, test } from "vitest";
import { common } from "../../../locales/en/common.ts";
import { opinions as texts } from "../../../locales/en/under-the-hood.ts";
import type { Belief, BeliefView } from "../../../nara/view/view.ts";
import { beliefText, valueText } from "./opinion-values.ts";

const nowMs = 1e12;
const nowS = nowMs / 1000;

test("digits of large numbers are in groups of three", () => {
  expect([7, 4211, 320_000].map(common.count)).toEqual(["7", "4\u202f211", "320\u202f000"]);
});

test("each opinion has a value in its own unit", () => {
  expect(valueText(texts, common, "restarts", 7, nowMs)).toBe("7");
  expect(valueText(texts, common, "start-time", nowS - 7200, nowMs)).toBe("2 h ago");
  expect(valueText(texts, common, "last-restart", 0, nowMs)).toBe("unknown");
  expect(valueText(texts, common, "uptime", 7200, nowMs)).toBe("2 h");
  expect(valueText(texts, common, "clout", 3.06, nowMs)).toBe("+3.1");
  expect(valueText(texts, common, "clout", -0.5, nowMs)).toBe("−0.5");
  expect(valueText(texts, common, "online", 0, nowMs)).toBe("offline");
});

const believed = (belief: Belief, value: number): BeliefView => ({
  ...{ belief, value, online: "MISSING", summary: undefined, reasons: [], total: 0 },
});

test("the value of the online status is a word", () => {
  expect(beliefText(texts, common, believed("online", 0), [], nowMs)).toBe("missing");
});

test("the last restart is never only if the life of the nara is known", () => {
  const lastRestartOf = (startS: number, restarts: number) => {
    const all = [believed("start-time", startS), believed("restarts", restarts)];
    return beliefText(texts, common, believed("last-restart", 0), all, nowMs);
  };
  expect(lastRestartOf(1, 0)).toBe("never");
  expect(lastRestartOf(0, 0)).toBe("unknown");
  expect(lastRestartOf(1, 2)).toBe("unknown");
});
