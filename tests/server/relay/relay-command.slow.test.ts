/** Tests that one client IP cannot take `nara-tab relay` down (promise 4 of the threat model). */
import { expect, onTestFinished, test } from "vitest";
import { attacker, startWithBystander } from "../support/bystander.ts";
import { chatTopic, joinPlaza } from "../support/plaza-client.ts";
import { httpRequest, until } from "../support/relay.ts";

test("while one client IP floods the plaza and hoards names, others are served and newcomers join", async () => {
  const { relay, expectServiceDuring } = await startWithBystander(onTestFinished, {
    command: "relay",
  });
  const attack = async (): Promise<void> => {
    const mallory = await joinPlaza(relay.server, "mallory", { from: attacker });
    for (let count = 0; count < 300; count++) mallory.publish(chatTopic, "x".repeat(60_000));
    await until(() => relay.server.stderr().includes(attacker));
    for (let count = 0, outcome = ""; !outcome.includes("from your address"); count++) {
      const attempt = await relay.handshake(`hoarded-${count}`, { from: attacker });
      attempt.socket.terminate();
      outcome = attempt.outcome;
    }
  };
  await expectServiceDuring(attack());
  const bob = await relay.join("bob");
  expect((await httpRequest(bob.address)).text).toBe("bob");
});
