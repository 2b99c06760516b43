import { expect, test, vi } from "vitest";
import { buildId } from "../../shared/build-id.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import {
  hostIsEnding,
  type ToHost,
  type ToLink,
  type ToPage,
  type WorkerPort,
} from "../messaging/messages.ts";
import { createMemoryLocks } from "../testing/memory-locks.ts";
import { createHostLink, type HostError } from "./host-link.ts";

const welcome: ToPage = { type: "welcome", protocol: buildId, epoch: "e1" };

test("a page acquires its lock before it says hello, and holds it", async () => {
  const page = setUp();
  page.link.hello();
  expect(page.workers[0]?.sent).toEqual([]);
  await page.clock.settle();
  expect(page.workers[0]?.sent).toEqual([
    {
      type: "hello",
      protocol: buildId,
      loadedAtMs: 1000,
      pageLock: "page 1",
      bringsNara: false,
      outlivesPages: true,
      origin: "https://nara.example",
    },
  ]);
  expect(await page.locks.tryAcquire("page 1")).toBeUndefined();
});

test("without Web Locks the hello has no lock", async () => {
  const page = setUp({ hasLocks: false });
  page.link.hello();
  await page.clock.settle();
  expect(page.workers[0]?.sent).toMatchObject([{ type: "hello", pageLock: undefined }]);
});

test("a page does not say hello again before the welcome", async () => {
  const page = setUp();
  page.link.hello();
  page.link.hello();
  await page.clock.settle();
  page.link.hello();
  expect(page.workers[0]?.sent).toHaveLength(1);
  page.workers[0]?.deliver(welcome);
  page.link.hello();
  expect(page.workers[0]?.sent.map(({ type }) => type)).toEqual(["hello", "hello"]);
  expect(page.workers).toHaveLength(1);
});

test("messages are passed on in both directions", async () => {
  const page = setUp();
  page.link.hello();
  await page.clock.settle();
  const result: ToPage = { type: "result", id: 1, result: { ok: true, value: undefined } };
  page.workers[0]?.deliver(welcome);
  page.workers[0]?.deliver(result);
  expect(page.received).toEqual([welcome, result]);
  page.link.post({ type: "command", id: 1, name: "exportSoul", input: [] });
  expect(page.workers[0]?.sent.at(-1)).toMatchObject({ type: "command", id: 1 });
});

test("a closing page sends leaving and releases its lock, and says hello when it is restored", async () => {
  const page = setUp();
  page.link.hello();
  await page.clock.settle();
  page.workers[0]?.deliver(welcome);
  page.link.leave();
  expect(page.workers[0]?.sent.at(-1)).toEqual({ type: "leaving" });
  const release = await page.locks.tryAcquire("page 1");
  release?.();
  expect(release).toBeDefined();
  // The worker may have ended in the meantime.
  page.link.hello();
  await page.clock.settle();
  expect(page.workers[0]).toMatchObject({ closed: true });
  expect(page.workers[1]?.sent).toMatchObject([{ type: "hello", pageLock: "page 1" }]);
});

test("a page that closes before it has its lock never says hello", async () => {
  const page = setUp();
  page.link.hello();
  page.link.leave();
  await page.clock.pass({ minutes: 5 });
  expect(page.workers[0]?.sent).toEqual([{ type: "leaving" }]);
  expect(await page.locks.tryAcquire("page 1")).toBeDefined();
});

test("a host that cannot load its runtime is reported, and replaced with backoff", async () => {
  const page = setUp();
  page.link.hello();
  for (const [index, delayMs] of [2000, 4000].entries()) {
    page.workers[index]?.deliver(welcome);
    page.workers[index]?.deliver({ type: "aborted" });
    await page.clock.advance(delayMs - 1);
    expect(page.errors.at(-1)).toEqual({ type: "unreachable" });
    expect(page.workers).toHaveLength(index + 1);
    await page.clock.advance(1);
    expect(page.workers).toHaveLength(index + 2);
  }
});

test("the worker is reopened with exponential backoff until it responds", async () => {
  const page = setUp();
  page.link.hello();
  await page.clock.advance(4999);
  expect(page.workers).toHaveLength(1);
  await page.clock.advance(1);
  expect(page.workers).toHaveLength(2);
  expect(page.workers[0]).toMatchObject({ closed: true });
  expect(page.workers[0]?.sent.at(-1)).toEqual({ type: "leaving" });
  expect(page.errors.map((hostError) => hostError?.type)).toEqual(["silent"]);
  await page.clock.advance(9999);
  expect(page.workers).toHaveLength(2);
  await page.clock.advance(1);
  expect(page.workers).toHaveLength(3);
  page.workers[0]?.deliver(welcome);
  expect(page.received).toEqual([]);
  page.workers[2]?.deliver(welcome);
  expect(page.received).toEqual([welcome]);
  expect(page.errors.at(-1)).toBeUndefined();
  await page.clock.pass({ hours: 1 });
  expect(page.workers).toHaveLength(3);
});

test("a worker that cannot be loaded is reported and opened again", async () => {
  const page = setUp();
  page.link.hello();
  page.workers[0]?.fail();
  expect(page.errors).toEqual([{ type: "unreachable" }]);
  await page.clock.advance(2000);
  page.workers[1]?.deliver(welcome);
  expect(page.errors.at(-1)).toBeUndefined();
});

test("when an outdated host ends, the page says hello to the next one", async () => {
  const page = setUp();
  page.link.hello();
  await page.clock.settle();
  page.workers[0]?.deliver({ ...welcome, protocol: hostIsEnding });
  expect(page.received).toEqual([]);
  expect(page.errors.map((hostError) => hostError?.type)).toEqual(["outdated"]);
  await page.clock.advance(500);
  expect(page.workers[1]?.sent).toMatchObject([{ type: "hello" }]);
  page.workers[1]?.deliver(welcome);
  expect(page.received).toEqual([welcome]);
});

test("when the browser restarts the worker, the page says hello to the new one, with its copy of the nara", async () => {
  const page = setUp();
  const life = { startTimeS: 1, restarts: 0, lastRestartS: 1, totalUptimeS: 0 };
  const copy = { naraId: "n1", life, memories: new Blob(["events"]) };
  page.link.hello();
  await page.clock.settle();
  page.workers[0]?.deliver({ type: "started" });
  page.workers[0]?.deliver(welcome);
  page.workers[0]?.deliver({ type: "copy", copy });
  expect(page.workers[0]?.sent).toHaveLength(1);
  page.workers[0]?.deliver({ type: "started" });
  expect(page.workers[0]?.sent.at(-1)).toMatchObject({ type: "hello", copy });
  expect(page.received).toEqual([welcome]);
});

test("a page in the back/forward cache does not say hello to a new worker", async () => {
  const page = setUp();
  page.link.hello();
  await page.clock.settle();
  page.workers[0]?.deliver({ type: "started" });
  page.link.leave();
  page.workers[0]?.deliver({ type: "started" });
  expect(page.workers[0]?.sent.at(-1)).toEqual({ type: "leaving" });
});

test("the page reloads when a host of another build keeps running", async () => {
  const page = setUp();
  page.link.hello();
  await page.clock.settle();
  page.workers[0]?.deliver({ ...welcome, protocol: buildId + 1 });
  expect(page.received).toEqual([]);
  expect(page.reload).toHaveBeenCalledOnce();
});

test("when the worker dies, even a hidden page opens the next one, without an error", async () => {
  const page = setUp();
  page.link.hello();
  for (const index of [0, 1, 2]) {
    const die = await page.welcomeWithLock();
    await page.clock.pass({ hours: 1 });
    expect(page.workers).toHaveLength(index + 1);
    die();
    await page.clock.advance(1000);
    expect(page.workers[index + 1]?.sent).toMatchObject([{ type: "hello" }]);
  }
  expect(page.errors).toEqual([]);
});

test("a worker that holds its lock is not replaced, however long it is busy", async () => {
  const page = setUp({ isVisible: true });
  page.link.hello();
  await page.welcomeWithLock();
  await page.clock.pass({ hours: 1 });
  expect(page.workers).toHaveLength(1);
});

test("a welcome that arrives after its worker's death does not cancel the replacement", async () => {
  const page = setUp();
  page.link.hello();
  const die = await page.welcomeWithLock();
  die();
  await page.clock.settle();
  page.workers[0]?.deliver(welcome);
  await page.clock.advance(1000);
  expect(page.workers).toHaveLength(2);
});

test("a page that has left does not replace a worker that dies", async () => {
  const page = setUp();
  page.link.hello();
  const die = await page.welcomeWithLock();
  page.link.leave();
  die();
  await page.clock.pass({ hours: 1 });
  expect(page.workers).toHaveLength(1);
});

test("a visible page pings a worker without a lock, and replaces it when the pongs stop", async () => {
  const page = setUp({ isVisible: true });
  page.link.hello();
  await page.clock.settle();
  page.workers[0]?.deliver(welcome);
  for (let pings = 1; pings <= 10; pings++) {
    await page.clock.advance(2000);
    expect(page.workers[0]?.sent.filter(({ type }) => type === "ping")).toHaveLength(pings);
    page.workers[0]?.deliver({ type: "pong" });
  }
  expect(page.workers).toHaveLength(1);
  await page.clock.advance(7000);
  expect(page.workers[1]).toMatchObject({ takesLead: true, sent: [{ type: "hello" }] });
});

interface FakeWorker {
  readonly sent: readonly ToHost[];
  readonly takesLead: boolean;
  closed: boolean;
  deliver(message: ToLink): void;
  fail(): void;
}

function setUp({ hasLocks = true, isVisible = false } = {}) {
  const clock = createVirtualClock();
  const workers: FakeWorker[] = [];
  const received: ToPage[] = [];
  const errors: (HostError | undefined)[] = [];
  const locks = createMemoryLocks();
  const openWorker = (takesLead: boolean): WorkerPort => {
    const sent: ToHost[] = [];
    let onMessage: ((message: ToLink) => void) | undefined;
    let onError: (() => void) | undefined;
    const fake: FakeWorker = {
      sent,
      takesLead,
      closed: false,
      deliver: (message) => onMessage?.(message),
      fail: () => onError?.(),
    };
    workers.push(fake);
    return {
      outlivesPages: true,
      post: (message) => sent.push(message),
      onMessage: (listener) => {
        onMessage = listener;
      },
      onError: (listener) => {
        onError = listener;
      },
      close: () => {
        fake.closed = true;
      },
    };
  };
  const reload = vi.fn();
  const link = createHostLink({
    reload,
    loadedAtMs: 1000,
    clock,
    locks: hasLocks ? locks : undefined,
    origin: "https://nara.example",
    pageLock: "page 1",
    bringsNara: false,
    openWorker,
    isVisible: () => isVisible,
  });
  link.onMessage((message) => received.push(message));
  link.onError((hostError) => errors.push(hostError));
  /** Completes the latest worker's handshake, and returns a function that makes it die. */
  const welcomeWithLock = async () => {
    const hostLock = `host ${workers.length}`;
    const release = await locks.tryAcquire(hostLock);
    workers.at(-1)?.deliver({ type: "locked", hostLock });
    workers.at(-1)?.deliver(welcome);
    return release!;
  };
  return { clock, locks, workers, received, errors, link, reload, welcomeWithLock };
}
