/** Promise 5 on an external broker, where the server can tell visitors from Go naras. */
import { expect, onTestFinished, test } from "vitest";
import { startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { heartbeatPayload } from "../../../src/nara/events/social.ts";
import { encodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { topicPatterns as topics } from "../../../src/relay/plaza/topics.ts";
import { freeRange } from "../../support/free-ports.ts";
import {
  eventually,
  foldersForFile,
  nowNs,
  residentsOf,
  serverForTest,
  signerNamed,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import { fetchPath } from "../support/web-client.ts";

const newFolder = foldersForFile();

test("residents limit the visitors of all servers on a broker, and no Go nara, also after a restart", async () => {
  const broker = await startTestBroker();
  onTestFinished(broker.stop);
  const { first: port } = await freeRange();
  const onBroker = `--residents 1 --plaza ${broker.tcpUrl}`;
  const options = `${onBroker} --api ${port} --data-dir ${newFolder()}`;
  const server = await serverForTest(options, inProcess);
  const other = await serverForTest(onBroker, inProcess);
  const [resident = ""] = residentsOf(server);
  const readClout = async (): Promise<Record<string, number>> =>
    JSON.parse((await fetchPath({ port }, "/social/clout")).text).clout;
  await eventually(readClout);
  const clients = {
    visitor: await joinPlaza(server, "visitor"),
    foreigner: await joinPlaza(other, "foreigner"),
    gopher: await joinPlaza({ port: 0, mqttPort: broker.tcpPort }, "gopher", { at: "tcp" }),
  };

  // Residents trust all three, because they meet them in their first ten minutes.
  for (const [name, client] of Object.entries(clients)) {
    const signer = signerNamed(name);
    client.publish(topics.heyThere, signer.heyThere(nowNs()));
    await eventually(async () =>
      expect((await fetchPath({ port }, "/api.json")).text).toContain(`"${name}"`),
    );
    if (name === "foreigner")
      client.publish(
        topics.social,
        encodeSyncEvent(signer.social(heartbeatPayload(name), nowNs())),
      );
    for (let count = 0n; count < 10n; count++) {
      const favour = { type: "service", reason: "stash-stored", target: resident };
      client.publish(topics.social, encodeSyncEvent(signer.social(favour, nowNs() - count)));
    }
  }
  const expectLimits = async () => {
    const { visitor, foreigner, gopher } = await readClout();
    expect(gopher).toBeGreaterThan(20);
    // The allowance depends on the resident's personality.
    for (const clout of [visitor, foreigner]) expect(["1.5", "3.0"]).toContain(clout?.toFixed(1));
  };
  await eventually(expectLimits);

  await server.stop();
  await serverForTest(options, inProcess);
  await eventually(expectLimits);
  // Whoever has once shown itself to be ours cannot pass for a Go nara by greeting like one.
  const readTeases = async () => (await fetchPath({ port }, "/social/teases")).text;
  const signer = signerNamed("foreigner");
  clients.foreigner.publish(topics.heyThere, signer.heyThere(nowNs()));
  const tease = { type: "tease", reason: "random", target: "visitor" };
  clients.foreigner.publish(topics.social, encodeSyncEvent(signer.social(tease, nowNs())));
  await eventually(async () => expect(await readTeases()).toContain("foreigner"));
  await expectLimits();
});
