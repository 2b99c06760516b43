/** Tests promise 14 on two servers. */
import { onTestFinished, test } from "vitest";
import { inProcess } from "../server/support/in-process.ts";
import { buildVillage, expectNoWayIn, watchRoutes } from "../server/support/outsiders.ts";
import { startRelay } from "../server/support/relay.ts";
import { startNatsServer } from "./nats-server.ts";

test("a village whose members use two servers is closed on both", async () => {
  const [routes, nats] = [watchRoutes(), await startNatsServer()];
  onTestFinished(nats.stop);
  const start = async () => {
    const relay = await startRelay(["--residents", "2", "--nats", nats.url], inProcess);
    onTestFinished(relay.stop);
    return relay;
  };
  const [first, second] = [await start(), await start()];
  const village = await buildVillage(first, second);
  for (const relay of [first, second]) await expectNoWayIn(relay, routes(), village);
});
