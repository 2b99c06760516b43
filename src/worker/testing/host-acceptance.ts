/**
 * Contract tests for the host's side of the page protocol (messaging/messages.ts). Every kind of
 * host must pass them.
 */

import { describe, expect, test } from "vitest";
import { buildId } from "../../shared/build-id.ts";
import { sampleNeighbour } from "../../ui/testing/sample-view.ts";
import type { ToPage } from "../messaging/messages.ts";
import { hello, type TestHost, type TestPage } from "./test-host.ts";

const helloOfLaterPage = {
  type: "hello",
  protocol: buildId + 1,
  loadedAtMs: hello.loadedAtMs + 60_000,
};

/** The kinds of worker in which a host can run (docs/explanation/browser.md). */
export type HostKind = "shared" | "leading-tab" | "single-page";

export function hostAcceptance(kind: HostKind, createTestHost: () => TestHost): void {
  const connectPage = async (host: TestHost, greeting: object = hello): Promise<TestPage> => {
    const page = host.open();
    page.send(greeting);
    await host.pass(20);
    return page;
  };

  describe(`${kind}: the page protocol`, () => {
    test("a page that says hello gets a welcome, the state, and then the running nara", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      expect(page.received[0]).toMatchObject({ type: "welcome", protocol: buildId });
      expect(page.received[1]).toMatchObject({ type: "state", state: { status: "starting" } });
      expect(page.received.at(-1)).toMatchObject({ type: "state", state: { status: "running" } });
      expect(new Set(page.received.map(epochOf)).size).toBe(1);
    });

    test("each start of a host has its own epoch", async () => {
      const first = await connectPage(createTestHost());
      const second = await connectPage(createTestHost());
      expect(epochOf(first.received[0])).not.toBe(epochOf(second.received[0]));
    });

    test("changes within a frame are merged into one delta, and deltas are numbered consecutively", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      const snapshot = page.received.at(-1);
      const before = page.received.length;
      const nara = host.naras.first();
      for (let frame = 0; frame < 3; frame++) {
        for (const id of ["a", "b", "c"]) nara.change(arrivalOf(`${id}${frame}`));
        await host.pass(16);
      }
      const deltas = page.received.slice(before);
      expect(deltas.map((delta) => delta.type)).toEqual(["delta", "delta", "delta"]);
      expect(deltas.map(seqOf)).toEqual([1, 2, 3].map((step) => seqOf(snapshot) + step));
      expect(deltas[1]).toMatchObject({ delta: arrivalOf("a1", "b1", "c1") });
    });

    test("there is never more than one delta in a frame", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      const before = page.received.length;
      for (let ms = 0; ms < 320; ms++) {
        host.naras.first().change({ gesturesReadUntilMs: ms });
        await host.pass(1);
      }
      const deltas = page.received.length - before;
      expect(deltas).toBeGreaterThanOrEqual(18);
      expect(deltas).toBeLessThanOrEqual(20);
    });

    test("a page that says hello again gets a new snapshot", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      host.naras.first().change(arrivalOf("a"));
      await host.pass(20);
      page.send(hello);
      await host.pass(20);
      expect(page.received.slice(-2).map((message) => message.type)).toEqual(["welcome", "state"]);
      expect(neighboursOf(page)).toEqual(["a"]);
      expect(host.naras.all).toHaveLength(1);
    });

    test("the trace follows the running nara, only while a page is subscribed", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      const listenersAfter = async (message: object) => {
        page.send(message);
        await host.pass(20);
        return host.naras.all.map(({ traceListeners }) => traceListeners.size);
      };
      const subscribe = { type: "trace", isSubscribed: true };
      const restart = { type: "command", id: 1, name: "rename", input: ["another-name"] };
      expect(await listenersAfter(hello)).toEqual([0]);
      expect(await listenersAfter(subscribe)).toEqual([1]);
      expect(await listenersAfter(subscribe)).toEqual([1]);
      expect(await listenersAfter(restart)).toEqual([0, 1]);
      expect(await listenersAfter({ ...subscribe, isSubscribed: false })).toEqual([0, 0]);
      expect(await listenersAfter(subscribe)).toEqual([0, 1]);
      expect(await listenersAfter({ type: "leaving" })).toEqual([0, 0]);
    });

    if (kind !== "single-page") {
      test("only the subscribed page receives the trace, until it crashes", async () => {
        const host = createTestHost();
        const other = await connectPage(host);
        const crash = await host.locks.tryAcquire("page 2");
        const page = await connectPage(host, { ...hello, pageLock: "page 2" });
        page.send({ type: "trace", isSubscribed: true });
        await host.pass(20);
        const { traceListeners } = host.naras.first();
        const batch = { entries: [], omitted: 7 };
        traceListeners.notify(batch);
        await host.pass(20);
        expect(page.received.at(-1)).toEqual({ type: "trace", batch });
        expect(other.received.map(({ type }) => type)).not.toContain("trace");
        crash?.();
        await host.pass(20);
        expect(traceListeners.size).toBe(0);
      });
    }

    test("invalid messages are ignored, and unknown commands are rejected", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      const before = page.received.length;
      const nonsense = [7, "hello", [], {}, { type: "hello" }, { type: "command", id: "7" }];
      for (const message of nonsense) page.send(message);
      page.send({ ...hello, origin: "file:///etc/passwd" });
      page.send({ ...hello, copy: { naraId: "n", life: {}, memories: "no file" } });
      await host.pass(20);
      expect(page.received).toHaveLength(before);
      page.send({ type: "command", id: 9, name: "explode", input: [] });
      page.send({ type: "command", id: 10, name: "toString", input: [] });
      page.send({ type: "command", id: 11, name: "rename", input: ["x".repeat(5000)] });
      await host.pass(20);
      const rejected = page.received
        .slice(before)
        .map((message) => message.type === "result" && !message.result.ok && message.id);
      expect(rejected.toSorted((a, b) => Number(a) - Number(b))).toEqual([9, 10, 11]);
      expect(host.naras.running()).toHaveLength(1);
    });

    test("a page of another build that was loaded before the host gets only the version", async () => {
      const host = createTestHost();
      const page = await connectPage(host, { ...helloOfLaterPage, loadedAtMs: hello.loadedAtMs });
      expect(page.received).toMatchObject([{ type: "welcome", protocol: buildId }]);
      expect(host.closed()).toBe(0);
    });

    test("a host starts the same soul again for the next page", async () => {
      const host = createTestHost();
      const page = await connectPage(host);
      page.send({ type: "leaving" });
      await connectPage(host);
      const souls = host.naras.all.map((nara) => nara.identity.soulText);
      expect(souls).toEqual([souls[0], souls[0]]);
      expect(host.naras.running()).toHaveLength(1);
    });

    test("a released page lock reveals that the page has crashed", async () => {
      const host = createTestHost();
      const die = await host.locks.tryAcquire("page 1");
      await connectPage(host, { ...hello, pageLock: "page 1" });
      await host.pass(3_600_000);
      expect(host.naras.running()).toHaveLength(1);
      die?.();
      await host.pass(20);
      expect(host.naras.first().calls).toContain("stop");
    });
  });

  if (kind !== "single-page") {
    describe(`${kind}: several pages`, () => {
      test("three pages share one nara and get the same view", async () => {
        const host = createTestHost();
        const pages = [await connectPage(host), await connectPage(host), await connectPage(host)];
        expect(host.naras.all).toHaveLength(1);
        expect(new Set(pages.map((page) => JSON.stringify(page.received.at(-1)))).size).toBe(1);
      });

      test("a page gets nothing before it says hello", async () => {
        const host = createTestHost();
        await connectPage(host);
        const silent = host.open();
        host.naras.first().change(arrivalOf("a"));
        await host.pass(100);
        expect(silent.received).toEqual([]);
      });

      test("a page that joins in the middle of a frame gets every change exactly once", async () => {
        const host = createTestHost();
        const early = await connectPage(host);
        const nara = host.naras.first();
        nara.change(arrivalOf("before"));
        const late = host.open();
        late.send(hello);
        nara.change(arrivalOf("after"));
        await host.pass(40);
        nara.change(arrivalOf("later"));
        await host.pass(40);
        expect(neighboursOf(late)).toEqual(["before", "after", "later"]);
        expect(neighboursOf(early)).toEqual(["before", "after", "later"]);
        expect(seqOf(late.received.at(-1))).toBe(seqOf(early.received.at(-1)));
      });

      test("a result has the id of its command, and goes only to the page that sent it", async () => {
        const host = createTestHost();
        const sender = await connectPage(host);
        const other = await connectPage(host);
        const before = other.received.length;
        sender.send({ type: "command", id: 7, name: "exportSoul", input: [] });
        sender.send({ type: "command", id: 8, name: "rename", input: ["Not A Name"] });
        await host.pass(20);
        expect(sender.received.slice(-2)).toMatchObject([
          { type: "result", id: 7, result: { ok: true } },
          { type: "result", id: 8, result: { ok: false } },
        ]);
        expect(other.received).toHaveLength(before);
      });

      test("the host ends when a page of another build that was loaded later says hello", async () => {
        const host = createTestHost();
        const old = await connectPage(host);
        const newer = await connectPage(host, helloOfLaterPage);
        expect(newer.received).toMatchObject([{ type: "welcome", protocol: 0 }]);
        expect(old.received.at(-1)).toMatchObject({
          type: "welcome",
          protocol: buildId + 1,
        });
        expect(host.naras.running()).toEqual([]);
        expect(host.naras.first().calls).toContain("stop");
        expect(host.closed()).toBe(1);
      });

      test("the nara says chau when the last page closes, not before", async () => {
        const host = createTestHost();
        const first = await connectPage(host);
        const second = await connectPage(host);
        second.send({ type: "leaving" });
        await host.pass(60_000);
        expect(host.naras.running()).toHaveLength(1);
        first.send({ type: "leaving" });
        await host.pass(0);
        expect(host.naras.first().calls).toEqual(["start", "stop"]);
      });

      test("a page that left gets nothing until it says hello again", async () => {
        const host = createTestHost();
        await connectPage(host);
        const leaver = await connectPage(host);
        leaver.send({ type: "leaving" });
        const before = leaver.received.length;
        host.naras.first().change({ gesturesReadUntilMs: 1 });
        await host.pass(20);
        expect(leaver.received).toHaveLength(before);
        leaver.send(hello);
        await host.pass(20);
        expect(leaver.received.at(-1)).toMatchObject({
          type: "state",
          state: { status: "running" },
        });
      });

      test("a page that connects but never says hello does not keep the nara alive", async () => {
        const host = createTestHost();
        host.open();
        const page = await connectPage(host);
        page.send({ type: "leaving" });
        await host.pass(10_000);
        expect(host.naras.running()).toEqual([]);
      });
    });
  }

  if (kind === "shared") {
    describe(`${kind}: what only a SharedWorker does`, () => {
      test("when the host ends for a newer page, a page that did not say hello yet opens another host", async () => {
        const host = createTestHost();
        await connectPage(host);
        const early = host.open();
        await connectPage(host, helloOfLaterPage);
        expect(early.received).toMatchObject([{ type: "welcome", protocol: 0 }]);
      });

      test("a worker that outlives its pages keeps its nara during a reload", async () => {
        const host = createTestHost();
        const page = await connectPage(host, { ...hello, outlivesPages: true });
        page.send({ type: "leaving" });
        await host.pass(2900);
        await connectPage(host, { ...hello, outlivesPages: true });
        await host.pass(60_000);
        expect(host.naras.all.map((nara) => nara.calls)).toEqual([["start"]]);
        expect(host.closed()).toBe(0);
      });

      test("a worker that outlives its pages says chau and ends if no page comes back", async () => {
        const host = createTestHost();
        const page = await connectPage(host, { ...hello, outlivesPages: true });
        page.send({ type: "leaving" });
        await host.pass(3100);
        expect(host.naras.all.map((nara) => nara.calls)).toEqual([["start", "stop"]]);
        expect(host.closed()).toBe(1);
      });
    });
  }
}

function arrivalOf(...names: readonly string[]) {
  return { neighbours: new Map(names.map((name) => [name, { ...sampleNeighbour(0, 0), name }])) };
}

function epochOf(message: ToPage | undefined): string | undefined {
  return message !== undefined && "epoch" in message ? message.epoch : undefined;
}

function seqOf(message: ToPage | undefined): number {
  return message !== undefined && "seq" in message ? message.seq : Number.NaN;
}

/** Returns the names of a page's neighbours, by applying all deltas to its last snapshot. */
function neighboursOf(page: TestPage): readonly string[] {
  let names: string[] = [];
  for (const message of page.received) {
    if (message.type === "state" && message.state.status === "running") {
      names = message.state.view.neighbours.map(({ name }) => name);
    }
    if (message.type === "delta") names.push(...(message.delta.neighbours?.keys() ?? []));
  }
  return names;
}
