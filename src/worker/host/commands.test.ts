import { expect, test } from "vitest";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { english } from "../../nara/base/texts.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import { createIdleNara } from "../../nara/testing/idle-nara.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { eventFilesService } from "../hosted-nara/event-files.ts";
import { outboxService } from "../hosted-nara/outbox.ts";
import { visitsService } from "../hosted-nara/visits.ts";
import { createMemoryValues } from "../testing/memory-values.ts";
import { ask, createTestHost, visit } from "../testing/test-host.ts";
import { createHostCommands } from "./commands.ts";

test("no command of the host hides one of a service", () => {
  const values = createMemoryValues();
  const ofDevice = [
    visitsService(values),
    outboxService(values, async () => false),
    eventFilesService(createVirtualClock(), false),
  ];
  const ofServices = [...createIdleNara(ofDevice).runtime.commands.keys()];
  expect(ofServices).toContain("play");
  // Declaring the commands calls nothing of the runner.
  const ofHost = createHostCommands({} as never, {} as never);
  expect(ofServices.filter((name) => name in ofHost)).toEqual([]);
});

test("a command that neither the host nor a service has is refused", async () => {
  const host = createTestHost();
  const answer = await ask(host, await visit(host), "dance" as "wave", ["fox"]);
  expect(answer).toEqual(refuse("There is no command “dance”."));
});

test.each([
  { state: "empty", hasUserData: false, steps: 0, replaced: 0 },
  { state: "unsupported", hasUserData: false, steps: 0, replaced: 0 },
  { state: "empty", hasUserData: false, steps: 1, replaced: 1 },
  { state: "unsupported", hasUserData: true, steps: 0, replaced: 1 },
  { state: "offline", hasUserData: false, steps: 0, replaced: 1 },
] as const)(
  "signing in discards only an empty newborn: %o",
  async ({ steps, replaced, ...sync }) => {
    const host = createTestHost();
    const page = await visit(host);
    host.naras
      .running()
      .at(-1)
      ?.change({ sync: { ...sync, isEnabled: true, syncedAtMs: undefined }, plant: { steps } });
    const { soulText: soul, name } = mintIdentity(new Uint8Array(32).fill(7));
    expect(await ask(host, page, "signIn", [{ soul, name }])).toEqual(accept(undefined));
    expect(await ask(host, page, "listReplacedNaras", [])).toHaveProperty("value.length", replaced);
  },
);

test("a command that fails with an error is answered too", async () => {
  const host = createTestHost();
  const answer = await ask(host, await visit(host), "play", ["defect", "rock"]);
  expect(answer).toEqual(refuse(english.host.error));
});

test("the answer to a game has its result, or says why there was none", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const played = { name: "fox", mine: "rock", theirs: "scissors", outcome: "won" };
  expect(await ask(host, page, "play", ["fox", "rock"])).toEqual(accept(played));
  const refused = refuse("nobody is not here");
  expect(await ask(host, page, "play", ["nobody", "rock"])).toEqual(refused);
  expect((await ask(host, page, "play", ["fox", "well" as "rock"])).ok).toBe(false);
});

test("a command of a service waits for earlier changes, and goes to the nara that runs then", async () => {
  const host = createTestHost();
  const page = await visit(host);
  page.send({ type: "command", id: 1, name: "rename", input: ["fox"] });
  expect(await ask(host, page, "readNote", [])).toEqual(accept({ note: { text: "fox" } }));
});

test("commands that change the nara run one after the other", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const names = ["a1", "b2", "c3"];
  names.forEach((name, at) => {
    page.send({ type: "command", id: at, name: "rename", input: [name] });
  });
  await host.pass(100);
  expect(host.naras.running().map((nara) => nara.identity.name)).toEqual(["c3"]);
  expect(host.naras.all.slice(0, -1).every((nara) => nara.calls.at(-1) === "stop")).toBe(true);
});

test("a connection that dies during a game is named, not the neighbour", async () => {
  const host = createTestHost();
  const page = await visit(host);
  host.naras.first().loseConnectionAfter(1);
  const answer = await ask(host, page, "play", ["nobody", "rock"]);
  expect(answer).toEqual(refuse(english.refusals.notConnected));
});
