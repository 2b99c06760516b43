/** The contract tests that every `Bus` adapter must pass. */
import { describe, expect, test } from "vitest";
import { err, ok } from "../../nara/base/result.ts";
import { type Bus, maxBusMessageBytes } from "./bus.ts";

/** A timeout that no test reaches. */
export const neverMs = 3_600_000;
const [one, two] = [Uint8Array.of(1), Uint8Array.of(2)];

/**
 * Defines the tests for one adapter.
 * @param start returns the buses of two servers (possibly the same object), and closes them after
 *   the test
 */
export function busAcceptance(name: string, start: () => Promise<readonly [Bus, Bus]>): void {
  describe(`the bus in ${name}`, () => {
    test("messages reach each subscriber once, in order, and asynchronously", async () => {
      const [here, there] = await start();
      const received = [here, there, there].map((bus) => {
        const messages: Uint8Array[] = [];
        const { ready } = bus.subscribe("news", (message) => void messages.push(message));
        return { messages, ready };
      });
      await Promise.all(received.map(({ ready }) => ready));
      await there.subscribe("echo", async (message) => message).ready;
      const sent = [one, new Uint8Array(), two];
      for (const message of sent) here.publish("news", message);
      expect(received.flatMap(({ messages }) => messages)).toEqual([]);
      await here.request("echo", one, neverMs);
      expect(received.map(({ messages }) => messages)).toEqual([sent, sent, sent]);
      expect(here.outage()).toBeUndefined();
    });

    test("subjects can be any string, and are compared exactly", async () => {
      const [here, there] = await start();
      const subjects = ["", "*", ">", "a", "A", "a.*", "a b\r\n", "猫".repeat(5000)];
      for (const [index, subject] of subjects.entries())
        await there.subscribe(subject, async () => Uint8Array.of(index)).ready;
      for (const [index, subject] of subjects.entries())
        expect(await here.request(subject, one, neverMs)).toEqual(ok(Uint8Array.of(index)));
      expect(await here.request("a.b", one, neverMs)).toEqual(err("no-responders"));
    });

    test("a request gets the first response from any server, while other handlers decline or hang", async () => {
      const [here, there] = await start();
      for (const bus of [here, there]) {
        bus.subscribe("bob", () => undefined);
        bus.subscribe("bob", () => new Promise(() => {}));
      }
      await there.subscribe("bob", async () => two).ready;
      for (const bus of [here, there])
        expect(await bus.request("bob", one, neverMs)).toEqual(ok(two));
    });

    test("a request fails if it is declined or times out", async () => {
      const [here, there] = await start();
      there.subscribe("declines", async () => undefined);
      await there.subscribe("hangs", () => new Promise(() => {})).ready;
      for (const bus of [here, there])
        for (const subject of ["declines", "hangs"])
          expect(await bus.request(subject, one, 20)).toEqual(err("timeout"));
    });

    test("a message of the maximum size arrives intact, as a request and as a response", async () => {
      const [here, there] = await start();
      const large = Buffer.alloc(maxBusMessageBytes, "a pattern of 23 letters");
      await there.subscribe("echo", async (message) => message).ready;
      const response = await here.request("echo", large, neverMs);
      expect(response.ok && large.equals(response.value)).toBe(true);
    });

    test("a pending response arrives after cancel, and later requests find no subscriber", async () => {
      const [here, there] = await start();
      const subscription = there.subscribe("bob", async () => {
        subscription.cancel();
        await there.subscribe("other", () => undefined).ready;
        return two;
      });
      await subscription.ready;
      expect(await here.request("bob", one, neverMs)).toEqual(ok(two));
      expect(await here.request("bob", one, neverMs)).toEqual(err("no-responders"));
    });

    test("closing fails pending and later requests", async () => {
      const [here, there] = await start();
      await there.subscribe("hangs", () => new Promise(() => {})).ready;
      const pending = here.request("hangs", one, neverMs);
      await here.close();
      expect(await pending).toEqual(err("lost"));
      expect(await here.request("hangs", one, neverMs)).toEqual(err("lost"));
    });
  });
}
