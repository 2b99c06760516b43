import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { createIdentity, mintIdentity } from "../../nara/identity/identity.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import { readSoulsFile, writeSoulsFile } from "./souls-file.ts";
import { formatSouls, parseSouls } from "./stored-souls.ts";

const folder = mkdtempSync(join(tmpdir(), "nara-souls-file-"));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, "souls");

/** Returns the names in a file, or its error. */
function read(content: string | Uint8Array): string {
  writeFileSync(file, content);
  const souls = readSoulsFile(file);
  return souls.ok ? souls.value.map(({ name }) => name).join() : souls.error;
}

const born = mintIdentity(new Uint8Array(32));
const maria = createIdentity(bindSoul(new Uint8Array(32).fill(5), "maria"), "maria");

test("a soul with one wrong character is refused with its line, and is not printed", () => {
  const lines = [`${born.name} ${born.soulText}`, born.soulText, `maria ${maria.soulText}`];
  const character = fc.constantFrom(..."129AHZakz");
  fc.assert(
    fc.property(fc.constantFrom(...lines), fc.nat(50), character, (line, fromEnd, wrong) => {
      const mistyped = [...line].with(-1 - fromEnd, wrong).join("");
      fc.pre(mistyped !== line);
      expect(read(`# residents\n${mistyped}\n`)).toMatch(/, line 2: (?!.*\w{20})/);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test("a mistyped, missing or replaced name is refused, and so is a soul that is used twice", () => {
  expect(read(`${born.name.slice(1)} ${born.soulText}`)).toContain(`is bound to ${born.name}`);
  expect(read(`mario ${maria.soulText}`)).toContain("not bound to this name");
  expect(read(maria.soulText)).toContain("not bound to this name");
  expect(read(`nara-1 ${born.soulText}`)).toContain(`would be called ${born.name}`);
  expect(read(`${born.soulText}\nbob ${born.soulText}`)).toMatch(
    /line 2: .* already has this soul/,
  );
});

test("every mismatch needs the word unbound, also a swap, a shortened name and a rename", () => {
  const other = mintIdentity(new Uint8Array(32).fill(1));
  for (const name of [other.name, born.name.slice(0, -2), "bob"]) {
    expect(read(`${name} ${born.soulText}`)).toContain(`line 1: the soul is bound to ${born.name}`);
    expect(read(`${name} ${born.soulText} unbound`)).toBe(name);
  }
});

test("the word unbound waives only the bond", () => {
  expect(read(`nara-1 ${born.soulText} unbound`)).toContain(`would be called ${born.name}`);
  const rebound = createIdentity(bindSoul(born.soul.seed, "bob"), "bob");
  for (const { soulText } of [born, rebound])
    expect(read(`${born.soulText}\nbob ${soulText} unbound`)).toContain("would share one key");
});

test("a stored soul without a valid bond still opens, and survives a souls file", async () => {
  const souls = [createIdentity(maria.soul, "mario"), born].map(({ soul, name }) =>
    createIdentity(soul, name),
  );
  expect(parseSouls(formatSouls(souls))).toEqual({ ok: true, value: souls });
  await writeSoulsFile(file, souls, "replace");
  expect(readSoulsFile(file)).toEqual({ ok: true, value: souls });
});

test("a file that was saved again gives the same residents, or names its encoding as the cause", () => {
  const lines = ["\u{feff}# residents", `maria\t${maria.soulText} # mine`, "", ` ${born.soulText}`];
  for (const ending of ["\n", "\r\n", "\r"])
    expect(read(lines.join(ending))).toBe(`maria,${born.name}`);
  expect(read(Buffer.from(lines.join("\n"), "utf16le"))).toContain("is not UTF-8");
});
