/**
 * The signature of a list covers only the ids of its events. So anybody can remove the signature from a report in
 * the list of another nara, and send this list on. The report then looks like hearsay of that nara.
 */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { withoutSignature } from "./attacked-nara.ts";

const residentNames = ["alice", "carol", "dave"];
const ipOf = (name: string): string => `100.64.0.${residentNames.indexOf(name) + 1}`;

/** The resident alice has received a report of `author` about the newcomer bob. Mallory is not trusted. */
async function createScene(author: "dave" | "mallory") {
  const crypto = createSimulatedCrypto();
  const { clock, mesh, join } = createNetwork({ crypto });
  const keysOf = (name: string) => crypto.keyPair(seedOf(`${name} of the seed`));
  const guides = residentNames.map((name) => ({
    name,
    publicKey: encodeBase64(keysOf(name).publicKey),
  }));
  // With this memory, each round of zines reaches another guide.
  const memory = memoryProfile("medium");
  const resident = (name: string) => join(name, { meshIp: ipOf(name), guides, memory });
  const naras = {
    alice: resident("alice"),
    carol: resident("carol"),
    dave: resident("dave"),
    mallory: join("mallory", { meshIp: "100.64.0.66" }),
  };
  await clock.pass({ minutes: 12 });
  join("bob", { meshIp: "100.64.0.20", guides });
  await clock.pass({ seconds: 5 });
  const report = inventedNara(author, { keyPair: () => keysOf(author) }).observation(
    { subject: "bob", type: "first-seen", importance: 3n, start_time: 1_000_000n },
    clock.nowNs(),
  );
  const text = encodeSyncEvent(report);
  void naras[author].runtime.mesh.client.exchangeZine("alice", [{ event: report, text }]);
  await clock.pass({ seconds: 1 });
  expect(naras.alice.runtime.ledger.has(report.id)).toBe(true);

  /** Undefined if alice sends no zine with the report while it is new. */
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

test("a nara puts no report of a free key into the lists that it signs", async () => {
  const { clock, naras, report, waitForZineOfAlice } = await createScene("mallory");
  for (const mode of ["sample", "page", "recent", ""] as const) {
    const asking = naras.mallory.runtime.mesh.client.fetchEvents("alice", { mode });
    await clock.pass({ seconds: 2 });
    const answer = await asking;
    if (!answer.ok) throw new Error(answer.refusal.why);
    expect(answer.value.ids.length, mode).toBeGreaterThan(0);
    expect(answer.value.ids, mode).not.toContain(report.id);
  }
  expect(await waitForZineOfAlice()).toBeUndefined();
});

/** Mallory sends a zine of alice to `receiver`, without the signature of a report. Returns how often that is refused. */
async function countRefusalsOf(receiver: "alice" | "carol"): Promise<number> {
  const { clock, mesh, naras, report, waitForZineOfAlice } = await createScene("dave");
  const zine = await waitForZineOfAlice();
  if (zine === undefined) throw new Error("alice has sent no zine with the report");
  const { ledger, drops } = naras[receiver].runtime;
  // Otherwise the copy would be refused as a duplicate.
  ledger.forgetOnNewKey("dave", naras.dave.runtime.me.publicKey);
  const unsigned = encodeSyncEvent(withoutSignature(report));
  const body = utf8(fromUtf8(zine.body).replace(encodeSyncEvent(report), unsigned));
  const bounds = { deadlineMs: 15_000, maxBodyBytes: 1_000_000 };
  const sending = mesh.join("100.64.0.67").send(meshUrl(ipOf(receiver)), { ...zine, body }, bounds);
  await clock.pass({ seconds: 1 });
  expect(await sending).toMatchObject({ value: { status: 200 } });
  expect(ledger.trustOf(report.id)?.proof).not.toBe("vouched");
  return drops.of("unsigned");
}

test("a report without its signature does not become hearsay of a guide", async () => {
  expect(await countRefusalsOf("carol")).toBe(1);
});

test("a report without its signature does not become hearsay of the nara that gets its own zine back", async () => {
  expect(await countRefusalsOf("alice")).toBe(1);
});
