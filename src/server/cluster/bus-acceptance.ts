/** What every `Bus` must do. */
import { describe, expect, test } from "vitest";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { type Bus, maxBusMessageBytes } from "./bus.ts";

/** Longer than any test runs. */
export const neverMs = 3_600_000;
const [one, two] = [Uint8Array.of(1), Uint8Array.of(2)];

/** @param start gives the buses of two servers, which may be the same, and closes them after the test */
export function busAcceptance(name: string, start: () => Promise<readonly [Bus, Bus]>): void {
  describe(`the bus in ${name}`, () => {
    test("messages reach each subscriber once, in order, and after the call", async () => {
      const [here, there] = await start();
      const heard = [here, there, there].map((bus) => {
        const messages: Uint8Array[] = [];
        const { ready } = bus.subscribe("news", (message) => void messages.push(message));
        return { messages, ready };
      });
      await Promise.all(heard.map(({ ready }) => ready));
      await there.subscribe("echo", async (message) => message).ready;
      const sent = [one, new Uint8Array(), two];
      for (const message of sent) here.publish("news", message);
      expect(heard.flatMap(({ messages }) => messages)).toEqual([]);
      await here.request("echo", one, neverMs);
      expect(heard.map(({ messages }) => messages)).toEqual([sent, sent, sent]);
      expect(here.trouble()).toBe("");
    });

    test("subjects are any text, and are compared exactly", async () => {
      const [here, there] = await start();
      const subjects = ["", "*", ">", "a", "A", "a.*", "a b\r\n", "猫".repeat(5000)];
      for (const [index, subject] of subjects.entries())
        await there.subscribe(subject, async () => Uint8Array.of(index)).ready;
      for (const [index, subject] of subjects.entries())
        expect(await here.request(subject, one, neverMs)).toEqual(accept(Uint8Array.of(index)));
      expect(await here.request("a.b", one, neverMs)).toEqual(refuse("nobody"));
    });

    test("one answer is enough, at any server, while others decline or hang", async () => {
      const [here, there] = await start();
      for (const bus of [here, there]) {
        bus.subscribe("bob", () => undefined);
        bus.subscribe("bob", () => new Promise(() => {}));
      }
      await there.subscribe("bob", async () => two).ready;
      for (const bus of [here, there])
        expect(await bus.request("bob", one, neverMs)).toEqual(accept(two));
    });

    test("a request that is declined or takes too long has no answer", async () => {
      const [here, there] = await start();
      there.subscribe("declines", async () => undefined);
      await there.subscribe("hangs", () => new Promise(() => {})).ready;
      for (const bus of [here, there])
        for (const subject of ["declines", "hangs"])
          expect(await bus.request(subject, one, 20)).toEqual(refuse("no answer"));
    });

    test("the largest message arrives whole, as a request and as an answer", async () => {
      const [here, there] = await start();
      const large = Buffer.alloc(maxBusMessageBytes, "a pattern of 23 letters");
      await there.subscribe("echo", async (message) => message).ready;
      const answer = await here.request("echo", large, neverMs);
      expect(answer.ok && large.equals(answer.value)).toBe(true);
    });

    test("an answer that is under way arrives after cancel, and then there is nobody", async () => {
      const [here, there] = await start();
      const subscription = there.subscribe("bob", async () => {
        subscription.cancel();
        await there.subscribe("other", () => undefined).ready;
        return two;
      });
      await subscription.ready;
      expect(await here.request("bob", one, neverMs)).toEqual(accept(two));
      expect(await here.request("bob", one, neverMs)).toEqual(refuse("nobody"));
    });

    test("closing ends open and later requests", async () => {
      const [here, there] = await start();
      await there.subscribe("hangs", () => new Promise(() => {})).ready;
      const open = here.request("hangs", one, neverMs);
      await here.close();
      expect(await open).toEqual(refuse("lost"));
      expect(await here.request("hangs", one, neverMs)).toEqual(refuse("lost"));
    });
  });
}
