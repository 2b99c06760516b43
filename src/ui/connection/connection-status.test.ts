import { expect, test } from "vitest";
import type { NaraView } from "../../app/view/view-parts.ts";
import { loadCatalogue } from "../../locales/catalogue.ts";
import { notices as texts } from "../../locales/en/home.ts";
import { sampleView } from "../testing/sample-view.ts";
import { explainError, offlineText, shownOnline } from "./connection-status.ts";
import type { NaraClient } from "./nara-client.ts";

test("while the nara is disconnected, no neighbour is shown as online", () => {
  const view = sampleView(1, 1e12);
  const [neighbour] = view.neighbours;
  expect(shownOnline(neighbour!, view)).toBe("ONLINE");
  const cutOff: NaraView = {
    ...view,
    plaza: { state: "connecting", address: "ws://localhost", attempt: 2 },
    mesh: {
      ...view.mesh,
      error: { code: "no-mesh", detail: "the relay does not answer" } as const,
    },
  };
  expect(shownOnline(neighbour!, cutOff)).toBe("UNKNOWN");
});

test("the offline notice shows the time until the next retry", () => {
  const plaza = { nextTryAtMs: 1_100_000 };
  expect(offlineText(texts, 1_090_000, plaza)).toBe("Retrying in 10 s.");
  expect(offlineText(texts, 1_100_000, plaza)).toBe("Retrying now…");
  expect(offlineText(texts, 1_100_000, { ...plaza, nextTryAtMs: undefined })).toBe(
    "You can reconnect it in Settings.",
  );
});

test("an error does not blame the user's connection if the server has refused it", async () => {
  const catalogue = await loadCatalogue("en");
  const plaza = {
    state: "offline",
    error: { code: "closed", detail: "storage failed" },
    isRejected: true,
    nextTryAtMs: 1,
  };
  const view = { ...sampleView(1, 1e12), ownName: {}, plaza };
  const client = { host: () => ({ status: "running" }), view } as NaraClient;
  expect(
    explainError(catalogue, { ok: false, error: "", code: "erase-offline" }, client),
  ).toContain("storage failed");
});
