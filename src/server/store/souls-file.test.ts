import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { createIdentity, mintIdentity } from "../../nara/identity/identity.ts";
import { isGenericName } from "../../nara/identity/names.ts";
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

test("a mistyped or missing name is refused, and so is a soul that is used twice", () => {
  expect(read(`${born.name.slice(1)} ${born.soulText}`)).toContain(`is bound to ${born.name}`);
  expect(read(`mario ${maria.soulText}`)).toContain("not bound to this name");
  expect(read(maria.soulText)).toContain("not bound to this name");
  expect(read(`${born.soulText}\nbob ${born.soulText}`)).toMatch(
    /line 2: .* already has this soul/,
  );
});

test("a name that may be swapped or shortened needs the word unbound", () => {
  const other = mintIdentity(new Uint8Array(32).fill(1));
  for (const name of [other.name, born.name.slice(0, -2), born.name.slice(0, -4)]) {
    expect(read(`${name} ${born.soulText}`)).toContain(`line 1: the soul is bound to ${born.name}`);
    expect(read(`${name} ${born.soulText} unbound`)).toBe(name);
  }
});

test("an intact soul runs under a new name, or under its own in place of a default host name", () => {
  const names = fc.stringMatching(/^[a-z][a-z0-9]{0,9}$/).filter((name) => !isGenericName(name));
  fc.assert(
    fc.property(fc.oneof(names, fc.constantFrom("nara-1", "ubuntu")), (name) => {
      const expected = isGenericName(name) ? born.name : name;
      expect(read(`${name} ${born.soulText}`)).toBe(expected);
      const warnings: string[] = [];
      readSoulsFile(file, (text) => warnings.push(text));
      expect(warnings).toEqual([expect.stringMatching(`line 1: .* ${expected}`)]);
    }),
    { seed: 1, numRuns: 30 },
  );
});

test("a repeated resident counts once, but a repeated name with another soul is refused", () => {
  const line = `${born.name} ${born.soulText}\n`;
  expect(read(`${line}${line}${born.soulText}`)).toBe(born.name);
  expect(read(`${line}${born.name} ${maria.soulText} unbound`)).toContain("duplicate name");
});

test("a comment in another encoding is ignored, and survives new souls", async () => {
  const content = Buffer.from(`# año\n${born.soulText}`, "latin1");
  expect(read(content)).toBe(born.name);
  await writeSoulsFile(file, [maria], "append");
  expect(readFileSync(file).subarray(0, content.length)).toEqual(content);
});

test("the word unbound waives only the bond", () => {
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
