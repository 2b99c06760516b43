import { expect, test } from "vitest";
import * as english from "../../app/base/english.ts";
import * as spanish from "../../locales/es/nara.ts";
import type { Language } from "../../locales/languages.ts";
import { withDetail } from "../../nara/base/texts.ts";
import { hostAcceptance } from "../testing/host-acceptance.ts";
import {
  createProfile,
  createTestHost,
  hello,
  openPage,
  runCommand,
  stateOf,
  type TestHost,
  type TestPage,
} from "../testing/test-host.ts";
import { createTestTabs } from "../testing/test-tabs.ts";
import { createHostLanguage } from "./host-language.ts";

hostAcceptance("shared", () => createTestHost());
hostAcceptance("leading-tab", () => createTestTabs());
hostAcceptance("single-page", () => createTestTabs(createProfile(), { hasWebLocks: false }));

async function visitIn(language: Language, host: TestHost): Promise<TestPage> {
  const page = host.open();
  page.send({ ...hello, language });
  await host.pass(20);
  return page;
}

const provokeError = (page: TestPage, host: TestHost) =>
  runCommand(host, page, "inspectSoul", [{ soul: "", name: "" }]);

test("errors are in the language of the page that said hello last", async () => {
  const host = createTestHost();
  expect(await provokeError(await visitIn("es", host), host)).toEqual({
    ok: false,
    error: "Eso no es un alma: está vacío.",
  });
  expect(await provokeError(await visitIn("en", host), host)).toEqual({
    ok: false,
    error: "That isn't a soul: it's empty.",
  });
  expect(host.naras.all).toHaveLength(1);
});

test("when a page in another language connects, the other pages get a new snapshot", async () => {
  const host = createTestHost();
  const first = await openPage(host);
  const before = first.received.length;
  const second = host.open();
  second.send({ ...hello, language: "es" });
  await host.pass(20);
  expect(stateOf(second)?.status).toBe("running");
  expect(first.received.slice(before).map(({ type }) => type)).toEqual(["state"]);
});

test("errors about the soul are translated at once, and the other texts after their download", async () => {
  const { texts, chooseLanguage, onTranslated } = createHostLanguage(() => {});
  chooseLanguage("es");
  expect(texts()).toMatchObject({ host: spanish.host, quips: english.quips });
  await new Promise<void>(onTranslated);
  expect(texts().quips).toBe(spanish.quips);
});

test("the user sees an error without its technical detail, which is kept for the log and the library", () => {
  const logged: string[] = [];
  const texts = createHostLanguage((text) => logged.push(text)).texts();
  const sentence = "No one took your postcard. Try again in a minute.";
  expect(withDetail(texts, texts.commandErrors.notTaken, "server returned 400")).toBe(sentence);
  expect(logged).toEqual([`${sentence} (server returned 400)`]);
  expect(withDetail(english, sentence, "server returned 400")).toBe(logged[0]);
});

test("a page gets pending changes of the view before the result of a command", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const before = page.received.length;
  const nara = host.naras.all[0]!;
  nara.hosted.flushView = () => nara.change({ clockSkewMs: 5000 });
  await runCommand(host, page, "exportSoul", []);
  expect(page.received.slice(before).map(({ type }) => type)).toEqual(["delta", "result"]);
});

test("pages follow the announced capabilities, and an outage withdraws none", async () => {
  const profile = createProfile();
  const page = await openPage(createTestHost(profile));
  const shownAfter = (header: string | null) => {
    profile.capabilities.update(header);
    return page.received.findLast((message) => message.type === "state")?.capabilities;
  };
  expect(shownAfter(null)).toBeUndefined();
  expect(shownAfter("mesh, sync, teleport")).toEqual(new Set(["mesh", "sync"]));
  expect(shownAfter(null)).toEqual(new Set(["mesh", "sync"]));
  expect(shownAfter("mesh")).toEqual(new Set(["mesh"]));
});
