import { expect, test } from "vitest";
import * as spanish from "../../locales/es/nara.ts";
import { english } from "../base/texts.ts";
import {
  describeEvent,
  type EventKindName,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
} from "./sync-event.ts";

const report = { observer: "ana", subject: "bob" };
const social = (type: string, reason: string) => ({ type, actor: "ana", target: "bob", reason });

/**
 * Payloads and their expected texts. The type forces every new kind of event to have an example.
 */
const examples: { readonly [Kind in EventKindName]: readonly [Partial<Payloads[Kind]>, string][] } =
  {
    "hey-there": [[{ From: "ana" }, "ana anuncia su llegada"]],
    chau: [[{ From: "ana" }, "ana dice chau"]],
    checkpoint: [
      [{ subject: "bob", voter_ids: ["x", "y"] }, "2 naras confirmaron el tiempo en línea de bob"],
    ],
    ping: [[{ observer: "ana", target: "bob", rtt: 300 }, "ana le hizo ping a bob"]],
    seen: [[{ ...report, via: "zine" }, "ana se cruzó con bob"]],
    observation: [
      [{ ...report, type: "restart", restart_num: 3n }, "bob volvió a despertarse"],
      [{ ...report, type: "first-seen" }, "bob es nuevo por aquí"],
      [{ ...report, type: "status-change", online_state: "MISSING" }, "no se sabe nada de bob"],
    ],
    social: [
      [social("tease", "comeback"), "ana le hace una broma a bob"],
      [social("gossip", "random"), "ana habla de bob"],
      [social("observation", "wave"), "ana saluda a bob"],
      [social("observation", "stamp 🚀"), "ana responde a la postal de bob"],
      [social("observation", "offline"), "bob se fue"],
    ],
  };

test.each(Object.keys(examples) as EventKindName[])(
  "a %s event is described in Spanish",
  (kind) => {
    for (const [payload, text] of examples[kind]) {
      const event = newSyncEvent(kind, 1n, payload) as SyncEvent;
      const { icon, detail } = describeEvent(event);
      const described = describeEvent(event, spanish);
      expect(described).toMatchObject({ icon, text });
      expect(described.detail === detail).toBe(detail === "");
    }
  },
);

test("a translated quip names the teased nara if the English one does", () => {
  const naming = (quips: typeof english.quips) =>
    Object.entries(quips).map(([reason, four]) => [
      reason,
      four.map((quip) => quip.includes("{}")),
    ]);
  expect(naming(spanish.quips)).toEqual(naming(english.quips));
});
