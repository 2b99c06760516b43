/**
 * The first ten minutes of a server with default options, as its residents' web APIs report them.
 */
import { expect } from "@playwright/test";
import { freeRange } from "../../support/free-ports.ts";
import { meshIsJoined } from "../support/joined-mesh.ts";
import { visit } from "../support/nara-page.ts";
import { listenToPlaza } from "../support/plaza-listener.ts";
import { startServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { findWrongBeliefs, type Presence } from "../support/wrong-beliefs.ts";

const residentCount = 7;
const minuteMs = 60_000;
const toleranceS = 60;

test("within ten minutes, the residents of a new server agree on online states, start times and uptimes", {
  tag: "@waiting",
}, async ({ browser }) => {
  test.setTimeout(13 * minuteMs);
  const firstApi = (await freeRange(residentCount)).first;
  const startS = Date.now() / 1000;
  const server = await startServer("--api", String(firstApi));
  const apis = Array.from(
    { length: residentCount },
    (_, index) => `http://127.0.0.1:${firstApi + index}`,
  );
  try {
    const presences = new Map<string, Presence>();
    const open = async () => {
      const context = await browser.newContext();
      const sinceS = Date.now() / 1000;
      const name = await visit(await context.newPage(), server.url);
      presences.set(name, { sinceS, untilS: undefined });
      return { name, sinceS, context };
    };
    const plaza = await listenToPlaza(server.plazaUrl);
    const page = await open();
    const visitor = await open();
    const visitorAt = (api: string) => beliefAt(api, visitor.name);
    // Wait for the tunnel, because a nara registers its last will with the relay only once the
    // tunnel is open.
    await meshIsJoined(server.url, plaza.messages, visitor.name).finally(plaza.close);
    await visitor.context.close();
    presences.set(visitor.name, { sinceS: visitor.sinceS, untilS: Date.now() / 1000 });

    // The residents converge eventually. The deadline is ten minutes after the server's start.
    await expect(async () => {
      expect(await findWrongBeliefs(apis, presences)).toEqual([]);
      for (const api of apis) expect((await visitorAt(api))?.Online).toBe("OFFLINE");
      const present = await Promise.all([
        ...apis.map((api) => beliefAt(api)),
        beliefAt(apis[0] ?? "", page.name),
      ]);
      for (const badge of ["🧓", "🐤"]) {
        expect(present.filter((nara) => nara?.Flair.includes(badge))).toHaveLength(1);
      }
      const checkpoints = await checkpointsAt(apis[0] ?? "");
      expect(checkpoints.length).toBeGreaterThan(0);
      for (const { start_time, total_uptime, as_of_time } of checkpoints) {
        expect(Math.abs(start_time - startS)).toBeLessThan(toleranceS);
        expect(Math.abs(total_uptime - (as_of_time - startS))).toBeLessThan(toleranceS);
      }
    }).toPass({ timeout: startS * 1000 + 10 * minuteMs - Date.now(), intervals: [15_000] });
  } finally {
    await server.stop();
  }
});

/**
 * Returns what the nara behind `api` reports about `name`, or about itself if `name` is omitted.
 */
async function beliefAt(
  api: string,
  name?: string,
): Promise<{ Flair: string; Online: string } | undefined> {
  const { naras, server } = await (await fetch(`${api}/narae.json`)).json();
  return naras.find(({ Name }: { Name: string }) => Name === (name ?? server));
}

async function checkpointsAt(
  api: string,
): Promise<readonly { start_time: number; total_uptime: number; as_of_time: number }[]> {
  return (await (await fetch(`${api}/api/inspector/checkpoints`)).json()).checkpoints ?? [];
}
