import { expect, test } from "vitest";
import { fromUtf8 } from "../codec/utf8.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { stranger } from "../services/presence/presence-change.ts";
import { addEvent } from "../testing/add-event.ts";
import { createWebApiFixture } from "../testing/web-api-fixture.ts";

test("a nara that was only recommended is listed as offline if the ledger has its chau", async () => {
  const neighbours = () => [stranger("dave"), stranger("erin")];
  const { get, ledger, clock } = createWebApiFixture({ more: { neighbours } });
  addEvent(ledger, newSyncEvent("chau", clock.nowNs(), { From: "dave" }));
  const { naras } = JSON.parse(fromUtf8((await get("/narae.json")).body));
  expect(naras.slice(0, 2)).toMatchObject([
    { Name: "dave", Online: "OFFLINE" },
    { Name: "erin", Online: "" },
  ]);
});
