import { expect, test } from "vitest";
import type { Guide } from "../base/ports.ts";
import { createKeyring } from "./keyring.ts";
import { createTrust } from "./trust.ts";

const withKey = (name: string, publicKey = `key of ${name}`) => ({ name, publicKey });

function trustWith(guides: readonly Guide[]) {
  const time = { ms: 0 };
  const minutes = new Map<string, number>();
  const keyring = createKeyring({ ...withKey("me"), id: "my-id" }, () => time.ms);
  const trust = createTrust({
    me: "me",
    clock: { monotonicMs: () => time.ms },
    keyring,
    guides: () => guides,
    onlineMinutesOf: (name) => minutes.get(name) ?? 0,
  });
  /** @returns the tier of the nara */
  const meet = (name: string, onlineMinutes = 0) => {
    keyring.pin(name, "", withKey(name).publicKey);
    minutes.set(name, onlineMinutes);
    return trust.tierOf(name);
  };
  return { trust, time, meet };
}

test("a nara has stayed after ten minutes online, and is trusted after a day", () => {
  const { trust, meet } = trustWith([withKey("guide")]);
  const tiers = [9, 10, 1439, 1440].map((minutes) => meet("bob", minutes));
  expect(tiers).toEqual(["new", "stayed", "stayed", "trusted"]);
  expect(["me", "unknown"].map(trust.tierOf)).toEqual(["trusted", "new"]);
});

test("guides and the naras that they recommend count only with the right key", () => {
  const { trust, meet } = trustWith([withKey("guide"), withKey("impostor", "another key")]);
  trust.setRecommended([withKey("bob"), withKey("mallory", "another key")]);
  const tiers = ["guide", "impostor", "bob", "mallory"].map((name) => meet(name));
  expect(tiers).toEqual(["guide", "new", "trusted", "new"]);
  trust.setRecommended([]);
  expect(trust.tierOf("bob")).toBe("new");
  expect(trust.trustsEverybody()).toBe(false);
});

test("without guides, a nara trusts all that it meets in its first ten minutes with neighbours", () => {
  const { trust, time, meet } = trustWith([]);
  time.ms = 3_600_000;
  meet("bob");
  time.ms += 599_999;
  expect([meet("carol"), trust.trustsEverybody()]).toEqual(["trusted", true]);
  time.ms += 1;
  expect([meet("dave"), trust.trustsEverybody()]).toEqual(["new", false]);
  expect(trust.tierOf("bob")).toBe("trusted");
});

test("names are sorted by tier, and then by their minutes online", () => {
  const { trust, meet } = trustWith([withKey("guide")]);
  for (const [name, minutes] of Object.entries({ young: 20, guide: 0, old: 900 }))
    meet(name, minutes);
  const sorted = ["unknown", "young", "guide", "old"].sort(trust.mostTrustedFirst);
  expect(sorted).toEqual(["guide", "old", "young", "unknown"]);
});
