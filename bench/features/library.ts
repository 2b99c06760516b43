/** The rows of the library in Node, for a regular who returns to a week-old village. */
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { devicePrefixOf } from "../../src/app/user-data/user-data.ts";
import type { Nara } from "../../src/library/index.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { type GeneratedUserData, generateUserData } from "../../tests/support/large-user-data.ts";
import { checkLogLine, type Work } from "../support/checks.ts";
import { runNode } from "./command.ts";
import { type Size, withVillage } from "./inputs.ts";
import { countContent, type Interface, type Row, timeOf } from "./table.ts";

interface Session {
  readonly libraryUrl: string;
  readonly nara: Nara;
  /** The key of the friend with the longest conversation. */
  readonly friend: string;
  readonly size: Size;
}

const call = <Output>(
  feature: string,
  maxRatio: number,
  growth: Row<Session>["growth"],
  use: (nara: Nara, friend: string) => Output | Promise<Output>,
  countWork?: (output: Output, session: Session) => Work,
): Row<Session> => ({
  feature,
  maxRatio,
  growth,
  measure: (session) =>
    timeOf(
      () => use(session.nara, session.friend),
      countWork && ((output) => countWork(output, session)),
    ),
});

const firstCall: typeof call = (...row) => ({ ...call(...row), isOnce: true });

function writeUserData(dataDir: string, { owner, records }: GeneratedUserData): void {
  const keyOf = (key: string) => `${devicePrefixOf(owner)}record ${key}`;
  const entries = records.map((record) => [keyOf(record.key), JSON.stringify(record)]);
  writeFileSync(join(dataDir, "user-data.jsonl"), `${JSON.stringify(entries)}\n`);
}

export const library: Interface<Session> = {
  withSession: (checkout, input, work) =>
    withVillage(checkout, input, [], async ({ server, regular }) => {
      const libraryUrl = pathToFileURL(resolve(checkout, "dist/server/library.js")).href;
      const { createNara }: typeof import("../../src/library/node.ts") = await import(libraryUrl);
      const { soulText: soul, name } = regular;
      const [dataDir, userData] = [input.newFolder(), generateUserData(regular, input.size)];
      writeUserData(dataDir, userData);
      const nara = await createNara({ server: server.url, soul, name, dataDir, log: checkLogLine });
      await work({
        libraryUrl,
        nara,
        friend: userData.friends[0]?.key ?? "",
        size: input.size,
      }).finally(() => nara.stop());
    }),
  rows: [
    {
      feature: "a program that only imports it",
      maxRatio: 5,
      growth: "none",
      measure: ({ libraryUrl }) => runNode(["-e", `import(${JSON.stringify(libraryUrl)})`]),
    },
    firstCall("start", 10, "linear", (nara) => nara.start()),
    firstCall(
      "waitForHistory",
      100,
      "linear",
      (nara) => unwrap(nara.waitForHistory({ timeoutMs: 300_000 })),
      (_, { nara, size }) => ({
        what: "regulars whose teases were fetched",
        done: new Set(nara.events().flatMap((event) => (event.type === "tease" ? event.actor : [])))
          .size,
        claimed: size.regulars,
      }),
    ),
    firstCall(
      "view",
      1,
      "linear",
      (nara) => ({ ...nara.view() }),
      ({ friends }, { size }) => ({
        what: "friends in the view",
        done: friends.all.length,
        claimed: size.friends,
      }),
    ),
    call(
      "events",
      0.2,
      "linear",
      (nara) => nara.events(),
      ({ length }, { size }) => ({ what: "events listed", done: length, claimed: size.regulars }),
    ),
    call(
      "explainClout",
      0.2,
      "linear",
      (nara) => nara.explainClout(nara.name),
      ({ reasons }) => ({ what: "reasons for clout", done: reasons.length, claimed: 1 }),
    ),
    // The generated data has never been uploaded, which the next rows would otherwise have to share or await.
    firstCall("the first sync", 20, "linear", async (nara) => {
      await unwrap(nara.setSyncEnabled(true));
      await unwrap(nara.syncNow());
    }),
    call("setPreferences, then view", 0.2, "none", async (nara) => {
      await unwrap(nara.setPreferences({ followsTrends: !nara.view().preferences.followsTrends }));
      return { ...nara.view() };
    }),
    call(
      "historyWith",
      0.5,
      "linear",
      (nara, friend) => unwrap(nara.historyWith(friend)),
      ({ length }, { size }) => ({
        what: "letters listed",
        done: length,
        claimed: size.letters / 2,
      }),
    ),
    call("writeLetter, then view", 0.5, "linear", async (nara, friend) => {
      await unwrap(nara.writeLetter(friend, "Hello"));
      return { ...nara.view() };
    }),
    call(
      "exportUserData",
      2,
      "linear",
      (nara) => unwrap(nara.exportUserData()),
      (json, { size }) => countContent("the export", json, ['"type":"letter"', size.letters]),
    ),
    firstCall("stop", 10, "none", (nara) => nara.stop()),
  ],
};
