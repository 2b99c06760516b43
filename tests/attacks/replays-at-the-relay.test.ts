/** Promise 1 at a relay that has just restarted: what a replay adds never outranks a signature. */
import { expect, onTestFinished, test } from "vitest";
import { nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import type { Plaza } from "../../src/nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { createRelayContext } from "../../src/relay/base/context.ts";
import { watchAnnouncements } from "../../src/relay/mesh/directory.ts";
import { createIdentityGuard, type PlazaChannel } from "../../src/relay/plaza/identity-guard.ts";
import { readStatement } from "../../src/relay/plaza/statements.ts";
import { topicPatterns as topics } from "../../src/relay/plaza/topics.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

type Message = readonly [topic: string, payload: Uint8Array];

const connect = (origin: PlazaChannel["origin"] = "web-socket") => ({ origin, isOpen: true });
const withField = (payload: Uint8Array, object: string, fields: object): Uint8Array => {
  const message = JSON.parse(fromUtf8(payload));
  return utf8(JSON.stringify({ ...message, [object]: { ...message[object], ...fields } }));
};

function start() {
  const [clock, crypto] = [createVirtualClock(), createSimulatedCrypto()];
  const naraOf = (name: string) => createScriptedNara(name, crypto);
  const alice = naraOf("alice");
  const names = { ownerOf: async (name: string) => naraOf(name).publicKey };
  const guard = createIdentityGuard({ clock, crypto }, names);
  const read = (message: Message) => {
    const statement = readStatement(...message, clock.nowNs());
    if (!statement.ok || statement.value === undefined) throw new Error("not a statement");
    return statement.value;
  };
  return {
    clock,
    crypto,
    /** Resolves with the reason if the message is dropped. */
    publish: (message: Message, channel = connect()) => guard.validate(read(message), channel),
    hearOnBroker: (message: Message) => guard.observe(read(message), "broker"),
    heyThere(id: string, offsetMs = 0): Message {
      const text = fromUtf8(alice.heyThere(clock.nowNs() + nsOfMs(offsetMs)));
      return [topics.heyThere, utf8(text.replace('"ID":""', `"ID":"${id}"`))];
    },
    howdy: (me: object): Message => [topics.howdy, withField(alice.howdyTo("bob"), "Me", me)],
    newspaper: (id: string, name = "alice"): Message => [
      `nara/newspaper/${name}`,
      naraOf(name).newspaper(id),
    ],
  };
}

const replays: Record<string, (relay: ReturnType<typeof start>) => Message> = {
  "howdy with another id": ({ howdy }) => howdy({ ID: "other" }),
  "hey_there with another id": ({ heyThere }) => heyThere("other", -5000),
  "newspaper from before she was renamed": ({ newspaper }) => newspaper("former"),
};
test.each(Object.entries(replays))("alice is heard after a replay of her %s", async (_, replay) => {
  const relay = start();
  const { clock, publish, heyThere, howdy, newspaper } = relay;
  await publish(replay(relay));
  await clock.pass({ seconds: 1 });
  const own = connect();
  for (const message of [heyThere("id"), howdy({ ID: "id" }), newspaper("id")])
    expect(await publish(message, own)).toBeUndefined();
  own.isOpen = false;
  expect(await publish(howdy({ ID: "other" }))).toContain("misstates");
});

test("alice is heard after a replay of both her hey_there and a former newspaper", async () => {
  const { publish, heyThere, howdy, newspaper } = start();
  const [mallory, own] = [connect(), connect()];
  for (const message of [heyThere("other", -5000), newspaper("former")])
    await publish(message, mallory);
  for (const message of [heyThere("id"), howdy({ ID: "id" }), newspaper("id")])
    expect(await publish(message, own)).toBeUndefined();
});

test("a Go nara's id is protected from its hey_there on", async () => {
  const { publish, heyThere, howdy, newspaper } = start();
  const own = connect("tcp");
  await publish(heyThere("id"), own);
  expect(await publish(newspaper("id", "mallory"), connect("tcp"))).toContain("misstates");
  own.isOpen = false;
  expect(await publish(howdy({ ID: "other" }))).toContain("misstates");
  expect(await publish(newspaper("id"), connect("tcp"))).toBeUndefined();
});

test("a replayed howdy does not outdate a hey_there that is on its way", async () => {
  const { publish, heyThere, howdy } = start();
  await publish(howdy({}));
  expect(await publish(heyThere("id", -1000))).toBeUndefined();
});

test("a replayed howdy does not reserve the id that another nara signs", async () => {
  const { publish, howdy, newspaper } = start();
  await publish(howdy({ ID: "id-of-bob" }), connect("tcp"));
  expect(await publish(newspaper("id-of-bob", "bob"))).toBeUndefined();
});

test("a howdy that is replayed on the external broker does not silence a connected nara", async () => {
  const { publish, hearOnBroker, heyThere, howdy, newspaper } = start();
  const own = connect();
  await publish(heyThere("id"), own);
  await hearOnBroker(howdy({}));
  expect(await publish(newspaper("id"), own)).toBeUndefined();
});

test("the directory lists the address in a howdy only until a newspaper contradicts it", async () => {
  const { clock, crypto, howdy, newspaper } = start();
  let subscriber: Parameters<Plaza["connect"]>[0] | undefined;
  const plaza: Plaza = {
    address: "memory",
    connect(options) {
      subscriber = options;
      return { publish: () => true, subscribe: async () => true, close: async () => {} };
    },
  };
  const context = { ...createRelayContext(() => {}, clock), crypto };
  const announced = watchAnnouncements(context, plaza, () => {});
  onTestFinished(announced.stop);
  const addressAfter = async ([topic, payload]: Message) => {
    subscriber?.onFrame({ topic, payload, retained: false });
    await clock.settle();
    return announced.firstNamed("alice")?.meshIp;
  };
  const replay = howdy({ MeshIP: "192.0.2.6" });
  expect(await addressAfter(replay)).toContain("192.0.2.6");
  expect(await addressAfter(newspaper("id"))).toBeUndefined();
  expect(await addressAfter(replay)).toBeUndefined();
});
