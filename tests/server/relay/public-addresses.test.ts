/** Promise 7: the relay gives out few addresses, enforces them, and signs off when it stops. */

import { expect, onTestFinished, test } from "vitest";
import { createNara } from "../../../src/library/node.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { isPrivateAddress } from "../../../src/nara/mesh/wire/protocol.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import { chauOf, heyThereOf, requestFrame, startRelay, until } from "../support/relay.ts";
import { publicMesh } from "../support/server.ts";

async function start() {
  const relay = await startRelay(await publicMesh(), inProcess);
  onTestFinished(relay.stop);
  return {
    relay,
    gopher: await joinPlaza(relay.server, "gopher", { at: "tcp", filter: "nara/#" }),
  };
}

test("the fifth visitor can announce neither an address of its own nor that of another", async () => {
  const { relay, gopher } = await start();
  const alice = await relay.join("alice");
  for (const name of ["bob", "carol", "dora"]) await relay.join(name);
  const emil = await relay.join("emil");
  expect(emil.client.address()).toSatisfy(isPrivateAddress);
  const [none, given] = [heyThereOf("emil", ""), heyThereOf("alice", alice.address)];
  const page = await joinPlaza(relay.server, "page");
  for (const { address } of [emil, alice]) page.publish(heyThereTopic, heyThereOf("emil", address));
  for (const text of [none, given]) page.publish(heyThereTopic, text);
  await gopher.waitForMessage(given);
  expect(gopher.texts()).toEqual([none, given]);
});

test("among Go naras, a shutdown publishes the last will of a nara that does not respond", async () => {
  const { relay, gopher } = await start();
  await relay.announce({ lisa: "192.0.2.6" });
  const [alice, chau] = [await relay.openRawTunnel("alice"), chauOf("alice")];
  alice.sendFrames(
    requestFrame(1, { method: "POST", authority: "", target: "/chau", fields: [] }, utf8(chau)),
  );
  await until(() => alice.frames.some(({ type }) => type === "response"));
  await relay.server.stop();
  expect(await alice.closed).toContain("the server has stopped");
  await gopher.waitForMessage(chau);
});

test("a shutdown publishes a last will that is due before its author can start again", async () => {
  const { relay, gopher } = await start();
  await relay.announce({ lisa: "192.0.2.6" });
  const nara = await createNara({ server: relay.server.url });
  onTestFinished(() => nara.stop());
  await nara.start();
  const find = (kind: string) =>
    gopher.texts().find((text) => text.includes(`"${kind}"`) && text.includes(nara.name));
  await until(() => find("hey-there"), 10_000);
  await relay.server.stop();
  await until(() => find("chau"));
  expect(JSON.parse(find("chau") ?? "").ts / 1e6).toBeLessThan(Date.now() + 2000);
});
