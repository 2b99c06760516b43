/**
 * The signature of a zine covers only the ids of its events. So a free key can remove its own signature from a
 * report in the zine of another nara, and send this zine on. The report then looks like hearsay of that nara.
 */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { meshUrl } from "../../src/nara/mesh/wire/address.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { withoutSignature } from "./attacked-nara.ts";

const residentNames = ["alice", "carol", "dave"];
const ipOf = (name: string): string => `100.64.0.${residentNames.indexOf(name) + 1}`;

/** Mallory lies about the newcomer bob. Then she sends a zine of alice, without her own signature, to `receiver`. */
async function isLieTrustedBy(receiver: string): Promise<boolean | undefined> {
  const crypto = createSimulatedCrypto();
  const { clock, mesh, join } = createNetwork({ crypto });
  const keysOf = (name: string) => crypto.keyPair(seedOf(`${name} of the seed`));
  const guides = residentNames.map((name) => ({
    name,
    publicKey: encodeBase64(keysOf(name).publicKey),
  }));
  const residents = residentNames.map((name) => join(name, { meshIp: ipOf(name), guides }));
  const mallory = join("mallory", { meshIp: "100.64.0.66" });
  await clock.pass({ minutes: 12 });
  join("bob", { meshIp: "100.64.0.20", guides });
  await clock.pass({ seconds: 5 });
  const lie = inventedNara("mallory", { keyPair: () => keysOf("mallory") }).observation(
    { subject: "bob", type: "first-seen", importance: 3n, start_time: 1_000_000n },
    clock.nowNs(),
  );
  const signedText = encodeSyncEvent(lie);
  void mallory.runtime.mesh.client.exchangeZine("alice", [{ event: lie, text: signedText }]);
  const findZineOfAlice = () =>
    mesh.traffic.find(
      ({ request }) =>
        request.headers.get("x-nara-name") === "alice" &&
        fromUtf8(request.body).includes(signedText),
    )?.request;
  for (let seconds = 0; seconds < 290 && !findZineOfAlice(); seconds++)
    await clock.pass({ seconds: 1 });
  const zine = findZineOfAlice();
  if (zine === undefined) throw new Error("alice has sent no zine with the lie");

  const body = fromUtf8(zine.body).replace(signedText, encodeSyncEvent(withoutSignature(lie)));
  const bounds = { deadlineMs: 15_000, maxBodyBytes: 1_000_000 };
  const sending = mesh
    .join("100.64.0.67")
    .send(meshUrl(ipOf(receiver)), { ...zine, body: utf8(body) }, bounds);
  await clock.pass({ seconds: 1 });
  expect(await sending).toMatchObject({ value: { status: 200 } });
  return residents.find(({ name }) => name === receiver)?.runtime.ledger.isTrusted(lie.id);
}

test("a report without its signature does not become hearsay of a guide", async () => {
  expect(await isLieTrustedBy("carol")).toBe(false);
});

test("a report without its signature does not become hearsay of the nara that gets its own zine back", async () => {
  expect(await isLieTrustedBy("alice")).toBe(false);
});
