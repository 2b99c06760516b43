/** A nara and a server of different versions do not connect, and both sides name the remedy. */
import { once } from "node:events";
import { describe, expect, test } from "vitest";
import { tunnelProtocol } from "../../../src/tunnel/handshake.ts";
import { tunnelVersion } from "../../../src/tunnel/version.ts";
import { eventually, serverForFile } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { openWebSocket } from "../support/plaza-client.ts";

const website = "https://blog.example";
const unversioned = "host=127.0.0.1";
const upgradeLibrary = /Upgrade the nara-tab library.*copy of browser\.js$/;
const upgradeServer = /server is older\. Upgrade it.*copy of browser\.js$/;
const servers = {
  server: await serverForFile(`--residents 0 --origin ${website}`, inProcess),
  relay: await serverForFile(`--origin ${website}`, { ...inProcess, command: "relay" }),
};

describe.for(Object.entries(servers))("the %s", ([, server]) => {
  /** Returns the challenge, or how the tunnel has closed without one. */
  async function dial(query: string, from: string, origin?: string): Promise<unknown> {
    const route = { at: `/tunnel?${query}`, from, headers: origin ? { origin } : {} };
    const { socket, closed } = openWebSocket(server, route, tunnelProtocol);
    const challenge = once(socket, "message").then(([text]) => JSON.parse(String(text)));
    return Promise.race([closed, challenge]).finally(() => socket.terminate());
  }
  const loggedAbout = (subject: string): string[] =>
    server
      .stderr()
      .split("\n")
      .filter((line) => line.includes(`${subject} `));
  const expectOneLine = (subject: string, remedy: RegExp) =>
    eventually(() => expect(loggedAbout(subject)).toEqual([expect.stringMatching(remedy)]));
  const refusal = (remedy: RegExp) => ({ code: 1008, reason: expect.stringMatching(remedy) });

  test.for([
    ["states no version", unversioned, upgradeLibrary, "127.0.0.2"],
    ["is older", `version=${tunnelVersion - 1}`, upgradeLibrary, "127.0.0.3"],
    ["is newer", `version=${tunnelVersion + 1}`, upgradeServer, "127.0.0.4"],
    ["states nonsense", "version=%0Anonsense", upgradeLibrary, "127.0.0.5"],
  ] as const)("refuses a program that %s, and logs it once", async ([, query, remedy, from]) => {
    for (const _ of [1, 2, 3]) expect(await dial(query, from)).toEqual(refusal(remedy));
    await expectOneLine(from, remedy);
  });

  test("blames no version if a proxy has dropped the query, and sends the challenge", async () => {
    expect(await dial("", "127.0.0.9")).toMatchObject({ versions: [tunnelVersion] });
    expect(loggedAbout("127.0.0.9")).toEqual([]);
  });

  test("names an outdated website once, however many readers it has", async () => {
    expect(await dial(unversioned, "127.0.0.6", website)).toEqual(refusal(upgradeLibrary));
    expect(await dial(unversioned, "127.0.0.7", `${website}/other`)).toEqual(
      refusal(upgradeLibrary),
    );
    await expectOneLine(website, upgradeLibrary);
    expect(server.stderr()).not.toContain("/other");
  });

  test("sends its own outdated page the challenge, from which that learns to update itself", async () => {
    expect(await dial(unversioned, "127.0.0.8", server.url)).toMatchObject({
      versions: [tunnelVersion],
    });
    await expectOneLine("own address", upgradeLibrary);
  });
});
