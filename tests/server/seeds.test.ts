/** Tests that no soul of the tests depends on chance (tests/support/seeds). */
import { expect, test } from "vitest";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { createNara } from "../../src/library/node.ts";
import { mintSuitableIdentity } from "../../src/nara/identity/identity.ts";
import { mintWebsiteResidents } from "../../src/server/residents/residents.ts";
import { seedProcess } from "../support/seeds/seeded-process.ts";
import { residentsOf, serverForTest } from "./support/fixtures.ts";
import { inProcess } from "./support/in-process.ts";

const wordsOf = (name: string): string => name.replace(/-\d+$/, "");
const newName = async (): Promise<string> =>
  (await createNara({ server: "http://127.0.0.1:1" })).name;

test("a seed determines the naras of a test, and those of each server that it starts", async () => {
  const namesWith = async (seed: string) => {
    seedProcess(seed);
    const servers = [
      await serverForTest("--residents 2"),
      await serverForTest("--residents 2", inProcess),
    ];
    return [await newName(), ...servers.flatMap(residentsOf)];
  };
  const names = await namesWith("a");
  expect(names).toHaveLength(5);
  expect(await namesWith("a")).toEqual(names);
  expect((await namesWith("b")).filter((name) => names.includes(name))).toEqual([]);
});

test("so many naras that chance would repeat their words all have different ones", async () => {
  const names = residentsOf(await serverForTest("--residents 30"));
  while (names.length < 180) names.push(await newName());
  expect(new Set(names.map(wordsOf)).size).toBe(180);
});

test("the residents of a website, and its guests, have words of their own", () => {
  const random = createSystemRandom();
  const names = Array.from({ length: 60 }, () => [
    ...mintWebsiteResidents(random),
    mintSuitableIdentity(random, () => true),
  ]).flatMap((identities) => identities.map(({ name }) => wordsOf(name)));
  expect(new Set(names).size).toBe(names.length);
});
