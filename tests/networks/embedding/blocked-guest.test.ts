/** A reader in a website village has no tunnel, and asks over HTTP whom the operator has blocked. */
import { expect, onTestFinished, test, vi } from "vitest";
import { fingerprintOf } from "../../../src/app/base/removals.ts";
import { naraCacheService } from "../../../src/app/services/nara-cache.ts";
import { serverHeader } from "../../../src/shared/proxies.ts";
import { websiteVillageService } from "../../../src/worker/hosted-nara/website-village.ts";
import { createAppNetwork } from "../../support/app-network.ts";

test("a reader learns of a block when the guest is disconnected, and of later changes within a minute", async () => {
  let blockedNames: readonly string[] = [];
  vi.stubGlobal("fetch", async (url: string) => {
    const asked = /^\/village\/blog\.example\/removals\?of=(.+)$/.exec(url)![1]!.split(".");
    const blocked = blockedNames.map(fingerprintOf).filter((it) => asked.includes(it));
    // A real `Response` reads its body outside of virtual time.
    const text = async () => JSON.stringify({ blocked, deleted: [] });
    return { status: 200, headers: new Headers({ [serverHeader]: "1" }), text };
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const { clock, join } = createAppNetwork();
  const reader = join("reader", { services: [websiteVillageService("blog.example")] });
  const guest = join("guest");
  const removal = () => reader.runtime.apiOf(naraCacheService).removalOf({ name: "guest" });
  await clock.pass({ seconds: 20 });
  expect(removal()).toBeUndefined();

  blockedNames = ["guest"];
  await Promise.all([guest.stop(), clock.pass({ seconds: 6 })]);
  expect(removal()).toBe("blocked");
  blockedNames = [];
  await clock.pass({ minutes: 1 });
  expect(removal()).toBeUndefined();
});
