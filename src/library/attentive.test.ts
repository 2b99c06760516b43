import { expect, test } from "vitest";
import { unwrap } from "../nara/testing/unwrap.ts";
import { createTestNetwork } from "./testing.ts";

test("attentive naras store the teases of people, which almost half of all naras ignore", async () => {
  const network = createTestNetwork();
  const teaser = await network.join();
  for (let count = 0; count < 3; count++) {
    const nara = await network.join({ attentive: true });
    await network.clock.advance(30_000);
    await unwrap(network.run(teaser.tease(nara.name)));
    await network.clock.advance(1000);
    expect(nara.events({ types: ["tease"] })).toContainEqual(
      expect.objectContaining({ actor: teaser.name, target: nara.name, reason: "random" }),
    );
  }
});
