import { expect, test } from "vitest";
import { common as commonTexts } from "../../../locales/en/common.ts";
import { me as meTexts } from "../../../locales/en/me.ts";
import { noteStatus, plazaStatus } from "./statuses.ts";

test("the status of the notebook counts the friends that keep the note", () => {
  const friend = { name: "fox", keptAtMs: 1 };
  expect(noteStatus(meTexts, { confidants: [friend], wanted: 3 }, true)).toBe("not safe now");
  expect(noteStatus(meTexts, { confidants: [friend, friend], wanted: 3 }, false)).toBe("kept by 2");
});

test("the plaza is connected, connecting, reconnecting or left on purpose", () => {
  const address = "wss://plaza.example/mqtt";
  const offline = { state: "offline", address, sinceMs: 1, reason: "lost" } as const;
  expect(plazaStatus(commonTexts, { state: "open", address, sinceMs: 1 })).toBe("Connected");
  expect(plazaStatus(commonTexts, { state: "connecting", address, attempt: 1 })).toBe(
    "Connecting…",
  );
  expect(plazaStatus(commonTexts, { state: "connecting", address, attempt: 2 })).toBe(
    "Reconnecting…",
  );
  expect(plazaStatus(commonTexts, { ...offline, nextTryAtMs: 9 })).toBe("Reconnecting…");
  expect(plazaStatus(commonTexts, { ...offline, nextTryAtMs: 0 })).toBe("Off the plaza");
});
