/**
 * The rule: whichever connection stalls, at whichever step, mail and history flow again within 30
 * seconds. The stalled connection never recovers or closes, whereas new ones work at once.
 */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { createNara, type Nara } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";

interface Stall {
  readonly path: string;
  /** How many chunks pass first, in both directions together. A later stall hits an idle nara. */
  readonly step: number;
}

/** Every step of each handshake, some during the first requests, and the idle connection. */
const stalls: readonly Stall[] = Object.entries({
  "/healthz": [0],
  "/tunnel": [0, 1, 2, 3, 4, 5, ...fc.sample(fc.integer({ min: 6, max: 40 }), 4), Infinity],
  "/mqtt": [0, 1, 2, 3, 4, 5, Infinity],
}).flatMap(([path, steps]) => steps.map((step) => ({ path, step })));

/** Starts a proxy that stalls the first connection to one path. */
async function startStallingProxy(serverUrl: string, { path, step }: Stall, onStall: () => void) {
  const sockets: Socket[] = [];
  let connections = 0;
  let isStalled = false;
  const stall = (): void => {
    if (!isStalled) onStall();
    isStalled = true;
  };
  const proxy = createServer(async (client) => {
    const server = connect(Number(new URL(serverUrl).port), "127.0.0.1");
    for (const socket of [client, server]) sockets.push(socket.on("error", () => {}));
    let isVictim: boolean | undefined;
    let chunks = 0;
    for (const [from, to] of [[client, server] as const, [server, client] as const]) {
      from.on("data", (bytes: Buffer) => {
        isVictim ??=
          bytes.toString("latin1").split(" ")[1]!.startsWith(path) && ++connections === 1;
        if (isVictim && chunks++ === step) stall();
        if (!(isVictim && isStalled)) to.write(bytes);
      });
      from.on("close", () => (isVictim && isStalled) || to.end());
    }
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    proxy.close();
  });
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return { url, stall, connections: () => connections };
}

/** Counts the timers that fire, so that the time in which this process is starved does not count. */
function startTicker(): () => number {
  let ticks = 0;
  const timer = setInterval(() => ticks++, 100);
  onTestFinished(() => clearInterval(timer));
  return () => ticks / 10;
}

const nextLetter = (nara: Nara, wanted: string) =>
  new Promise((resolve) => nara.on("letter", ({ text }) => text === wanted && resolve(text)));

test("mail and history flow within 30 seconds of any stall", async () => {
  const server = await serverForTest("--residents 1 --passive-residents", inProcess);
  const writer = await createNara({ server: server.url });
  onTestFinished(writer.stop);
  await writer.start();
  const invitation = (await unwrap(writer.invite())).url;
  const devices = stalls.map(() => createMemoryDevice());
  for (const device of devices) {
    const reader = await createNara({ server: server.url, device });
    await reader.start();
    const befriended = new Promise((resolve) => writer.once("friend", resolve));
    await unwrap(reader.acceptInvitation(invitation));
    await befriended;
    await reader.stop();
    await unwrap(writer.writeLetter(reader.key, "before"));
  }

  const nowS = startTicker();
  const recover = async (stall: Stall, index: number) => {
    let stalledAtS = Number.NaN;
    const proxy = await startStallingProxy(server.url, stall, () => (stalledAtS = nowS()));
    const reader = await createNara({ server: proxy.url, device: devices[index]! });
    onTestFinished(reader.stop);
    const [before, after] = [nextLetter(reader, "before"), nextLetter(reader, "after")];
    await reader.start({ timeoutMs: 120_000 });
    await Promise.all([before, unwrap(reader.waitForHistory({ timeoutMs: 120_000 }))]);
    proxy.stall();
    await Promise.all([unwrap(writer.writeLetter(reader.key, "after")), after]);
    await expect
      .poll(() => proxy.connections() > 1 && reader.view().plaza.state, { timeout: 120_000 })
      .toBe("open");
    return { ...stall, seconds: nowS() - stalledAtS };
  };
  const recoveries = await Promise.all(stalls.map(recover));
  expect(recoveries.filter(({ seconds }) => !(seconds <= 30))).toEqual([]);
});
