import fc from "fast-check";
import { expect, test } from "vitest";
import { createInMemoryPageStorage } from "../testing/in-memory-page-storage.ts";
import { createDrafts, type DraftField } from "./drafts.ts";

const letter: DraftField = { kind: "letter", subject: "ben" };

function openTab(storage = createInMemoryPageStorage(), session = createInMemoryPageStorage()) {
  const drafts = createDrafts({
    storage,
    session,
    owner: () => "ana",
    nowMs: () => 1_800_000_000_000,
  });
  return { storage, session, drafts, field: drafts.open(letter) };
}

test("in any order of typing, sending, reloading and killing, every word is sent exactly once", () => {
  const step = fc.tuple(fc.nat(2), fc.constantFrom("type", "type", "send", "reload", "kill"));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const storage = createInMemoryPageStorage();
      const tabs = [openTab(storage), openTab(storage), openTab(storage)];
      const [typed, sent]: [string[], string[]] = [[], []];
      const send = ({ field }: (typeof tabs)[number]): void => {
        sent.push(...(field.text()?.trim().split(" ") ?? []));
        field.settle(field.text());
      };
      for (const [index, action] of steps) {
        const tab = tabs[index]!;
        const shown = tab.field.text();
        if (action === "type")
          tab.field.set(`${shown ?? ""} word${typed.push(`word${typed.length + 1}`)}`);
        if (action === "send") send(tab);
        if (action === "kill") tabs[index] = openTab(storage);
        if (action === "reload") tabs[index] = openTab(storage, tab.session);
        if (action === "reload" && shown !== undefined)
          expect(tabs[index]!.field.text()).toBe(shown);
      }
      while (tabs[0]!.drafts.list(letter).length > 0) send(openTab(storage));
      expect(sent.sort()).toEqual(typed.sort());
      expect(tabs.map(({ field }) => field.text())).toEqual([undefined, undefined, undefined]);
    }),
  );
});

test.for(["before", "after"])(
  "a tab that is opened %s another has typed sends only its own text",
  (when) => {
    const first = openTab();
    const early = when === "before" ? openTab(first.storage) : undefined;
    first.field.set("A long letter");
    const { field, drafts } = early ?? openTab(first.storage);
    field.set("ok");
    field.settle("ok");
    expect([first.field.text(), field.text()]).toEqual(["A long letter", undefined]);
    expect(drafts.listAll("letter")).toEqual(["A long letter"]);
  },
);

test("what is typed during a send stays", () => {
  const { field } = openTab();
  field.set("Hello, and");
  field.settle("Hello");
  expect(field.text()).toBe("Hello, and");
});

test("a letter from an earlier friendship does not come back, but one of an earlier release does", () => {
  const { storage, drafts, field } = openTab();
  field.set("old friendship");
  storage.write("letter-draft:ana:ben", "old release");
  expect(drafts.open({ ...letter, sinceMs: 1_900_000_000_000 }).text()).toBe("old release");
  expect(drafts.list(letter)).toEqual(["old release"]);
});

test("without storage, a draft lasts as long as the page, which knows that", () => {
  const { drafts, field } = openTab({ ...createInMemoryPageStorage(), write: () => false });
  field.set("Hello");
  expect([drafts.open(letter).text(), drafts.isVolatile()]).toEqual(["Hello", true]);
  field.settle("Hello");
  expect(drafts.isVolatile()).toBe(false);
});
