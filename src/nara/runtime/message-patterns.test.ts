import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { raw, struct, text } from "../codec/go-types.ts";
import { utf8 } from "../codec/utf8.ts";
import { createMockRuntime } from "../testing/mock-runtime.ts";
import { ephemeral, meshRequest, messageId, runtimeMessage } from "./message-patterns.ts";
import { builtInService } from "./service.ts";

const crypto = createNobleCrypto();
const words = struct({ words: text });
const hello = { words: "hello" };

test("a service that declares a request can send its response", async () => {
  const echo = meshRequest("echo", words, { perMinute: 1 });
  const shout = meshRequest("shout", words, { perMinute: 1, response: echo });
  const cave = builtInService({
    name: "cave",
    messages: [shout],
    setup(nara) {
      nara.onRequest(shout, ({ payload }) => payload);
      return {};
    },
  });
  const mock = createMockRuntime({ services: [cave], crypto });
  await mock.deliver(mock.peer("bob"), shout, hello);
  await mock.clock.advance(0);
  expect(mock.sent.map((sent) => JSON.parse(sent.text))).toMatchObject([
    { kind: "echo", to: "bob", payload: hello },
  ]);
});

test.for([
  { isRetried: false, tries: 1, logLines: 0 },
  { isRetried: true, tries: 5, logLines: 1 },
] as const)(
  "an unreachable peer if isRetried is $isRetried",
  async ({ isRetried, ...expected }) => {
    const greeting = meshRequest("greeting", words, { perMinute: 1, isRetried });
    const greeter = builtInService({
      name: "greeter",
      messages: [greeting],
      setup: ({ emit }) => ({ emit }),
    });
    let tries = 0;
    const mesh = { send: async () => `try ${++tries} failed` };
    const mock = createMockRuntime({ services: [greeter], crypto, mesh });
    mock.runtime.apiOf(greeter).emit(greeting, hello, { to: mock.peer("bob") });
    await mock.clock.advance(60_000);
    expect({ tries, logLines: mock.log.length }).toEqual(expected);
  },
);

/** Starts a nara that handles one kind of plaza message and one kind of mesh message. */
async function startListener() {
  const rumour = ephemeral("rumour", words, { topic: "nara/plaza/rumour", perMinute: 10 });
  const thought = meshRequest("thought", words, { perMinute: 10 });
  const heard: string[] = [];
  const listener = builtInService({
    name: "listener",
    messages: [rumour, thought],
    setup(nara) {
      for (const behaviour of [rumour, thought])
        nara.on(behaviour, ({ kind }) => void heard.push(kind));
      return {};
    },
  });
  const mock = createMockRuntime({ services: [listener], crypto });
  await mock.runtime.start();
  await mock.clock.advance(1000);
  return { mock, rumour, thought, heard };
}

test("a message on the topic of another kind is dropped", async () => {
  const { mock, rumour, thought, heard } = await startListener();
  const bob = mock.peer("bob");
  for (const behaviour of [rumour, thought])
    mock.plaza.inject("nara/plaza/rumour", utf8(bob.say(behaviour, hello)));
  await mock.clock.advance(1000);
  expect(heard).toEqual(["rumour"]);
  expect(mock.runtime.drops.of("wrong_topic")).toBe(1);
});

const envelope = runtimeMessage(raw);
const zeroTime = "0001-01-01T00:00:00Z";
const wire = (time: string, fields: string): string => {
  const id = messageId("x", "a", time, "{}");
  return `{"id":"${id}","kind":"x","version":1,"from_id":"a",${fields},"payload":{}}`;
};
const decode = (text: string) => {
  const decoded = envelope.decode(text, { atNs: 0n });
  return decoded.ok ? decoded.value.message : decoded.error;
};

test("a message whose signature is not base64 is rejected", () => {
  expect(decode(wire(zeroTime, '"signature":"AQID"'))).toMatchObject({ signature: "AQID" });
  expect(decode(wire(zeroTime, '"signature":"A\\nQID"'))).toMatchObject({ signature: "AQID" });
  expect(decode(wire(zeroTime, '"signature":null'))).toMatchObject({ signature: "" });
  expect(decode(wire(zeroTime, '"signature":"?"'))).toBe("mistyped");
});

test("a time must be RFC 3339 without escapes, and a missing one is the zero time", () => {
  const time = "2026-01-02T03:04:05.5Z";
  expect(decode(wire(time, `"timestamp":"${time}"`))).toMatchObject({ fromId: "a" });
  expect(decode(wire(zeroTime, '"timestamp":null'))).toMatchObject({ fromId: "a" });
  expect(decode(wire(time, `"timestamp":"${time.replace("T", "\\u0054")}"`))).toBe("malformed");
  expect(decode(wire(zeroTime, '"timestamp":""'))).toBe("malformed");
  expect(decode(wire(zeroTime, '"timestamp":5'))).toBe("malformed");
});
