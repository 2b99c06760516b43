import { expect, test } from "vitest";
import { common } from "../../../locales/en/common.ts";
import { opinions as texts } from "../../../locales/en/under-the-hood.ts";
import { sampleNeighbour } from "../../testing/sample-view.ts";
import { eventsValueText, shownValueText, valueText, witnessText } from "./opinion-values.ts";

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
  expect(valueText(texts, common, "online", 0, nowMs)).toBe("not online");
});

test("a witness is shown with what it says, and a checkpoint has many witnesses", () => {
  expect(witnessText(texts, common, "restarts", { reporter: "bob", value: 7 }, nowMs)).toBe(
    "bob: 7",
  );
  expect(witnessText(texts, common, "restarts", { reporter: "", value: 7 }, nowMs)).toBe(
    "many witnesses: 7",
  );
  expect(witnessText(texts, common, "uptime", { reporter: "bob", value: nowS }, nowMs)).toBe("bob");
});

test("the value of the online status is a word, and only events tell the clout", () => {
  const online = { belief: "online", value: 0, online: "MISSING", reasons: [], total: 1 } as const;
  expect(eventsValueText(texts, common, online, nowMs)).toBe("missing");
  const one = sampleNeighbour(1, nowMs);
  expect(shownValueText(texts, common, "restarts", one, nowMs)).toBe("3");
  expect(shownValueText(texts, common, "clout", one, nowMs)).toBeUndefined();
});

test("the last restart is never only if the life of the nara is known", () => {
  const lastRestartOf = (life: { firstSeenAtMs: number; restarts: number }) =>
    shownValueText(
      texts,
      common,
      "last-restart",
      { ...sampleNeighbour(1, nowMs), lastRestartAtMs: 0, ...life },
      nowMs,
    );
  expect(lastRestartOf({ firstSeenAtMs: 1, restarts: 0 })).toBe("never");
  expect(lastRestartOf({ firstSeenAtMs: 0, restarts: 0 })).toBe("unknown");
  expect(lastRestartOf({ firstSeenAtMs: 1, restarts: 2 })).toBe("unknown");
});
