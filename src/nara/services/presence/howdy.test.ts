import { expect, test } from "vitest";
import { noLife } from "../../neighbours/life-record.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import { chooseNeighbours, decodeHowdy, encodeHowdy, type Howdy, howdyText } from "./howdy.ts";

const howdy: Howdy = {
  from: "alice",
  to: "bob",
  seq: 2,
  you: { ...noLife, startTimeS: 1000 },
  neighbours: [{ name: "carol", publicKey: "K", meshIp: "", id: "ID", life: noLife }],
  me: { ...zeroStatus, observations: new Map() },
  signature: "S",
};

const knownNara = (name: string, online: "ONLINE" | undefined, lastSeenS: number) => ({
  name,
  life: { ...noLife, online, lastSeenS },
});

const greeting = { myName: "me", target: "bob", mentioned: new Set<string>(), shortMemory: false };

test("a howdy round-trips through encoding and decoding", () => {
  expect(decodeHowdy(encodeHowdy(howdy))).toEqual({ ok: true, value: howdy });
  expect(howdyText(howdy)).toBe("howdy:alice:bob:2");
});

test("observations are never encoded as null, but an empty list of neighbours is", () => {
  const wire = encodeHowdy({ ...howdy, neighbours: [], me: zeroStatus });
  expect(wire).toContain('"Observations":{}');
  expect(wire).toContain('"Neighbors":null');
});

test("a howdy with an invalid name is rejected", () => {
  for (const broken of [{ from: "a:b" }, { to: "" }, { from: "x".repeat(64) }]) {
    expect(decodeHowdy(encodeHowdy({ ...howdy, ...broken }))).toEqual({
      ok: false,
      error: "bad_name",
    });
  }
});

test("invalid neighbours in a howdy are omitted", () => {
  const [carol] = howdy.neighbours;
  const neighbours = [
    carol!,
    { ...carol!, name: "with space" },
    { ...carol!, name: "dave", id: "i".repeat(300) },
  ];
  const decoded = decodeHowdy(encodeHowdy({ ...howdy, neighbours }));
  expect(decoded.ok && decoded.value.neighbours.map(({ name }) => name)).toEqual(["carol"]);
});

test("online neighbours that were seen least recently are recommended first, and none twice", () => {
  const known = [
    knownNara("bob", "ONLINE", 1),
    knownNara("me", "ONLINE", 1),
    knownNara("mentioned", "ONLINE", 1),
    knownNara("away", undefined, 2),
    knownNara("lately", "ONLINE", 9),
    knownNara("longago", "ONLINE", 5),
  ];
  const chosen = chooseNeighbours(known, { ...greeting, mentioned: new Set(["mentioned"]) });
  expect(chosen.map(({ name }) => name)).toEqual(["longago", "lately", "away"]);
});

test("a howdy recommends ten neighbours, or five in short memory mode", () => {
  const known = Array.from({ length: 12 }, (_, index) =>
    knownNara(`n${index}`, undefined, index + 1),
  );
  expect(chooseNeighbours(known, greeting)).toHaveLength(10);
  expect(chooseNeighbours(known, { ...greeting, shortMemory: true })).toHaveLength(5);
});
