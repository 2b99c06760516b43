import { expect, test } from "vitest";
import type { Coordinate } from "../../nara/identity/barrio.ts";
import {
  initialCoordinate,
  updateCoordinate,
} from "../../nara/services/coordinates/coordinates.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { harmsGoNaras } from "./message-filter.ts";

const harms = (topic: string, json: string): boolean => harmsGoNaras(topic, Buffer.from(json));

test("howdys without observations are dropped, regardless of how their keys are spelled", () => {
  const harmful = [
    "{}",
    '{"Me":{}}',
    '{"Me":null}',
    '{"Me":{"Observations":null}}',
    '{"Me":{"Observations":{},"Observations":null}}',
    '{"Me":{"Observations":{}},"me":{"ob\\u0073ervations":null}}',
    '{"Me":{"Observations":{},"Ob\u017fervation\u017f":null}}',
  ];
  const harmless = [
    '{"Me":{"Observations":{}}}',
    '{"Me":{"observations":{"bob":{"restarts":2}}}}',
    '{"Me":{"Observations":null,"Observations":{}}}',
  ];
  expect(harmful.filter((json) => !harms("nara/plaza/howdy", json))).toEqual([]);
  expect(harmless.filter((json) => harms("nara/plaza/howdy", json))).toEqual([]);
});

test("howdys and newspapers with impossible coordinates are dropped", () => {
  const withX = (x: string) =>
    `{"coordinates":{"x":${x},"y":0,"height":0,"error":1},"Observations":{}}`;
  const sent = (x: string): readonly boolean[] => [
    harms("nara/plaza/howdy", `{"Me":${withX(x)}}`),
    harms("nara/newspaper/alice", `{"Status":${withX(x)}}`),
  ];
  expect(sent("12.5")).toEqual([false, false]);
  expect(sent("1e200")).toEqual([true, true]);
  expect(harms("nara/newspaper/alice", '{"Status":{}}')).toBe(false);
});

test("an attacker cannot push a Go nara to coordinates that get its newspapers dropped", () => {
  const random = createSeededRandom("gopher");
  const isDropped = (coordinates: Coordinate) =>
    harms("nara/newspaper/gopher", JSON.stringify({ Status: { coordinates } }));
  const far = 10 ** 50;
  const liar = { x: far, y: -far, height: 100_000, error: 0 };
  expect(isDropped(liar)).toBe(false);
  expect(isDropped({ ...liar, x: 2 * far })).toBe(true);
  expect(isDropped({ ...liar, height: 200_000 })).toBe(true);
  for (const lie of [liar, { ...liar, x: 100_000, y: 0 }]) {
    let gopher = initialCoordinate(random);
    for (let ping = 0; ping < 1000; ping++) {
      gopher = updateCoordinate(gopher, lie, ping % 2 === 0 ? 1 : 5000, random);
      expect(isDropped(gopher)).toBe(false);
    }
  }
});

test("a coordinate error that would make Go naras ping only the sender is dropped", () => {
  const place = (error: number) =>
    harms("nara/newspaper/liar", `{"Status":{"coordinates":{"x":0,"y":0,"error":${error}}}}`);
  expect([2, 3].map(place)).toEqual([false, true]);
});

test("howdys and newspapers with an impossible buzz are dropped", () => {
  const sent = (buzz: string): readonly boolean[] => [
    harms("nara/plaza/howdy", `{"Me":{"Observations":{},"Buzz":${buzz}}}`),
    harms("nara/newspaper/alice", `{"Status":{"Buzz":${buzz}}}`),
  ];
  for (const buzz of ["0", "182"]) expect([buzz, ...sent(buzz)]).toEqual([buzz, false, false]);
  for (const buzz of ["-1", "183", "-150000000000"]) {
    expect([buzz, ...sent(buzz)]).toEqual([buzz, true, true]);
  }
});

test("only the last Status of a newspaper is checked, as in Go", () => {
  const withStatuses = (first: string, last: string) =>
    harms("nara/newspaper/alice", `{"Status":${first},"Status":${last}}`);
  expect(withStatuses("5", '{"Buzz":-1}')).toBe(true);
  expect(withStatuses('{"Buzz":-1}', "{}")).toBe(false);
});

test("howdys that list their target as a neighbour, or have two such lists, are dropped", () => {
  const howdy = (neighbours: string) =>
    harms("nara/plaza/howdy", `{"To":"bob",${neighbours},"Me":{"Observations":{}}}`);
  const withBob = '"Neighbors":[{"Name":"alice"},{"Name":"bob"}]';
  expect(howdy('"Neighbors":[{"Name":"alice"}]')).toBe(false);
  expect(howdy('"Neighbors":null')).toBe(false);
  expect(howdy(withBob)).toBe(true);
  expect(howdy(`${withBob},"Neighbors":[{}],"Neighbors":[{},{}]`)).toBe(true);
});

test("events and postcard notices are dropped if their id is too short", () => {
  const topics = [
    ["nara/plaza/hey_there", "id"],
    ["nara/plaza/chau", "id"],
    ["nara/plaza/social", "id"],
    ["nara/checkpoint/final", "id"],
    ["nara/plaza/journey_complete", "journey_id"],
  ] as const;
  for (const [topic, key] of topics) {
    const sent = ["", "1234567", "12345678"].map((id) => harms(topic, `{"${key}":"${id}"}`));
    expect([topic, ...sent]).toEqual([topic, true, true, false]);
  }
});

test("ledger requests are dropped if the requester's name is not valid in a topic", () => {
  const request = (from: string) => harms("nara/ledger/alice/request", `{"From":"${from}"}`);
  expect(["bob", "b/ob", "+", "#", ""].map(request)).toEqual([false, true, true, true, true]);
});

test("messages that Go cannot decode pass, and messages above our decoding limits are dropped", () => {
  const sent = ["hello", "5", '{"Me":5}', `{"X":${"[".repeat(20)}${"]".repeat(20)}}`];
  expect(sent.map((json) => harms("nara/plaza/howdy", json))).toEqual([false, false, false, true]);
});
