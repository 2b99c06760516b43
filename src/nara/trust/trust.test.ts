import { expect, test } from "vitest";
import type { BootstrapPeer } from "../base/ports.ts";
import { createKeyring } from "./keyring.ts";
import { createTrust } from "./trust.ts";

const withKey = (name: string, publicKey = `key of ${name}`) => ({ name, publicKey });

function trustWith(bootstrapPeers: readonly BootstrapPeer[]) {
  const time = { ms: 0 };
  const minutes = new Map<string, number>();
  const keyring = createKeyring({ ...withKey("me"), id: "my-id" }, () => time.ms);
  const trust = createTrust({
    daysKnownOf: () => 0,
    isIsolated: () => false,
    me: "me",
    clock: { monotonicMs: () => time.ms },
    keyring,
    bootstrapPeers: () => bootstrapPeers,
    onlineMinutesOf: (name) => minutes.get(name) ?? 0,
  });
  /** Pins a nara's key, sets its minutes online, and returns its tier. */
  const meet = (name: string, onlineMinutes = 0) => {
    keyring.pin(name, undefined, withKey(name).publicKey);
    minutes.set(name, onlineMinutes);
    return trust.tierOf(name);
  };
  return { trust, time, meet };
}

test("a nara reaches the tier stayed after ten minutes online, and trusted after a day", () => {
  const { trust, meet } = trustWith([withKey("bootstrap")]);
  const tiers = [9, 10, 1439, 1440].map((minutes) => meet("bob", minutes));
  expect(tiers).toEqual(["new", "stayed", "stayed", "trusted"]);
  expect(["me", "unknown"].map(trust.tierOf)).toEqual(["trusted", "new"]);
});

test("bootstrap peers and the naras that they recommend count only with the right key", () => {
  const { trust, meet } = trustWith([withKey("bootstrap"), withKey("impostor", "another key")]);
  trust.setRecommended([withKey("bob"), withKey("mallory", "another key")]);
  const tiers = ["bootstrap", "impostor", "bob", "mallory"].map((name) => meet(name));
  expect(tiers).toEqual(["bootstrap", "new", "trusted", "new"]);
  trust.setRecommended([]);
  expect(trust.tierOf("bob")).toBe("new");
  expect(trust.trustsEverybody()).toBe(false);
});

test("without bootstrap peers, a nara trusts every nara that it meets within ten minutes of the first", () => {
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
  const { trust, meet } = trustWith([withKey("bootstrap")]);
  for (const [name, minutes] of Object.entries({ young: 20, bootstrap: 0, old: 900 }))
    meet(name, minutes);
  const sorted = ["unknown", "young", "bootstrap", "old"].sort(trust.mostTrustedFirst);
  expect(sorted).toEqual(["bootstrap", "old", "young", "unknown"]);
});
