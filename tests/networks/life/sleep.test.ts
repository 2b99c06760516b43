/**
 * Tests that a nara in a browser is not penalised for restarts or absence, because closing a page
 * is normal. Such a nara gets no teases, reports or clout loss for them.
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { secondsOf } from "../../../src/nara/base/nanoseconds.ts";
import { noBadges, unknownHost } from "../../../src/nara/identity/host.ts";
import { createIdentity } from "../../../src/nara/identity/identity.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { bindSoul } from "../../../src/nara/identity/soul.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { seedOf } from "../../support/network.ts";

/** The two kinds of host. Other naras can tell them apart only by the badge in the flair. */
const hosts = {
  browser: { ...unknownHost, badges: { ...noBadges, browser: true } },
  server: unknownHost,
};

/** Two names whose personalities notice comebacks, and store all teases and reports. */
const [first = "", second = ""] = Array.from({ length: 99 }, (_, index) => `res-${index}`).filter(
  (name) => {
    const soul = bindSoul(seedOf(`${name} of the seed`), name);
    const { sociability, chill, agreeableness } = createIdentity(soul, name).personality;
    return sociability > 50 && chill < 50 && agreeableness < 70;
  },
);

/** Starts two residents, and returns helpers with which ana visits them. */
async function createVillage(host: keyof typeof hosts) {
  const network = createAppNetwork({ crypto: createSimulatedCrypto(), meshLatencyMs: 20 });
  const { clock } = network;
  const reasons = new Set<string>();
  const startResident = (name: string, meshIp: string): AppNara => {
    const nara = network.join(name, { meshIp });
    nara.runtime.ledger.onAdd(({ event: { kind, payload } }) => {
      if (kind === "social" && payload.target === "ana" && payload.actor !== "ana")
        reasons.add(payload.reason);
    });
    return nara;
  };
  const resident = startResident(first, "100.64.0.1");
  const other = startResident(second, "100.64.0.2");
  await clock.pass({ minutes: 3 });
  const preferences = { ...defaultPreferences, teasesOthers: false };
  const open = () => network.join("ana", { host: hosts[host], preferences, meshIp: "100.64.0.9" });
  const stop = (nara: AppNara) => Promise.all([nara.stop(), clock.pass({ seconds: 10 })]);
  return {
    ...network,
    resident,
    other,
    startResident,
    open,
    stop,
    /** Returns the reasons of all teases and reports about ana, except random teases. */
    remarks: () => [...reasons].filter((reason) => reason !== "random").sort(),
    clout: () => resident.runtime.projections.clout.scoreOf("ana", secondsOf(clock.nowNs())),
    async visit(seconds: number): Promise<void> {
      const ana = open();
      await clock.pass({ seconds });
      await stop(ana);
    },
    /**
     * Stops ana so that her chau reaches nobody, and waits until the residents report her as
     * missing.
     */
    async crash(ana: AppNara): Promise<void> {
      network.broker.cut("ana");
      network.mesh.unplug("100.64.0.9");
      await stop(ana);
      await clock.pass({ minutes: 15 });
      network.mesh.plugIn("100.64.0.9");
    },
  };
}

test.each([
  ["browser", [], 0],
  ["server", ["high-restarts", "offline"], -1],
] as const)("a %s nara that visits a few times a day gets %j", async (host, remarks, sign) => {
  const village = await createVillage(host);
  for (let day = 0; day < 2; day++) {
    for (let visit = 0; visit < 4; visit++) await village.visit(45);
    await village.clock.sleep({ hours: 24 });
    await village.clock.pass({ minutes: 3 });
  }
  expect(village.remarks()).toEqual(remarks);
  expect(Math.sign(village.clout())).toBe(sign);
});

test.each([
  ["browser", "two weeks", [], 14 * 24],
  ["browser", "a night", [], 8],
  ["server", "a night", ["comeback"], 8],
] as const)("a %s nara that returns after %s gets %j", async (host, _, remarks, hours) => {
  const { clock, open, crash, ...village } = await createVillage(host);
  const ana = open();
  await clock.pass({ minutes: 1 });
  await crash(ana);
  await clock.sleep({ hours });
  await clock.pass({ minutes: 10 });
  open();
  await clock.pass({ minutes: 1 });
  expect(village.remarks()).toEqual(remarks);
  expect(village.clout()).toBe(0);
});

test.each([
  ["browser", []],
  ["server", ["comeback"]],
] as const)("a returning %s nara whose flair is not known yet gets %j", async (host, remarks) => {
  const { clock, open, crash, stop, ...village } = await createVillage(host);
  const ana = open();
  await clock.pass({ minutes: 1 });
  await crash(ana);
  await village.resident.setPreferences({ ...defaultPreferences, teasesOthers: false });
  await stop(village.other);
  const restarted = village.startResident(second, "100.64.0.2");
  await clock.pass({ minutes: 10 });
  expect(restarted.view().neighbours).toContainEqual(
    expect.objectContaining({ name: "ana", online: "MISSING", flair: "" }),
  );
  open();
  await clock.pass({ minutes: 1 });
  expect(village.remarks()).toEqual(remarks);
});

test.each([
  ["browser", false],
  ["server", true],
] as const)(
  "the carriers of a %s nara report a timeout if it leaves: %s",
  async (host, isReported) => {
    const { clock, open, mesh, stop, remarks } = await createVillage(host);
    const ana = open();
    await clock.pass({ minutes: 1 });
    void ana.sendPostcard("back soon");
    await clock.pass({ ms: 30 });
    mesh.cut("100.64.0.9");
    await stop(ana);
    await clock.pass({ minutes: 6 });
    expect(remarks()).toContain("journey-pass");
    expect(remarks().includes("journey-timeout")).toBe(isReported);
  },
);
