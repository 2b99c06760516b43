/** The rows of the library in Node, for a regular who returns to a week-old village. */
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { devicePrefixOf } from "../../src/app/user-data/user-data.ts";
import type { Nara } from "../../src/library/index.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { type GeneratedUserData, generateUserData } from "../../tests/support/large-user-data.ts";
import { runNode } from "./command.ts";
import { withVillage } from "./inputs.ts";
import { type Interface, type Row, timeOf } from "./table.ts";

interface Session {
  readonly libraryUrl: string;
  readonly nara: Nara;
  /** The key of the friend with the longest conversation. */
  readonly friend: string;
}

type Use = (nara: Nara, friend: string) => unknown;

const call = (
  feature: string,
  maxRatio: number,
  growth: Row<Session>["growth"],
  use: Use,
): Row<Session> => ({
  feature,
  maxRatio,
  growth,
  measure: ({ nara, friend }) => timeOf(() => use(nara, friend)),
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
      const nara = await createNara({ server: server.url, soul, name, dataDir });
      await work({ libraryUrl, nara, friend: userData.friends[0]?.key ?? "" }).finally(() =>
        nara.stop(),
      );
    }),
  rows: [
    {
      feature: "a program that only imports it",
      maxRatio: 5,
      growth: "none",
      measure: ({ libraryUrl }) => runNode(["-e", `import(${JSON.stringify(libraryUrl)})`]),
    },
    firstCall("start", 10, "linear", (nara) => nara.start()),
    firstCall("waitForHistory", 100, "linear", (nara) =>
      unwrap(nara.waitForHistory({ timeoutMs: 300_000 })),
    ),
    firstCall("view", 1, "linear", (nara) => ({ ...nara.view() })),
    call("events", 0.2, "linear", (nara) => nara.events()),
    call("explainClout", 0.2, "linear", (nara) => nara.explainClout(nara.name)),
    // The generated data has never been uploaded, which the next rows would otherwise have to share or await.
    firstCall("the first sync", 20, "linear", async (nara) => {
      await unwrap(nara.setSyncEnabled(true));
      await unwrap(nara.syncNow());
    }),
    call("setPreferences, then view", 0.2, "none", async (nara) => {
      await unwrap(nara.setPreferences({ followsTrends: !nara.view().preferences.followsTrends }));
      return { ...nara.view() };
    }),
    call("historyWith", 0.5, "linear", (nara, friend) => unwrap(nara.historyWith(friend))),
    call("writeLetter, then view", 0.5, "linear", async (nara, friend) => {
      await unwrap(nara.writeLetter(friend, "Hello"));
      return { ...nara.view() };
    }),
    call("exportUserData", 2, "linear", (nara) => unwrap(nara.exportUserData())),
    firstCall("stop", 10, "none", (nara) => nara.stop()),
  ],
};
