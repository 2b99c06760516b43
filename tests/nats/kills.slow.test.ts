import { onTestFinished, test } from "vitest";
import { killRepeatedly } from "../server/support/kill-scenario.ts";
import { startNatsCluster } from "./nats-server.ts";

test("kills of a server, and then of all NATS nodes, lose nothing that was confirmed", {
  timeout: 600_000,
}, async () => {
  const { urls, nodes, stop } = await startNatsCluster();
  onTestFinished(stop);
  await killRepeatedly({
    kills: 2,
    seed: 1,
    storage: ["--nats", urls.join()],
    async crashStorage() {
      for (const node of nodes) node.signal("SIGKILL");
      await Promise.all(nodes.map((node) => node.restart()));
    },
  });
});
