import { expect, test } from "vitest";
import { recovery as recoveryTexts } from "../../../locales/en/views/connection.ts";
import { countImportRejections, recoveryText, webApiUrl } from "./network-status.ts";

test("shows the progress of fetching missed events, and then the result", () => {
  const lastRecovery = { eventCount: 12, sources: ["fox"] };
  const recoveryProgress = lastRecovery;
  const never = { recoveryProgress: null, lastRecovery: null };
  expect(recoveryText(recoveryTexts, never)).toBe("");
  expect(recoveryText(recoveryTexts, { recoveryProgress, lastRecovery })).toBe(
    "Fetching missed events: 12 so far…",
  );
  expect(recoveryText(recoveryTexts, { ...never, lastRecovery })).toBe(
    "Fetched 12 missed events from 1 neighbour.",
  );
});

test("the web API is at the server's origin, whether the address is private or public", () => {
  for (const address of ["alice@private-mesh.invalid", "alice@100.64.0.8:9000"])
    expect(webApiUrl(address, "https://nara.example")).toBe(
      "https://nara.example/naras/alice/narae.json",
    );
});

test("counts invalid lines and rejected events together, the most frequent reason first", () => {
  const counts = countImportRejections({
    lines: 20,
    events: 17,
    bad: { malformed: 1, unknown_kind: 2 },
    firstBad: [{ line: 3, reason: "malformed" }],
    stored: 4,
    dropped: { duplicate: 12, malformed: 1 },
  });
  expect(counts.map(({ reason, count }) => [reason, count])).toEqual([
    ["duplicate", 12],
    ["malformed", 2],
    ["unknown_kind", 2],
  ]);
});
