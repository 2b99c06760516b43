/** Our naras and Go naras agree after outages (promise 7). The other scenarios are in go-outages.slow.test.ts. */
import { expect, test } from "vitest";
import { outageCases } from "../support/go-outages.ts";
import { goNames, startMixedNetwork } from "../support/mixed-network.ts";

for (const { title, isSlow, run } of outageCases) if (!isSlow) test(title, () => run());

test("after a Go checkpoint with fewer than two residents among its voters, the count goes on and the next one succeeds", async () => {
  const network = await startMixedNetwork("own");
  const residentIds = network.server.residents().map((resident) => resident.me().id);
  const subjects: string[] = [];
  for (const name of goNames) {
    const voters = await network.makeCheckpoint(name);
    if (voters.filter((id) => residentIds.includes(id)).length < 2) subjects.push(name);
  }
  expect(subjects).not.toEqual([]);
  await network.clock.pass({ minutes: 11 });
  network.expectAgreement();
  for (const name of subjects) {
    network.expectFullUptime(name);
    await network.makeCheckpoint(name);
  }
});
