import { expect, test } from "vitest";
import { event as eventTexts } from "../../../../locales/en/under-the-hood.ts";
import type { EventEffect } from "../../../../nara/view/view.ts";
import { thoughtsOf } from "./event-thoughts.ts";

test("an event says in sentences what my nara now believes about others", () => {
  const effects: readonly EventEffect[] = [
    { about: "bob", belief: "online", status: "kept", value: 1 },
    { about: "bob", belief: "clout", status: "kept", value: -0.3 },
    { about: "ann", belief: "online", status: "superseded", value: 1 },
    { about: "me", belief: "clout", status: "kept", value: 1 },
  ];
  expect(thoughtsOf(eventTexts, effects, "me", String)).toEqual([
    "bob is online.",
    "Your nara thinks a little less of bob.",
  ]);
});
