import { describe, expect, test, vi } from "vitest";
import { createSimulatedCrypto } from "../../../simulation/simulated-crypto.ts";
import { heyTherePayload } from "../../events/presence.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { addEvent } from "../../testing/add-event.ts";
import { createMockRuntime } from "../../testing/mock-runtime.ts";
import { presenceService } from "./presence.ts";

/** Starts a nara with a second service, which tries to send after the presence has stopped. */
async function startNara() {
  let contact!: ServiceContext["contact"];
  const straggler = builtInService({
    name: "straggler",
    setup(nara) {
      contact = nara.contact;
      return {
        stop() {
          nara.heyThereNeeded.notify();
          nara.contact("bob");
        },
      };
    },
  });
  const { runtime, clock, plaza } = createMockRuntime({
    services: [straggler, presenceService],
    crypto: createSimulatedCrypto(),
  });
  runtime.setPlazaEnabled(false);
  await runtime.start();
  return {
    runtime,
    clock,
    contact,
    topics: () => plaza.traffic.map(({ topic }) => topic.replace("nara/plaza/", "")),
    async connect(forMs: number) {
      runtime.setPlazaEnabled(false);
      await clock.pass({ ms: 1 });
      runtime.setPlazaEnabled(true);
      await clock.pass({ ms: forMs });
      expect(runtime.plaza().state).toBe("open");
    },
  };
}

test("a nara that restarts without its address repeats newspapers while zines can restore it", async () => {
  const countNewspapers = async (meshIp: string): Promise<number> => {
    const { runtime, clock, topics, connect } = await startNara();
    const payload = heyTherePayload({ ...runtime.me, meshIp });
    addEvent(runtime.ledger, newSyncEvent("hey-there", clock.nowNs(), payload));
    await connect(300_000);
    return topics().filter((topic) => topic.includes("newspaper")).length;
  };
  expect((await countNewspapers("alice@100.64.0.8")) - (await countNewspapers(""))).toBeGreaterThan(
    15,
  );
});

test("a nara that contacts a neighbour and stops at once says hey_there and chau", async () => {
  const { runtime, clock, topics, connect, contact } = await startNara();
  await connect(1);
  expect(topics()).toEqual([]);
  contact("bob");
  await Promise.all([runtime.stop(), clock.pass({ minutes: 1 })]);
  expect(topics()).toEqual(["hey_there", `nara/newspaper/${runtime.me.name}`, "chau"]);
});

// `greeting` is left synchronously, so no stop can arrive in it.
describe("after a stop, nothing is published but the chau of a nara that has said hey_there", () => {
  test.for([
    { state: "idle", connectionsMs: [], heyTheres: 0 },
    { state: "awaiting-go", connectionsMs: [30_000], heyTheres: 0, hasGoNeighbour: true },
    { state: "holding at first", connectionsMs: [36_000], heyTheres: 0, hasGoNeighbour: true },
    { state: "holding after a reconnect", connectionsMs: [20_000, 1000], heyTheres: 1 },
    { state: "jitter", connectionsMs: [1], heyTheres: 0 },
    { state: "announced", connectionsMs: [20_000], heyTheres: 1 },
  ])("$state", async ({ connectionsMs, heyTheres, hasGoNeighbour }) => {
    const { runtime, clock, topics, connect } = await startNara();
    if (hasGoNeighbour) vi.spyOn(runtime.lives, "runningGoNaras").mockReturnValue(["gopher"]);
    for (const forMs of connectionsMs) await connect(forMs);
    const before = topics();
    expect(before.filter((topic) => topic === "hey_there")).toHaveLength(heyTheres);

    await Promise.all([runtime.stop(), clock.pass({ minutes: 10 })]);
    expect(topics().slice(before.length)).toEqual(heyTheres === 0 ? [] : ["chau"]);
  });
});
