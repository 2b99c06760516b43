import { expect, test } from "vitest";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { noLife } from "../../nara/neighbours/life-record.ts";
import { zeroStatus } from "../../nara/neighbours/status.ts";
import { decodeHowdy, encodeHowdy, howdyTopic } from "../../nara/services/presence/howdy.ts";
import { withoutRecommendations } from "./village-residents.ts";

test("the residents of a village do not hear of the naras that a howdy recommends", () => {
  const invented = { name: "invented", publicKey: "", meshIp: "", id: "", life: noLife };
  const howdy = {
    from: "reader",
    to: "owl",
    seq: 1,
    you: noLife,
    me: zeroStatus,
    signature: "AAAA",
  };
  const payload = Buffer.from(encodeHowdy({ ...howdy, neighbours: [invented] }));
  const heard = withoutRecommendations({ topic: howdyTopic, payload, retained: false });
  expect(decodeHowdy(fromUtf8(heard.payload))).toMatchObject({
    value: { from: "reader", to: "owl", signature: "AAAA", neighbours: [] },
  });
});
