import { expect, test } from "vitest";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { alwaysEnglish } from "../nara/base/texts.ts";
import { createVirtualClock } from "../nara/testing/virtual-clock.ts";
import { sampleView } from "../ui/testing/sample-view.ts";
import { createOutbox } from "./outbox.ts";
import { createMemoryValues } from "./testing/memory-values.ts";

/** A nara whose connection and neighbours a test can change. */
function openPage(clock = createVirtualClock(), values = createMemoryValues(), id = "id") {
  const sent: string[] = [];
  const connection = { isOpen: false, answer: accept(undefined) as Outcome<void> };
  const sample = sampleView(3, 1e12);
  const nara = {
    view: () => ({
      ...sample,
      mesh: { ...sample.mesh, address: connection.isOpen ? "http://nara.example" : "" },
      plaza: connection.isOpen
        ? sample.plaza
        : ({ state: "connecting", address: "wss://plaza.example", attempt: 2 } as const),
    }),
    sendPostcard: async (message: string) => {
      if (connection.answer.ok) sent.push(message);
      return connection.answer;
    },
  };
  const outbox = createOutbox({ nara, identity: { id }, values, clock, texts: alwaysEnglish });
  outbox.start();
  return { outbox, sent, connection, clock, values };
}

test("with a connection, a postcard is sent immediately, or the refusal says why not", async () => {
  const { outbox, sent, connection } = openPage();
  connection.isOpen = true;
  expect(await outbox.send("hello")).toEqual(accept({ isWaiting: false }));
  expect(sent).toEqual(["hello"]);
  connection.answer = refuse("nobody is here");
  expect(await outbox.send("hello")).toEqual(refuse("nobody is here"));
});

test("without a connection, postcards wait and are sent once each, in order, also after a restart", async () => {
  const first = openPage();
  for (const message of ["one", "two"]) {
    expect(await first.outbox.send(message)).toEqual(accept({ isWaiting: true }));
  }
  await first.clock.advance(60_000);
  first.outbox.stop();
  expect(first.sent).toEqual([]);
  expect(await first.outbox.waiting()).toEqual(["one", "two"]);
  const { outbox, sent, connection, clock } = openPage(first.clock, first.values);
  connection.isOpen = true;
  connection.answer = refuse("nobody is here yet");
  await clock.advance(30_000);
  connection.answer = accept(undefined);
  await clock.advance(60_000);
  expect(sent).toEqual(["one", "two"]);
  expect(await outbox.waiting()).toEqual([]);
});

test("another nara does not send the postcards of this one", async () => {
  const first = openPage();
  await first.outbox.send("one");
  first.outbox.stop();
  const other = openPage(first.clock, first.values, "other");
  other.connection.isOpen = true;
  await first.clock.advance(60_000);
  expect(other.sent).toEqual([]);
});

test("invalid postcards, too many, and those that cannot be stored are refused", async () => {
  const { outbox, values } = openPage();
  expect((await outbox.send(" ")).ok).toBe(false);
  for (let number = 0; number < 10; number++) await outbox.send(`postcard ${number}`);
  expect(await outbox.send("one more")).toMatchObject({ ok: false });
  values.stored.clear();
  values.failWith("no space");
  expect(await outbox.send("hello")).toMatchObject({ ok: false });
});
