import * as v from "valibot";
import { expect, expectTypeOf, test } from "vitest";
import { createIdleNara } from "../../app/testing/idle-nara.ts";
import { mergeDeltas, withDelta } from "../../app/view/view-parts.ts";
import type { Nara } from "../../library/nara-controls.ts";
import { createSimulatedCrypto } from "../../simulation/simulated-crypto.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { err, ok, type Result } from "../base/result.ts";
import { defaultPreferences } from "../identity/preferences.ts";
import { createMockRuntime, stub } from "../testing/mock-runtime.ts";
import { service } from "./service.ts";
import { type CommandError, type CommandsOf, command } from "./service-api.ts";

const createCounter = () =>
  service({
    name: "counter",
    setup(nara) {
      let count = 0;
      const add = (amount: number) => {
        count += amount;
        nara.viewChanged();
        return ok(count);
      };
      return {
        views: { count: () => count },
        commands: {
          add: command({ takes: [v.number()], sends: false, run: add }),
          addAloud: command({ takes: [v.number()], sends: true, run: add }),
        },
      };
    },
  });
type Counter = ReturnType<typeof createCounter>;

function naraWithCounter() {
  const clock = createVirtualClock();
  const nara = createIdleNara([createCounter()], clock);
  return { clock, nara: nara as typeof nara & CommandsOf<Counter> };
}

test("the commands of a service are methods of its nara, and its views are parts of the view", async () => {
  const { nara } = naraWithCounter();
  expect(await nara.add(2)).toEqual(ok(2));
  expect(nara.view()).toMatchObject({ count: 2, games: { won: 0 } });
});

test("the library knows the types of the views and commands of a given service", () => {
  type Mine = Nara<Counter>;
  expectTypeOf<Mine["add"]>().toEqualTypeOf<
    (amount: number) => Promise<Result<number, CommandError & { readonly message: string }>>
  >();
  expectTypeOf<ReturnType<Mine["view"]>["count"]>().toEqualTypeOf<number>();
  // @ts-expect-error The schema does not match the parameter type.
  command({ takes: [v.string()], sends: false, run: (amount: number) => ok(amount) });
});

test.each([[["2"]], [[]], [{ amount: 2 }], [null]])(
  "a command does not run with the input %j",
  async (input) => {
    const { nara } = naraWithCounter();
    expect(await nara.runtime.commands.get("add")?.run(input)).toMatchObject({ ok: false });
    expect(nara.view()).toMatchObject({ count: 0 });
  },
);

test("in read-only mode, only commands that send are rejected", async () => {
  const { nara } = naraWithCounter();
  await nara.setPreferences({ ...defaultPreferences, readOnly: true });
  expect(await nara.addAloud(1)).toEqual(err({ code: "read-only" }));
  expect(await nara.add(1)).toEqual(ok(1));
});

test("a change of a view is sent at once, and later changes together after half a second", async () => {
  const { nara, clock } = naraWithCounter();
  const before = nara.view();
  const deltas: object[] = [];
  nara.watch((delta) => void deltas.push(delta));
  for (let change = 0; change < 3; change += 1) {
    await nara.add(1);
    await clock.advance(1);
  }
  expect(deltas).toEqual([{ count: 1 }]);
  await clock.advance(500);
  expect(deltas).toEqual([{ count: 1 }, { count: 3 }]);
  expect(withDelta(before, mergeDeltas(deltas))).toMatchObject({ count: 3 });
});

test.each(["play", "stop"])("a service cannot take the name %s for a command", (name) => {
  const taking = command({ takes: [], sends: false, run: () => ok(null) });
  const rude = service({ name: "rude", setup: () => ({ commands: { [name]: taking } }) });
  expect(() => createIdleNara([rude])).toThrow(name);
});

test("a service cannot take the name of another part of the view", () => {
  const rude = service({ name: "rude", setup: () => ({ views: { me: () => null } }) });
  expect(() => createIdleNara([rude]).view()).toThrow("“me”");
});

const sourceService = service({ name: "source", setup: () => ({ read: (): string => "real" }) });
const dependant = service({
  name: "dependant",
  needs: { source: sourceService },
  setup: (_, { source }) => ({ text: source.read() }),
});

test("a service gets the services that it needs, even if they are listed later or not at all", () => {
  for (const services of [[dependant, sourceService], [dependant]]) {
    expect(createIdleNara(services).runtime.apiOf(dependant).text).toBe("real");
  }
});

test("a test can replace a needed service", () => {
  const { runtime } = createMockRuntime({
    services: [dependant],
    stubs: [stub(sourceService, { read: () => "stub" })],
    crypto: createSimulatedCrypto(),
  });
  expect(runtime.apiOf(dependant).text).toBe("stub");
});

test("the context of a service has no internals, also at run time", () => {
  const curious = service({ name: "curious", setup: (nara) => ({ nara }) });
  const { nara } = createIdleNara([curious]).runtime.apiOf(curious);
  expect(Object.keys(nara).sort().join(" ")).toBe(
    "after clock contact drop emit events every follow isQuiet log me neighbours on onRequest open personality random request seal supportOf viewChanged",
  );
  expect(Object.keys(nara.clock)).toEqual(["nowNs", "monotonicMs"]);
});
