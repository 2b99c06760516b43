/** Tests that the Go implementation would accept every message that our naras publish. */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { validateSentMessage } from "../../support/message-validation.ts";
import { onlineStates } from "../../support/network.ts";

const crypto = createSimulatedCrypto();

/** Unusual but valid names. */
const names = ["__proto__", "日本語", "a.b_c-9", "x".repeat(63), "constructor"];

test("in two hours, five naras with unusual names publish only messages that the Go implementation accepts", async () => {
  const { clock, broker, join, errors } = createAppNetwork({ crypto });
  const naras = names.map((name, index) => join(name, { seed: `soul number ${index}` }));
  await clock.pass({ minutes: 50 });
  broker.cut(names[1] ?? "");
  await clock.pass({ minutes: 5 });
  broker.down();
  await clock.pass({ minutes: 20 });
  broker.up();
  await clock.pass({ minutes: 44 });
  await clock.sleep({ minutes: 7 });
  void naras[4]?.stop();
  await clock.pass({ minutes: 1 });

  expect(errors).toEqual([]);
  const faults = broker.traffic.flatMap((message) =>
    validateSentMessage(message).map((fault) => `${message.from} on ${message.topic}: ${fault}`),
  );
  expect(faults).toEqual([]);
  const topics = new Set(
    broker.traffic.map(({ topic }) =>
      topic.replace(/newspaper\/.*/, "newspaper").replace(/(ledger|peer)\/[^/]+/, "$1/…"),
    ),
  );
  expect([...topics].sort()).toEqual([
    "nara/ledger/…/request",
    "nara/ledger/…/response",
    "nara/newspaper",
    "nara/peer/…",
    "nara/plaza/chau",
    "nara/plaza/heartbeat",
    "nara/plaza/hey_there",
    "nara/plaza/howdy",
    "nara/plaza/social",
  ]);
  expect(new Set(broker.traffic.map(({ from }) => from))).toEqual(new Set(names));
  expect(broker.traffic.every(({ qos }) => qos === 0)).toBe(true);
  for (const nara of naras.slice(0, 4)) {
    const others = names.filter((name) => name !== nara.name);
    expect(onlineStates(nara)).toEqual(
      Object.fromEntries(others.map((name) => [name, name === names[4] ? "OFFLINE" : "ONLINE"])),
    );
    expect(nara.view().drops).toEqual([]);
  }
});
