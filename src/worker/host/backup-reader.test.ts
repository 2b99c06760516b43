import { readFileSync } from "node:fs";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createRecord } from "../../app/user-data/records.ts";
import { err, ok } from "../../nara/base/result.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { sha256 } from "../../nara/codec/sha256.ts";
import { createIdentity, type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { bindSoul } from "../../nara/identity/soul.ts";
import { mangling, seeded } from "../../shared/testing/manglings.ts";
import { type Backup, formatBackup } from "./backup-file.ts";
import { readBackup } from "./backup-reader.ts";

const crypto = createNobleCrypto();
const publicKeyOf = ({ soul }: Identity) => encodeBase64(crypto.keyPair(soul.seed).publicKey);
const runs = { ...seeded, numRuns: 60 };

/** Reads a file as the page does. */
const read = (content: string | Uint8Array, fileName = "renamed.txt", name = "") => {
  const text = typeof content === "string" ? content : new TextDecoder().decode(content);
  const fileSize = fileName === "" ? undefined : Buffer.byteLength(content);
  return readBackup({ text, fileName, fileSize, name }, publicKeyOf);
};

function backupOf(identity: Identity, note = 'Zoë said "]}" 🌿 100%25\n> ok') {
  const records = [createRecord("notes/a b", note, 1), createRecord("notes/gone", null, 2)];
  const userData = JSON.stringify({ owner: publicKeyOf(identity), records });
  return { soul: identity.soulText, name: identity.name, userData };
}
const whole = (backup: Backup) => ok({ ...backup, isNameVerified: true });
const onlySoul = ({ soul, name }: Backup, damage?: string) =>
  ok({ soul, name, damage, isNameVerified: true });

const seed = fc.noBias(fc.uint8Array({ minLength: 32, maxLength: 32 }));
const named = (seed: Uint8Array, name: string) => createIdentity(bindSoul(seed, name), name);
const generated = seed.map(mintIdentity);
const custom = fc
  .tuple(seed, fc.constantFrom("ana-fern", "x", "El_Zorro", "zoë.2", "𠀀"))
  .map(([seed, name]) => named(seed, name));
const unbonded = generated.map(({ soul }) => createIdentity(soul, "diego"));
const identity = fc.oneof(generated, custom, unbonded);

const fernIdentity = named(new Uint8Array(32).fill(7), "quiet-fern");
const fern = backupOf(fernIdentity);
const fixture = (name: string) =>
  readFileSync(new URL(`../../../tests/fixtures/browser/${name}`, import.meta.url), "utf8");

describe("a backup file", () => {
  const file = formatBackup(fern);

  test("is ASCII in short lines, and survives mail, editors and a new file name", () => {
    const encoding = fc.constantFrom<BufferEncoding>("utf8", "utf16le", "latin1");
    const backup = fc
      .tuple(identity, fc.string({ unit: "binary" }))
      .map(([a, b]) => backupOf(a, b));
    fc.assert(
      fc.property(backup, mangling, encoding, (backup, mangle, encoding) => {
        const written = formatBackup(backup);
        expect(written).toMatch(/^([ -~]{0,72}\n)+$/);
        // Characters outside ASCII in the layout and in the text around it become unreadable.
        const bytes = Buffer.from(`Grüße\r\n${written.replaceAll("\n", "\r\n\u00a0")}`, encoding);
        expect(read(bytes)).toEqual(whole(backup));
        expect(read(mangle(written)), mangle(written)).toEqual(whole(backup));
        expect(read(written.replaceAll("\n", ""), "")).toEqual(whole(backup));
      }),
      runs,
    );
  });

  test.each(["<div>$&</div>", "$&\\par", "$&\\", "$&=0D=0A="])("opens with lines as %s", (line) => {
    expect(read(file.replace(/^.*$/gm, line))).toEqual(whole(fern));
  });

  test("of version 1 opens whole", () => {
    const [soul = "", userData] = fixture("ana-fern.soul.txt").split("\n");
    expect(read(fixture("backup-1.txt"))).toEqual(whole({ soul, name: "ana-fern", userData }));
  });

  test("never gives other contents as verified after a character has changed", () => {
    const index = fc.noBias(fc.nat(file.length - 1));
    fc.assert(
      fc.property(index, fc.constantFrom("", "2", "x", "Q", ":"), (index, character) => {
        const found = read(file.slice(0, index) + character + file.slice(index + 1));
        if (index > file.indexOf("Check:"))
          expect([whole(fern), onlySoul(fern, "unknown")]).toContainEqual(found);
        else if (found.ok && found.value.isNameVerified) expect(found).toEqual(whole(fern));
      }),
      { ...seeded, numRuns: 200 },
    );
  });

  test("offers the soul if it ends anywhere after the soul", () => {
    for (let end = file.indexOf("\nCheck:"); end < file.length - 1; end += 3)
      expect(read(file.slice(0, end))).toEqual(onlySoul(fern, "unknown"));
  });

  test("without user data is not damaged", () => {
    expect(read(formatBackup({ ...fern, userData: undefined }))).toEqual(onlySoul(fern));
  });

  test("with a damaged name takes only the name that the soul is bound to", () => {
    const damaged = file.replace("quiet-fern", "quiet-fem");
    expect(read(damaged)).toMatchObject(ok({ isNameVerified: false }));
    expect(read(damaged, "", "quiet-fern")).toEqual(whole(fern));
    expect(read(damaged, "", "quiet-fem")).toEqual(err({ code: "damaged-backup" }));
  });

  test("with a damaged soul is damaged", () => {
    const damaged = file.replace(fern.soul.slice(5, 9), "abcd");
    expect(read(damaged)).toEqual(err({ code: "damaged-backup" }));
  });

  test("of a newer version is named as such", () => {
    expect(read("> NARA BACKUP\n> (VERSION 2)\n> ???")).toEqual(err({ code: "newer-backup" }));
  });
});

describe("an unversioned file", () => {
  const fileOf = ({ soul, userData }: Backup) => `${soul}\n${userData}\n`;
  const file = fileOf(fern);
  const fileName = "quiet-fern.soul.txt";

  test.each<[string, (text: string) => string]>([
    ["unchanged", (text) => text],
    ["with a BOM and CRLF", (text) => `\ufeff${text.replaceAll("\n", "\r\n")}`],
    ["with text around it", (text) => `My backup:\n${text}Saved in May {"a":[1]}\n`],
    ["quoted", (text) => text.replace(/^/gm, "> ")],
    ["on one line", (text) => `${text.replaceAll("\n", " ")}Thanks`],
  ])("opens whole %s", (_, change) => {
    const text = fixture("ana-fern.soul.txt");
    expect(read(change(text), "ana-fern.soul.txt")).toEqual(whole(ana));
    expect(read(change(file), fileName)).toEqual(whole(fern));
  });

  test("opens whole whatever its letters say", () => {
    const backup = backupOf(fernIdentity, `\ufffd ${fixture("backup-1.txt")}`);
    expect(read(fileOf(backup), fileName)).toEqual(whole(backup));
  });

  test.each(["quiet-fern.soul (2).txt", "Copy of Quiet-Fern.txt"])("is named by %s", (name) => {
    expect(read(file, name)).toEqual(whole(fern));
  });

  test("needs its name if it was renamed, and the bond verifies the answer", () => {
    const unverified = (name: string) => ok({ ...fern, name, isNameVerified: false });
    expect(read(file)).toEqual(unverified(""));
    expect(read(file, "old.soul.txt")).toEqual(unverified("old"));
    expect(read(file, "", "quiet-fem")).toEqual(unverified("quiet-fem"));
    expect(read(file, "", " Quiet-Fern.")).toEqual(whole(fern));
  });

  const zoeBackup = backupOf(fernIdentity, "Zoë");
  const zoe = fileOf(zoeBackup);
  const without = (index: number, backup: Required<Backup>, damage: number | string = 1) => {
    const { owner, records } = JSON.parse(backup.userData ?? "");
    const userData = JSON.stringify({ owner, records: records.toSpliced(index, 1) });
    return ok({ ...backup, userData, damage, isNameVerified: true });
  };

  test.each([
    ["saved as Windows-1252", Buffer.from(zoe, "latin1")],
    ["saved as UTF-16", Buffer.from(`\ufeff${zoe}`, "utf16le")],
    ["opened as Windows-1252", Buffer.from(zoe).toString("latin1")],
    ["saved as ASCII", zoe.replace("ë", "?")],
  ])("leaves out and counts the changed record if it was %s", (_, content) => {
    expect(read(content, fileName)).toEqual(without(0, zoeBackup));
  });

  test("keeps a record that an earlier restore has changed, unless the text was pasted", () => {
    const backup = { ...zoeBackup, userData: zoeBackup.userData.replace("ë", "\ufffd") };
    expect(read(fileOf(backup), fileName)).toEqual(whole(backup));
    expect(read(fileOf(backup), "", fern.name)).toEqual(without(0, backup));
  });

  test("keeps the records before the point where it ends", () => {
    expect(read(zoe.slice(0, -9), fileName)).toEqual(without(1, zoeBackup, "unknown"));
  });

  test("offers only the soul if it was given smart quotes", () => {
    expect(read(zoe.replace(/"(.*?)"/g, "“$1”"), fileName)).toEqual(onlySoul(fern, "unknown"));
  });

  const [soul = "", userData = ""] = fixture("ana-fern.soul.txt").split("\n");
  const ana = { soul, name: "ana-fern", userData };
  const readAna = (json: string) => read(`${soul}\n${json}\nBye`, "ana-fern.soul.txt");

  test("loses only the record in which a character has changed", () => {
    expect(readAna(userData.replace('"Ben"', '"Bon"'))).toEqual(without(0, ana));
    const records: { key: string }[] = JSON.parse(userData).records;
    const position = fc.noBias(fc.tuple(fc.nat(records.length - 2), fc.nat()));
    fc.assert(
      fc.property(position, fc.constantFrom(...'~"}\\'), ([index, at], character) => {
        const json = JSON.stringify(records[index]);
        const offset = at % json.length;
        const changed = json.slice(0, offset) + character + json.slice(offset + 1);
        // No hash covers the key.
        fc.pre(changed !== json && (offset < 8 || offset >= json.indexOf('","version"')));
        expect(readAna(userData.replace(json, changed)), changed).toEqual(without(index, ana));
      }),
      { ...seeded, numRuns: 200 },
    );
  });

  test.each<[string, (width: number) => [RegExp, string]]>([
    ["at a column", (width) => [new RegExp(`.{${width}}`, "g"), "$&\r\n"]],
    ["and indented", (width) => [new RegExp(`.{${width}}`, "g"), "$&\r\n "]],
    ["at spaces", (width) => [new RegExp(`(.{${width}}\\S*) `, "g"), "$1\n"]],
    [
      "at spaces and in long words",
      (width) => [new RegExp(`(.{1,${width - 1}}) |(.{${width}})`, "g"), "$1$2\n"],
    ],
  ])("opens whole if mail has wrapped it %s", (_, wrapping) => {
    for (const width of [64, 70, 72, 75, 76, 78, 80, 990, 998]) {
      const wrapped = userData.replace(...wrapping(width));
      expect(readAna(wrapped), `${width}`).toEqual(whole(ana));
      expect(readAna(wrapped.replace(/^/gm, "> ").replaceAll("\r> ", "\r"))).toEqual(whole(ana));
    }
  });
});

describe("a soul alone", () => {
  test("survives mail and notes", () => {
    fc.assert(
      fc.property(fc.oneof(generated, custom), mangling, ({ soulText: soul, name }, mangle) => {
        const typed = /-\d{3}$/.test(name) ? "" : name;
        expect(read(mangle(soul), "", typed), mangle(soul)).toEqual(onlySoul({ soul, name }));
      }),
      runs,
    );
  });

  test("with a character that no soul has is rejected for that character", () => {
    const typo = `${fern.soul.slice(0, -1)}0`;
    expect(read(typo, "")).toEqual(err({ code: "soul-character", character: "0" }));
  });
});

test("any other file is not a backup", () => {
  const prose = fc.lorem({ maxCount: 200, mode: "sentences" });
  const binary = fc.uint8Array({ maxLength: 4000, size: "max" });
  const base64 = Buffer.concat(Array.from({ length: 1500 }, (_, n) => sha256(`${n}`))).toString(
    "base64",
  );
  const others = ["README.md", "package.json", "package-lock.json", "public/manifest.webmanifest"];
  fc.assert(
    fc.property(fc.oneof(prose, binary, fc.json()), (content) => {
      expect(read(content)).toEqual(err({ code: "not-a-backup" }));
    }),
    {
      ...runs,
      examples: [
        [""],
        [base64],
        ["Ana Ben Cara Dev Eva Finn Gus Hana Jack Kim Max Nina Pia Ruth Sam Tom Uma"],
        ['{"owner":"ana","stars":3}'],
        ...others.map((path): [Uint8Array<ArrayBuffer>] => [readFileSync(path)]),
      ],
    },
  );
});
