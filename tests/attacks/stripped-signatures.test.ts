/**
 * Tests signature stripping. The signature of an event list covers only the event ids, so an
 * attacker can strip the signature from a report in another nara's list and forward the list. The
 * report then looks like hearsay (an unsigned event that the list's signer vouches for).
 */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { withoutSignature } from "./attacked-nara.ts";

const residentNames = ["alice", "carol", "dave"];
const ipOf = (name: string): string => `100.64.0.${residentNames.indexOf(name) + 1}`;

/**
 * Creates a scene in which the resident alice has received a report by `author` about the newcomer
 * bob. Mallory is untrusted.
 */
async function createScene(author: "dave" | "mallory") {
  const crypto = createSimulatedCrypto();
  const { clock, mesh, join } = createNetwork({ crypto });
  const keysOf = (name: string) => crypto.keyPair(seedOf(`${name} of the seed`));
  const bootstrapPeers = residentNames.map((name) => ({
    name,
    publicKey: encodeBase64(keysOf(name).publicKey),
  }));
  // With this memory profile, each gossip round reaches another bootstrap peer.
  const memory = memoryProfile("medium");
  const resident = (name: string) => join(name, { meshIp: ipOf(name), bootstrapPeers, memory });
  const naras = {
    alice: resident("alice"),
    carol: resident("carol"),
    dave: resident("dave"),
    mallory: join("mallory", { meshIp: "100.64.0.66" }),
  };
  await clock.pass({ minutes: 12 });
  join("bob", { meshIp: "100.64.0.20", bootstrapPeers });
  await clock.pass({ seconds: 5 });
  const report = createScriptedNara(author, { keyPair: () => keysOf(author) }).observation(
    { subject: "bob", type: "first-seen", importance: 3n, start_time: 1_000_000n },
    clock.nowNs(),
  );
  const text = encodeSyncEvent(report);
  void naras[author].runtime.mesh.client.exchangeZine("alice", [{ event: report, text }]);
  await clock.pass({ seconds: 1 });
  expect(naras.alice.runtime.ledger.has(report.id)).toBe(true);

  /**
   * Waits for a zine from alice that contains the report. Returns undefined if she sends none while
   * the report is recent.
   */
  const waitForZineOfAlice = async () => {
    const find = () =>
      mesh.traffic.find(
        ({ request }) =>
          request.headers.get("x-nara-name") === "alice" && fromUtf8(request.body).includes(text),
      )?.request;
    for (let seconds = 0; seconds < 290 && !find(); seconds++) await clock.pass({ seconds: 1 });
    return find();
  };
  return { clock, mesh, naras, report, waitForZineOfAlice };
}

test("a nara puts no report from an untrusted key into the lists that it signs", async () => {
  const { clock, naras, report, waitForZineOfAlice } = await createScene("mallory");
  for (const mode of ["sample", "page", "recent", undefined] as const) {
    const pending = naras.mallory.runtime.mesh.client.fetchEvents("alice", { mode });
    await clock.pass({ seconds: 2 });
    const response = await pending;
    if (!response.ok) throw new Error(response.error.message);
    expect(response.value.ids.length, mode).toBeGreaterThan(0);
    expect(response.value.ids, mode).not.toContain(report.id);
  }
  expect(await waitForZineOfAlice()).toBeUndefined();
});

/**
 * Lets mallory forward alice's zine to `receiver` with the report's signature stripped. Returns the
 * number of events that the receiver dropped as unsigned.
 */
async function countUnsignedDrops(receiver: "alice" | "carol"): Promise<number> {
  const { clock, mesh, naras, report, waitForZineOfAlice } = await createScene("dave");
  const zine = await waitForZineOfAlice();
  if (zine === undefined) throw new Error("alice has sent no zine with the report");
  const { ledger, drops } = naras[receiver].runtime;
  // Purge the original report, or the stripped copy would be dropped as a duplicate.
  ledger.purgeOnNewKey("dave", "another key");
  const unsigned = encodeSyncEvent(withoutSignature(report));
  const body = utf8(fromUtf8(zine.body).replace(encodeSyncEvent(report), unsigned));
  const limits = { deadlineMs: 15_000, maxBodyBytes: 1_000_000 };
  const sending = mesh.join("100.64.0.67").send(meshUrl(ipOf(receiver)), { ...zine, body }, limits);
  await clock.pass({ seconds: 1 });
  expect(await sending).toMatchObject({ value: { status: 200 } });
  expect(ledger.trustOf(report.id)?.proof).not.toBe("vouched");
  return drops.of("unsigned");
}

test("a stripped report does not become hearsay that a bootstrap peer vouches for", async () => {
  expect(await countUnsignedDrops("carol")).toBe(1);
});

test("a stripped report does not become hearsay when a zine is reflected to its author", async () => {
  expect(await countUnsignedDrops("alice")).toBe(1);
});
