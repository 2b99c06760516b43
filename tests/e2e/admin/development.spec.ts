/** The guards of `npm run dev` (CONTRIBUTING.md). */
import { expect } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { createDevelopmentServer } from "../support/development-server.ts";
import { test } from "../support/test.ts";

test("other websites cannot write to the terminal, open the editor or read sources", async ({
  request,
}) => {
  await using server = createDevelopmentServer();
  await server.start("--port", String(await freePort()), "--residents", "0");
  const [url = ""] = server.output().match(/\w+:\/\/\S+/) ?? [];
  const otherPort = { origin: "http://localhost:1" };
  const foreign = [
    otherPort,
    { origin: "null" },
    { referer: "http://evil.example/" },
    { "sec-fetch-site": "same-site" },
    {},
  ];
  const own = [
    { "sec-fetch-site": "same-origin" },
    { origin: new URL(url).origin },
    { referer: url },
  ];
  for (const path of ["@worker-error", "__open-in-editor", "__OPEN-in-editor/x"]) {
    const statusWith = async (headers: Record<string, string>) =>
      (await request.post(url + path, { headers })).status();
    for (const headers of foreign) expect(await statusWith(headers), path).toBe(403);
    for (const headers of own) expect(await statusWith(headers), path).not.toBe(403);
  }
  const source = await request.get(`${url}src/shared/build-id.ts`, { headers: otherPort });
  expect(source.headers()).not.toHaveProperty("access-control-allow-origin");
});
