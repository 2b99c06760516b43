import { afterEach, expect, test } from "vitest";
import { parseOptions } from "../options.ts";
import { createResidentNara } from "../residents/resident-nara.ts";
import { type RunningServer, startServer } from "../server.ts";
import { createTestPage } from "../testing.ts";
import { freeRange } from "./testing.ts";

let cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.reverse()) await cleanUp();
  cleanUps = [];
});

async function start(residents: number) {
  const page = createTestPage();
  const { first, last } = await freeRange();
  const line = `--port 0 --plaza-tcp off --metrics --residents ${residents} --mesh-ports ${first}-${last}`;
  const parsed = parseOptions(line.split(" "), {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error(line);
  const started = await startServer({
    options: parsed.value.options,
    log: () => {},
    pageFolder: page.folder,
    createResident: (identity, ports) =>
      createResidentNara({
        identity,
        ports: { ...ports, random: { ...ports.random, fraction: () => 0 } },
      }),
  });
  if (!started.ok) throw new Error(started.refusal);
  cleanUps.push(page.remove, started.value.stop);
  return { ...started.value, meshPorts: { first, last } };
}

const gaugeOf = async (server: RunningServer, name: string): Promise<number> => {
  const text = await (await fetch(`${server.url}metrics`)).text();
  return Number(new RegExp(`^nara_relay_${name} (.*)$`, "m").exec(text)?.[1]);
};

/** The answers of all ports of the mesh that are in use. */
async function askAllPorts(
  { meshPorts }: Awaited<ReturnType<typeof start>>,
  path: string,
): Promise<readonly Response[]> {
  const answers: Response[] = [];
  for (let port = meshPorts.first; port <= meshPorts.last; port++) {
    const answer = await fetch(`http://127.0.0.1:${port}${path}`).catch(() => undefined);
    if (answer !== undefined) answers.push(answer);
  }
  return answers;
}

test("each resident answers at its own address, which its hey_there announces", async () => {
  const server = await start(2);
  while ((await gaugeOf(server, "addresses")) < 2) await new Promise(setImmediate);
  const names: string[] = [];
  for (const answer of await askAllPorts(server, "/ping")) {
    const { from } = (await answer.json()) as { from: string };
    names.push(from);
  }
  expect(names.sort()).toEqual([...server.residents].sort());
  while ((await gaugeOf(server, "announcements")) < 2) await new Promise(setImmediate);
  expect(await gaugeOf(server, "plaza_heard")).toBe(1);
});

test("a resident has the endpoint of a guide, which needs a signature", async () => {
  const server = await start(1);
  while ((await gaugeOf(server, "addresses")) < 1) await new Promise(setImmediate);
  expect(await askAllPorts(server, "/standing")).toMatchObject([{ status: 401 }]);
  expect(await askAllPorts(server, "/unknown")).toMatchObject([{ status: 404 }]);
});
