import { expect, test } from "vitest";
import { decodeGo } from "../codec/go-types.ts";
import { encodeLifeRecord, type LifeRecord, lifeRecordType, noLife } from "./life-record.ts";

const decodeLifeRecord = (json: string) => decodeGo(lifeRecordType, json);

const recordWith = (fields: Partial<LifeRecord>): LifeRecord => ({ ...noLife, ...fields });

test("an empty life record is an empty object on the wire", () => {
  expect(encodeLifeRecord(noLife)).toBe("{}");
  expect(decodeLifeRecord("{}")).toEqual({ ok: true, value: noLife });
});

test("a life record survives a round trip, and its keys are case-insensitive", () => {
  const life = recordWith({ restarts: 3, online: "ONLINE", avgPingRttMs: 1.5 });
  const wire = '{"restarts":3,"online":"ONLINE","avg_ping_rtt":1.5}';
  expect(encodeLifeRecord(life)).toBe(wire);
  expect(decodeLifeRecord(wire.replace("restarts", "Restarts"))).toEqual({
    ok: true,
    value: life,
  });
});

test("an unknown state is decoded as undefined", () => {
  const decoded = decodeLifeRecord('{"online":"ASLEEP"}');
  expect(decoded.ok && decoded.value.online).toBeUndefined();
});

test("a count with a fraction is rejected", () => {
  expect(decodeLifeRecord('{"restarts":5.0}').ok).toBe(false);
});
