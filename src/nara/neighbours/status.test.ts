import { expect, test } from "vitest";
import { trendNameOf } from "../base/appearance.ts";
import { noLife } from "./life-record.ts";
import {
  decodeStatus,
  encodeStatus,
  isValidTrend,
  mergeStatus,
  type NaraStatus,
  trendEmojis,
  validEmoji,
  withoutBadTrend,
  zeroStatus,
} from "./status.ts";

const statusWith = (fields: Partial<NaraStatus>): NaraStatus => ({ ...zeroStatus, ...fields });

const readStatus = (json: string): NaraStatus => {
  const decoded = decodeStatus(json);
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value;
};

test("a Status survives a round trip byte for byte", () => {
  const wire = encodeStatus(
    statusWith({
      flair: "🍀<&>",
      observations: new Map([["bob", { ...noLife, restarts: 2 }]]),
      coordinates: { x: 1.5, y: -2.25, height: 0.00001, error: 1 },
      memoryMode: "short",
    }),
  );
  expect(wire).toContain('"Flair":"🍀\\u003c\\u0026\\u003e"');
  expect(wire).toContain('"Observations":{"bob":{"restarts":2}}');
  expect(wire).toContain('"coordinates":{"x":1.5,"y":-2.25,"height":0.00001,"error":1}');
  expect(encodeStatus(readStatus(wire))).toBe(wire);
});

test("the Observations of a newspaper stay null", () => {
  expect(encodeStatus(zeroStatus)).toContain('"Observations":null');
  expect(readStatus('{"Observations":null}').observations).toBeNull();
});

test("impossible coordinates are removed", () => {
  for (const x of ["1e200", "-100001", "100001"]) {
    const status = readStatus(`{"coordinates":{"x":${x},"y":0,"height":0,"error":1}}`);
    expect(status.coordinates).toBeUndefined();
  }
  const negative = '{"coordinates":{"x":0,"y":0,"height":-1,"error":1}}';
  expect(readStatus(negative).coordinates).toBeUndefined();
});

test("buzz, chattiness, uptime and personality are clamped to their ranges", () => {
  const status = readStatus(
    '{"Buzz":-5,"Chattiness":1000,"HostStats":{"Uptime":18446744073709551615},' +
      '"Personality":{"Agreeableness":101,"Sociability":-1,"Chill":50}}',
  );
  expect(status.buzz).toBe(0);
  expect(status.chattiness).toBe(100);
  expect(status.hostStats.uptimeS).toBe(3_200_000_000);
  expect(status.personality).toEqual({ agreeableness: 100, sociability: 0, chill: 50 });
});

test("an invalid aura colour is removed", () => {
  expect(readStatus('{"Aura":{"primary":"red","secondary":"#00ff00"}}').aura).toEqual({
    primary: "",
    secondary: "#00ff00",
  });
});

test("a field of the wrong type makes the whole Status invalid", () => {
  expect(decodeStatus('{"Chattiness":50.0}').ok).toBe(false);
  expect(decodeStatus('{"HostStats":{"Uptime":-1}}').ok).toBe(false);
  expect(decodeStatus('{"Flair":7}').ok).toBe(false);
  expect(decodeStatus("[]").ok).toBe(false);
});

test("a very long flair is rejected", () => {
  const wire = encodeStatus(statusWith({ flair: "🍀".repeat(100) }));
  expect(decodeStatus(wire)).toEqual({ ok: false, error: "too_long" });
});

test("merging an empty value resets volatile fields, but not stable ones", () => {
  const old = statusWith({ trend: "t-style", buzz: 20, flair: "🍀", id: "ID1", stashStored: 1 });
  const merged = mergeStatus(old, statusWith({ stashStored: 7 }));
  expect(merged).toEqual(statusWith({ flair: "🍀", id: "ID1", stashStored: 1 }));
});

test("observations are merged by name, also into an empty Status", () => {
  const observations = new Map([["x", { ...noLife, restarts: 2 }]]);
  const merged = mergeStatus(zeroStatus, statusWith({ observations }));
  expect(merged.observations).toEqual(observations);
  expect(mergeStatus(merged, zeroStatus).observations).toEqual(observations);
});

const wearing = (trend: string, trendEmoji: string) => ({ ...zeroStatus, trend, trendEmoji });

test("the name of a trend begins with an allowed name", () => {
  for (const founder of ["bob", "日本語", "a.b_c-9"])
    expect(isValidTrend(trendNameOf(founder))).toBe(true);
  for (const trend of ["", "-style", "bob", "<b>-style", "a b-style", `${"x".repeat(64)}-style`]) {
    expect(isValidTrend(trend)).toBe(false);
  }
});

test("all own emojis are valid", () => {
  for (const emoji of trendEmojis) expect(validEmoji(emoji)).toBe(emoji);
  for (const worn of ["", "x", "<b>", "🎷<", "🎷".repeat(20)]) expect(validEmoji(worn)).toBe("🕶️");
});

test("a Status with a valid trend, or without one, is not changed", () => {
  const valid = wearing("bob-style", "🎷");
  expect(withoutBadTrend(valid)).toBe(valid);
  expect(withoutBadTrend(zeroStatus)).toBe(zeroStatus);
});

test("an invalid trend is removed, and an invalid emoji is replaced by the default one", () => {
  expect(withoutBadTrend(wearing("<i>-style", "🎷"))).toEqual(wearing("", ""));
  expect(withoutBadTrend(wearing("", "🎷"))).toEqual(wearing("", ""));
  expect(withoutBadTrend(wearing("bob-style", "<i>"))).toEqual(wearing("bob-style", "🕶️"));
});

test.each([
  ["absent", undefined, undefined],
  ["empty", [], []],
  ["too long", Array.from({ length: 65 }, () => "a"), undefined],
  ["too large", ["a".repeat(1025)], undefined],
])("decodes a list of extensions that is %s", (_, extensions, expected) => {
  expect(decodeStatus(encodeStatus(statusWith({ extensions })))).toMatchObject({
    value: { extensions: expected },
  });
});
