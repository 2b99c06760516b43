/**
 * Tests that a forgery does not outlive its impostor (promise 1). The server knows the name anna, but
 * the page has never met her, so it believes the first key that it sees.
 */
import { expect, test } from "vitest";
import { visitsService } from "../../src/app/device/visits.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createMemoryValues } from "../../src/worker/testing/memory-values.ts";
import { createAppNetwork } from "../support/app-network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

const crypto = createSimulatedCrypto();
const anna = { name: "anna", meshIp: "", ...createScriptedNara("anna", crypto) };
const impostor = createScriptedNara("anna", crypto, "impostor");

/** @param name the page's. The personality of dora stores random teases, and that of bob does not */
async function createScene(name: string) {
  const { clock, broker, join } = createAppNetwork({ crypto, meshLatencyMs: 10 });
  const visits = visitsService(createMemoryValues());
  let respond = (): void => {};
  const response = new Promise<void>((resolve) => {
    respond = resolve;
  });
  const findOwners = (names: readonly string[]) =>
    response.then(() => (names.includes("anna") ? [anna] : []));
  const open = () => {
    const page = join(name, {
      meshIp: "100.64.0.1",
      services: [visits],
      wrapMesh: (mesh) => ({ ...mesh, findOwners }),
    });
    page.runtime.apiOf(visits).record(page);
    return page;
  };
  const page = open();
  await clock.pass({ seconds: 20 });
  broker.inject("nara/newspaper/anna", impostor.newspaper());
  await clock.pass({ seconds: 1 });
  const forgeries = [
    impostor.social({ type: "observation", target: name, reason: "wave" }, clock.nowNs()),
    impostor.social({ type: "tease", target: name, reason: "random" }, clock.nowNs()),
  ];
  for (const event of forgeries) broker.inject("nara/plaza/social", utf8(encodeSyncEvent(event)));
  await clock.pass({ seconds: 2 });

  /** Counts the forgeries that a page holds, and those that it shows on Home. */
  const findForgeries = ({ runtime: { ledger, ignoredEvents }, view } = page) => ({
    held: forgeries.filter(({ id }) => ledger.has(id) || ignoredEvents.get(id)).length,
    shown: view().activities.filter(({ id }) => forgeries.some((event) => event.id === id)).length,
  });
  expect(findForgeries()).toEqual({ held: 2, shown: 2 });
  return { clock, broker, page, open, respond, findForgeries };
}

test.each(["dora", "bob"])(
  "when the server corrects a key, %s neither holds nor shows what the impostor has signed",
  async (name) => {
    const { clock, page, respond, findForgeries } = await createScene(name);
    respond();
    await clock.pass({ seconds: 5 });
    expect(page.runtime.keyring.keyOf("anna")).toBe(anna.publicKey);
    expect(findForgeries()).toEqual({ held: 0, shown: 0 });
  },
);

test.each(["comes", "stays away"])(
  "the same holds if the impostor's key was evicted, and the owner %s",
  async (owner) => {
    const { clock, broker, page, respond, findForgeries } = await createScene("dora");
    page.runtime.directory.forget("anna");
    if (owner === "comes") broker.inject("nara/plaza/hey_there", anna.heyThere(clock.nowNs()));
    respond();
    await clock.pass({ seconds: 5 });
    expect(findForgeries()).toEqual({ held: 0, shown: 0 });
  },
);

test("a forgery is not saved for the next visit while the server's check is pending", async () => {
  const { clock, page, open, findForgeries } = await createScene("dora");
  await Promise.all([page.stop(), clock.pass({ seconds: 10 })]);
  const reopened = open();
  await clock.pass({ seconds: 10 });
  expect(findForgeries(reopened).shown).toBe(0);
});
