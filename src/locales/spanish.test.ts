import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { frame } from "./es/embed.ts";
import { common, letters } from "./es/index.ts";
import { page as lab } from "./es/lab/page.ts";
import { statuses } from "./es/network/phrases.ts";

/** Returns the matching lines in the sources of a folder, except for comments and tests. */
const linesMatching = (folder: string, pattern: RegExp): string[] =>
  readdirSync(join(import.meta.dirname, folder), { recursive: true, encoding: "utf8" })
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) => readFileSync(join(import.meta.dirname, folder, file), "utf8").split("\n"))
    .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line) && pattern.test(line));

test("Spanish quotes only with «»", () => {
  expect(linesMatching("es", /[“”‘’']|\\"/)).toEqual([]);
});

test("the page leaves quotation marks to the texts, because browsers give a Spanish <q> “”", () => {
  expect(linesMatching("../ui", /<q[ >]|“[${]|\}”/)).toEqual([]);
});

test("the labels that stand beside a name have no gender", () => {
  const traits = [0, 20, 40, 60, 80].flatMap((value) =>
    common.character({ agreeableness: value, sociability: value, chill: value }),
  );
  const states = [common.online, common.buzz, statuses, lab.map.states].flatMap(Object.values);
  const labels = [
    ...traits,
    ...states,
    letters.presence.awake,
    letters.presence.asleep,
    frame.asleep,
  ];
  const adjective = /^(muy |nunca )?\p{L}+(?<!nd)(o|ón)(?!\p{L})/u;
  expect(labels.filter((label) => adjective.test(label))).toEqual([]);
});

test("no sentence gives a gender to the user or to a named nara", () => {
  const afterName =
    /\} (es|está|lleva|parece|sigue|solo puede estar) (muy |demasiado )?(?!demasiado)\p{L}+(?<!nd)o(?!\p{L})/u;
  const nouns = /\b(tu amig[oa]|sí mism[oa]|amb[oa]s|bienvenid[oa],)(?!\p{L})/iu;
  // Here, the adjective describes the mailbox.
  const allowed = /El buzón de/;
  const found = [afterName, nouns].flatMap((pattern) => linesMatching("es", pattern));
  expect(found.filter((line) => !allowed.test(line))).toEqual([]);
});
