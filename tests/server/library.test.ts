import { expect, test, vi } from "vitest";
import { createNara } from "../../src/index.ts";
import { eventually } from "./support/fixtures.ts";
import { startRelay } from "./support/relay.ts";

test("the rejection of an async listener is logged instead of crashing the process", async (context) => {
  const { server, stop } = await startRelay([]);
  context.onTestFinished(stop);
  const logError = vi.spyOn(console, "error").mockImplementation(() => {});
  const nara = await createNara({ server: server.url });
  context.onTestFinished(nara.stop);
  context.onTestFinished(() => logError.mockRestore());
  nara.watch("plaza", () => Promise.reject(new Error("boom")));
  nara.start();
  await eventually(() => expect(logError).toHaveBeenCalledWith(expect.stringContaining("boom")));
});
