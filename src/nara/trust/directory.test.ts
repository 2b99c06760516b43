/** The numbered invariants of key-claims.ts and directory.ts, on generated sequences of claims and offers. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { type AppearanceSource, createDirectory, type Directory } from "./directory.ts";
import { type KeyClaim, type KeySource, keySources, provisionalTtlMs } from "./key-claims.ts";
import { createKeyring } from "./keyring.ts";

const me = { name: "me", id: "my id", publicKey: "my key" };
const names = [me.name, "trusted", "stored", "bob"];
const ids = [me.id, "id 1", "id 2"];
const ranks: readonly AppearanceSource[] = ["status", "server", "card", "cache"];
const runs = { seed: 1, numRuns: 500 };

const anyName = fc.constantFrom(...names);
const anyKey = fc.constantFrom(me.publicKey, "key 1", "key 1", "key 2", "key 2", "erased");
const anyClaim = fc.record({
  type: fc.constant("claim"),
  name: anyName,
  id: fc.constantFrom(undefined, "", ...ids),
  publicKey: anyKey,
  source: fc.constantFrom(...(Object.keys(keySources) as KeySource[])),
  afterMs: fc.constantFrom(0, 0, provisionalTtlMs),
});
const anyOffer = fc.record({
  type: fc.constant("offer"),
  name: anyName,
  publicKey: anyKey,
  source: fc.constantFrom(...ranks),
  stated: fc.record(
    {
      id: fc.constantFrom(...ids),
      nickname: fc.constantFrom("", "Bo", "Bobby"),
      flair: fc.constantFrom("🍀", "🌐"),
    },
    { requiredKeys: [] },
  ),
});
const anyEviction = fc.record({ type: fc.constant("forget"), name: anyName });
const anySteps = fc.array(fc.oneof(anyClaim, anyClaim, anyOffer, anyOffer, anyEviction), {
  maxLength: 60,
  size: "max",
});

function createScene() {
  const time = { ms: 0 };
  const keyring = createKeyring(me, () => time.ms, {
    tierOf: (name) => (name === "trusted" ? "trusted" : "new"),
    erasures: { has: (_name, publicKey) => publicKey === "erased" },
    storedKeyOf: (name) => (name === "stored" ? "key 1" : undefined),
  });
  return {
    time,
    directory: createDirectory(keyring, {
      isResident: (name) => name === "host",
      isGoNara: (name) => name === "gopher",
    }),
  };
}

const recordOf = (directory: Directory, name: string) => ({
  publicKey: directory.keyOf(name),
  id: directory.idOf(name),
  isProven: directory.isProven(name),
});
const recordsOf = (directory: Directory) =>
  Object.fromEntries(names.map((name) => [name, recordOf(directory, name)]));

/** Makes a claim, and checks the invariants by their numbers. */
function checkClaim(directory: Directory, claim: KeyClaim & { name: string }): void {
  const { name, id, publicKey, source } = claim;
  const before = recordsOf(directory);
  const rival = names.find((other) => other !== name && id && before[other]!.id === id);
  const predicted = directory.checkPin(name, id, publicKey, source);
  const error = directory.pin(name, id, publicKey, source);
  const [was, after] = [before[name]!, recordsOf(directory)];
  const isNewKey = was.publicKey !== publicKey;
  const isTaken = was.isProven || (name === "stored" && publicKey !== "key 1");
  expect(error).toBe(predicted);

  // 1 and 2
  expect(after[me.name]).toEqual({ publicKey: me.publicKey, id: me.id, isProven: true });
  const mayTake = source === "server" || (keySources[source].key === "first use" && !isTaken);
  const isRefused = publicKey === "erased" || (isNewKey && (name === me.name || !mayTake));
  expect(error === "key_conflict").toBe(isRefused);
  // 3
  if (error !== undefined) expect(after).toEqual(before);
  else
    expect(after[name]).toMatchObject({
      publicKey,
      isProven: keySources[source].provesName || (!isNewKey && was.isProven),
    });
  // 4
  for (const each of ids) {
    const holders = names.filter((holder) => after[holder]!.id === each);
    expect(holders).toEqual([directory.nameOfId(each) ?? []].flat());
  }
  const keptId = isNewKey && error === undefined ? undefined : was.id;
  const mayGetId = !error && keptId === undefined && id && keySources[source].id === "certain";
  if (!mayGetId) expect(after[name]!.id).toBe(keptId);
  else if (rival === undefined) expect(after[name]!.id).toBe(id);
  // 5 and 6
  const isReplay = rival !== undefined && before[rival]!.publicKey === publicKey;
  if (!isReplay) expect(error).not.toBe("id_conflict");
  if (isReplay && before[rival]!.isProven) expect(after[rival]).toEqual(before[rival]);
  if (mayGetId && rival !== undefined && !isReplay)
    expect(directory.nameOfId(id)).toBe(name === "trusted" && rival !== me.name ? name : rival);
}

test("every claim keeps the invariants of keys and ids", () => {
  fc.assert(
    fc.property(anySteps, (steps) => {
      const { time, directory } = createScene();
      for (const step of steps) {
        if (step.type === "forget") directory.forget(step.name);
        if (step.type !== "claim") continue;
        time.ms += step.afterMs;
        checkClaim(directory, step);
      }
    }),
    runs,
  );
});

test("an appearance is the best that was offered for the key that holds the name", () => {
  fc.assert(
    fc.property(anySteps, (steps) => {
      const { directory } = createScene();
      let offers: Extract<(typeof steps)[number], { type: "offer" }>[] = [];
      const notified = new Set<string>();
      directory.onAppearanceChange(({ name }) => void notified.add(name));
      directory.onKeyForgotten((name, publicKey) => {
        offers = offers.filter((offer) => offer.name !== name || offer.publicKey !== publicKey);
      });
      for (const step of steps) {
        const { name } = step;
        const [records, before] = [recordsOf(directory), directory.appearanceOf(name)];
        notified.clear();
        if (step.type === "forget") directory.forget(name);
        else if (step.type === "claim") directory.pin(name, step.id, step.publicKey, step.source);
        else {
          const { publicKey, source, stated } = step;
          directory.offerAppearance({ name, publicKey, ...stated }, source);
          expect(recordsOf(directory)).toEqual(records);
          // A source has one offer for a name. That for the pinned key stays.
          const others = offers.filter(
            (it) => it.name === name && it.source === source && it.publicKey !== publicKey,
          );
          if (others[0] === undefined || others[0].publicKey !== directory.keyOf(name))
            offers = [step, ...offers.filter((it) => !others.includes(it))];
        }

        const valid = offers
          .filter((it) => it.name === name && it.publicKey === directory.keyOf(name))
          .sort((a, b) => ranks.indexOf(a.source) - ranks.indexOf(b.source));
        const best = (field: "id" | "nickname" | "flair") =>
          valid.find(({ stated }) => field in stated)?.stated[field] ?? "";
        const after = directory.appearanceOf(name);
        expect(after?.source).toBe(valid[0]?.source);
        if (after === undefined) continue;
        expect(after).toMatchObject({
          publicKey: directory.keyOf(name),
          id: directory.idOf(name) ?? (directory.nameOfId(best("id")) ? "" : best("id")),
          nickname: best("nickname"),
          flair: best("flair"),
        });
        const isChanged = (["publicKey", "nickname", "flair"] as const).some(
          (field) => after[field] !== before?.[field],
        );
        if (isChanged) expect(notified).toContain(name);
      }
    }),
    runs,
  );
});

test("a name's kind comes from the server, then from the history, and then from its own word", () => {
  const aura = { primary: "#E8935A", secondary: "#8E6BB5" };
  const kindOf = (name: string, stated: object, source: (typeof ranks)[number] = "status") => {
    const { directory } = createScene();
    directory.pin(name, undefined, "key 2", Object.keys(keySources)[0] as KeySource);
    directory.offerAppearance({ name, publicKey: "key 2", ...stated }, source);
    return directory.kindOf(name);
  };
  expect(kindOf("host", { flair: "🪟" })).toBe("resident");
  expect(kindOf("gopher", { flair: "💎" })).toBe("go");
  expect(kindOf("ben", { flair: "💎🪟📱" })).toBe("person");
  expect(kindOf("ben", { flair: "🪟" }, "cache")).toBe("person");
  expect(kindOf("ben", { flair: "💎🍓" })).toBe("program");
  expect(kindOf("ben", { aura })).toBe("program");
  expect(kindOf("ben", { aura }, "card")).toBe("unknown");
  expect(kindOf("ben", { nickname: "Ben" })).toBe("unknown");
});
