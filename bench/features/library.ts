/** The rows of the library in Node, for a regular who returns to a week-old village. */
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Nara } from "../../src/library/index.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { runNode } from "./command.ts";
import { withVillage } from "./inputs.ts";
import { type Interface, type Row, timeOf } from "./table.ts";

interface Session {
  readonly libraryUrl: string;
  readonly nara: Nara;
}

type Use = (nara: Nara) => unknown;

const call = (
  feature: string,
  maxRatio: number,
  growth: Row<Session>["growth"],
  use: Use,
): Row<Session> => ({ feature, maxRatio, growth, measure: ({ nara }) => timeOf(() => use(nara)) });

const firstCall: typeof call = (...row) => ({ ...call(...row), isOnce: true });

export const library: Interface<Session> = {
  withSession: (checkout, input, work) =>
    withVillage(checkout, input, [], async ({ server, regular }) => {
      const libraryUrl = pathToFileURL(resolve(checkout, "dist/server/library.js")).href;
      const { createNara }: typeof import("../../src/library/node.ts") = await import(libraryUrl);
      const { soulText: soul, name } = regular;
      const nara = await createNara({ server: server.url, soul, name, dataDir: input.newFolder() });
      await work({ libraryUrl, nara }).finally(() => nara.stop());
    }),
  rows: [
    {
      feature: "a program that only imports it",
      maxRatio: 5,
      growth: "none",
      measure: ({ libraryUrl }) => runNode(["-e", `import(${JSON.stringify(libraryUrl)})`]),
    },
    firstCall("start", 10, "none", (nara) => nara.start()),
    firstCall("waitForHistory", 100, "linear", (nara) =>
      unwrap(nara.waitForHistory({ timeoutMs: 300_000 })),
    ),
    firstCall("view", 1, "linear", (nara) => ({ ...nara.view() })),
    call("events", 0.2, "linear", (nara) => nara.events()),
    call("explainClout", 0.2, "linear", (nara) => nara.explainClout(nara.name)),
    call("setPreferences, then view", 0.2, "none", async (nara) => {
      await unwrap(nara.setPreferences({ followsTrends: !nara.view().preferences.followsTrends }));
      return { ...nara.view() };
    }),
    call("exportUserData", 2, "linear", (nara) => unwrap(nara.exportUserData())),
    firstCall("stop", 10, "none", (nara) => nara.stop()),
  ],
};
