import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { createAppNetwork } from "../../tests/support/app-network.ts";
import {
  bool,
  collection,
  command,
  ephemeral,
  err,
  float64,
  list,
  local,
  meshRequest,
  type Service,
  type ServiceContext,
  safeInt,
  service,
  shortText,
  stashRecovered,
  storedEvent,
  struct,
  text,
  type UserData,
  userDataService,
} from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const shout = ephemeral("shout", text, { topic: "nara/custom/shout", perMinute: 10 });

/** Starts a nara, and returns the context of its custom service. */
async function startWithContext(network = createTestNetwork()): Promise<ServiceContext> {
  let context!: ServiceContext;
  const setup = (nara: ServiceContext) => {
    context = nara;
    return {};
  };
  const nara = network.create({ services: [service({ name: "probe", messages: [shout], setup })] });
  await network.run(nara.start());
  return context;
}

/** Starts a nara, and returns the user data that its custom service receives. */
async function startWithUserData(): Promise<UserData> {
  let received!: UserData;
  const probe = service({
    name: "probe",
    needs: { userData: userDataService },
    setup(_nara, { userData }) {
      received = userData;
      return {};
    },
  });
  const network = createTestNetwork();
  await network.run(network.create({ services: [probe] }).start());
  return received;
}

test("a broadcast that is sent directly after start is received", async () => {
  const network = createTestNetwork();
  const heard: string[] = [];
  (await startWithContext(network)).on(shout, ({ payload }) => void heard.push(payload));
  await network.clock.pass({ seconds: 10 });
  (await startWithContext(network)).emit(shout, "first");
  await network.clock.pass({ seconds: 1 });
  expect(heard).toEqual(["first"]);
});

test("a custom collection cannot reach the records of a built-in one", async () => {
  const userData = await startWithUserData();
  await userData.update((changes) => changes.set(collection("friends", v.string()), "a", "mine"));
  expect([...userData.records.keys()]).not.toContain("friends/a");
  expect(userData.get(collection("friends", v.string()), "a")).toBe("mine");
});

test("a write that could not be read back is rejected", async () => {
  const userData = await startWithUserData();
  const [dates, small] = [
    collection("dates", v.date()),
    collection("small", v.pipe(v.number(), v.maxValue(3))),
  ];
  await expect(userData.update((changes) => changes.set(dates, "a", new Date(0)))).rejects.toThrow(
    "Invalid record",
  );
  await expect(userData.update((changes) => changes.set(small, "a", 4))).rejects.toThrow(
    "Invalid record",
  );
  await expect(userData.update(async () => {})).rejects.toThrow("must not be async");
});

test("a custom service and the feed learn that the note is back", async () => {
  const counts: number[] = [];
  const setup = (nara: ServiceContext) => {
    nara.on(stashRecovered, ({ payload }) => void counts.push(payload.count));
    return {};
  };
  const network = createAppNetwork();
  const join = (name: string, host: number, services: Service[] = []) =>
    network.join(name, { meshIp: `100.64.0.${host}`, services });
  const alice = join("alice", 1);
  for (const [index, name] of ["bob", "carol", "dave"].entries()) join(name, index + 2);
  await network.clock.advance(30_000);
  void alice.writeNote("mine");
  await network.clock.advance(5000);
  void alice.stop();
  await network.clock.advance(5000);
  const reopened = join("alice", 1, [service({ name: "reader", setup })]);
  await network.clock.advance(60_000);
  expect(counts).toEqual([1]);
  expect(reopened.view().activities.filter(({ type }) => type === "note-recovered")).toHaveLength(
    1,
  );
});

test("a schema in place of a codec causes one type error, and a TypeError that names the field", () => {
  const declare = () => {
    // @ts-expect-error: a schema is not a codec
    const payload = struct({ name: shortText });
    return storedEvent("a", payload, { replaces: ({ name }) => name });
  };
  expect(declare).toThrow(/the field "name" must be a codec, such as text/);
  expect(() => list(shortText as never)).toThrow("the element of a list must be a codec");
});

describe("an invalid payload", () => {
  const item = struct({ name: text, count: safeInt, price: float64, isGift: bool });
  const order = struct({ items: list(item), notes: list(list(text)) });
  const stored = storedEvent("stored", order);
  const broadcast = ephemeral("broadcast", order, { topic: "nara/custom/order", perMinute: 10 });
  const internal = local("internal", order);
  const response = meshRequest("response", order, { perMinute: 10 });
  const request = meshRequest("request", order, { perMinute: 10, response });

  const soup = { name: "soup", count: 1, price: 2.5, isGift: false };
  const valid = { items: [soup], notes: null };
  const withItem = (changes: object) => ({ ...valid, items: [soup, { ...soup, ...changes }] });

  async function joinShop(network = createTestNetwork()) {
    let context!: ServiceContext;
    const shop = service({
      name: "shop",
      events: [stored],
      messages: [broadcast, internal, request],
      setup(nara) {
        context = nara;
        nara.onRequest(request, () => withItem({ count: 1.5 }));
        const run = (_order: { counts: number[] }) => err({ code: "closed" });
        const schema = v.object({ counts: v.array(v.number()) });
        return { commands: { order: command({ takes: [schema], sends: false, run }) } };
      },
    });
    const nara = await network.join({ services: [shop] });
    return { network, nara, context };
  }

  test("gets its path, what was expected and what was given, however it is sent", async () => {
    const { context } = await joinShop();
    const to = { name: "bob", id: "id" };
    const cases: readonly (readonly [unknown, string])[] = [
      [undefined, "payload must be an object, but is undefined"],
      [null, "payload must be an object, but is null"],
      [[], "payload must be an object, but is an array"],
      [{}, "payload.items must be an array or null, but is undefined"],
      [{ items: "soup" }, 'payload.items must be an array or null, but is "soup"'],
      [{ items: new Set() }, "payload.items must be an array or null, but is an object"],
      [{ items: [null] }, "payload.items[0] must be an object, but is null"],
      [{ items: new Array(1) }, "payload.items[0] must be an object, but is undefined"],
      [{ ...valid, notes: [[], ["a", 7]] }, "payload.notes[1][1] must be a string, but is 7"],
      [withItem({ name: null }), "payload.items[1].name must be a string, but is null"],
      [withItem({ name: () => "" }), "payload.items[1].name must be a string, but is a function"],
      [withItem({ count: 1.5 }), "payload.items[1].count must be a safe integer, but is 1.5"],
      [withItem({ count: "1" }), 'payload.items[1].count must be a safe integer, but is "1"'],
      [withItem({ count: 1n }), "payload.items[1].count must be a safe integer, but is 1n"],
      [withItem({ count: 1e21 }), "payload.items[1].count must be a safe integer, but is 1e+21"],
      [withItem({ price: 0 / 0 }), "payload.items[1].price must be a finite number, but is NaN"],
      [withItem({ isGift: 1 }), "payload.items[1].isGift must be a boolean, but is 1"],
    ];
    for (const [given, problem] of cases) {
      const payload = given as never;
      const failure = (kind: string, code = "invalid-payload") =>
        err({ code, message: `${kind} is invalid: ${problem}` });
      expect(context.emit(stored, payload)).toEqual(failure("stored"));
      expect(context.emit(broadcast, payload)).toEqual(failure("broadcast"));
      expect(context.emit(internal, payload)).toEqual(failure("internal"));
      expect(await context.request(request, payload, { to, timeoutMs: 1000 })).toEqual(
        failure("request", "not-sent"),
      );
    }
  });

  test("includes one that is too large for its recipients to parse", async () => {
    const { context } = await joinShop();
    const longName = withItem({ name: "é".repeat(2049) });
    const longList = { ...valid, notes: new Array(5001).fill(null) };
    expect(context.emit(broadcast, longName)).toMatchObject({
      error: {
        message: expect.stringContaining("[1].name must have at most 4096 bytes, but has 4098"),
      },
    });
    expect(context.emit(broadcast, longList)).toMatchObject({
      error: {
        message: expect.stringContaining("notes must have at most 5000 elements, but has 5001"),
      },
    });
    expect(context.emit(stored, longName)).toMatchObject({ error: { code: "too-large" } });
    expect(context.emit(internal, longName).ok).toBe(true);
  });

  test("is logged if a handler returns it as a response", async () => {
    const { network, nara } = await joinShop();
    const { context } = await joinShop(network);
    const to = context.contact(nara.name) ?? expect.unreachable();
    await network.run(context.request(request, valid, { to, timeoutMs: 1000 }));
    expect(network.log.filter(({ level }) => level === "error")).toMatchObject([
      { text: "response is invalid: payload.items[1].count must be a safe integer, but is 1.5" },
    ]);
  });

  test("of a command gets its path too", async () => {
    const { nara } = await joinShop();
    expect(await nara.order({ counts: [1, "2" as never] })).toMatchObject({
      error: { message: expect.stringMatching(/arguments\[0]\.counts\[1]: .*number.*"2"/) },
    });
  });
});

test("mistakes that only plain JavaScript allows have clear errors", async () => {
  const nara = await startWithContext();
  const response = local("reply", text);
  expect(() => local("", text)).toThrow("non-empty string");
  expect(() => local("a", { name: text } as never)).toThrow("must be a codec");
  expect(() => local("a", text, { version: "2" as never })).toThrow("positive integer");
  expect(() => meshRequest("a", text, { perMinute: 1, response })).toThrow("with meshRequest");
  expect(() => nara.on("stash:recovered" as never, () => {})).toThrow("takes a declaration");
  expect(() => nara.on(shout, 2 as never)).toThrow("must be a function");
  expect(() => nara.onRequest(response as never, () => "")).toThrow("has no response");
  expect(() => nara.drop({} as never, "boring" as never)).toThrow("not a reason");
  expect(nara.emit(response, "")).toEqual({
    ok: false,
    error: { code: "undeclared", message: "no service declares reply" },
  });
});

test.for([
  [service({ name: "a", messages: ["shout" as never], setup: () => ({}) }), "not names"],
  [service({ name: "friends", setup: () => ({}) }), "which is taken"],
  [service({ name: "garden", setup: () => ({ views: { games: () => 1 } }) }), "which is taken"],
  [service({ name: "late", setup: (async () => ({})) as never }), "not be async"],
] as const)("an invalid service is rejected when its nara is created (%#)", ([custom, message]) => {
  expect(() => createTestNetwork().create({ services: [custom] })).toThrow(message);
});

test("every failure has a code, its details and a message", async () => {
  const commands = {
    doze: command({ takes: [], sends: false, run: () => err({ code: "name-taken", forS: 5 }) }),
    sulk: command({ takes: [], sends: false, run: () => err({ code: "blocked", message: "No." }) }),
  };
  const network = createTestNetwork();
  const nara = network.create({
    services: [service({ name: "moods", setup: () => ({ commands }) })],
  });
  await network.run(nara.start());
  expect(await nara.doze()).toEqual(err({ code: "name-taken", forS: 5, message: "name-taken" }));
  expect(await nara.sulk()).toEqual(err({ code: "blocked", message: "No." }));
  expect(await nara.wave("zoe")).toEqual(
    err({ code: "not-met", name: "zoe", message: expect.stringContaining("met zoe") }),
  );
  await network.run(nara.stop());
  expect(await nara.invite()).toEqual(err({ code: "stopped", message: "The nara has stopped." }));
});
