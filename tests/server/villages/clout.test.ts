/** Promise 5 on an external broker, where the server can tell its visitors from Go naras. */
import { expect, onTestFinished, test } from "vitest";
import { startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { encodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { topicPatterns as topics } from "../../../src/relay/plaza/topics.ts";
import { eventually, nowNs, residentsOf, serverForTest, signerNamed } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import { freeRange } from "../support/server.ts";
import { fetchPath } from "../support/web-client.ts";

test("residents limit the clout of a visitor, and not that of a nara on the external broker", async () => {
  const broker = await startTestBroker();
  onTestFinished(broker.stop);
  const { first: port } = await freeRange();
  const server = await serverForTest(
    `--residents 1 --plaza ${broker.tcpUrl} --api ${port}`,
    inProcess,
  );
  const [resident = ""] = residentsOf(server);
  const readClout = async (): Promise<Record<string, number>> =>
    JSON.parse((await fetchPath({ port }, "/social/clout")).text).clout;
  await eventually(readClout);
  const clients = {
    visitor: await joinPlaza(server, "visitor"),
    gopher: await joinPlaza({ port: 0, mqttPort: broker.tcpPort }, "gopher", { at: "tcp" }),
  };

  // Residents trust both, because they meet them in their first ten minutes.
  for (const [name, client] of Object.entries(clients)) {
    const signer = signerNamed(name);
    client.publish(topics.heyThere, signer.heyThere(nowNs()));
    await eventually(async () =>
      expect((await fetchPath({ port }, "/api.json")).text).toContain(`"${name}"`),
    );
    for (let count = 0n; count < 10n; count++) {
      const favour = { type: "service", reason: "stash-stored", target: resident };
      client.publish(topics.social, encodeSyncEvent(signer.social(favour, nowNs() - count)));
    }
  }
  await eventually(async () => {
    const { visitor, gopher } = await readClout();
    expect(gopher).toBeGreaterThan(20);
    // The allowance depends on the resident's personality.
    expect(["1.5", "3.0"]).toContain(visitor?.toFixed(1));
  });
});
