/**
 * Reads what a user offers as a backup (docs/reference/backup-file.md): a backup file, an
 * unversioned one, or a soul alone. The worker downloads this module on demand.
 *
 * The soul with its name and the user data are verified separately, so either can be damaged alone.
 */
import { parseSnapshot } from "../../app/services/backup.ts";
import { err, ok } from "../../nara/base/result.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8, utf8Length } from "../../nara/codec/utf8.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import { isBoundTo, parseSoul } from "../../nara/identity/soul.ts";
import { unmangle } from "../../shared/secret-reader.ts";
import { findSecrets, maxMessageLength, type SecretShape } from "../../shared/secret-search.ts";
import { type Backup, backupVersion, checksumOf } from "./backup-file.ts";
import { type FoundData, readUnversionedData } from "./unversioned-data.ts";

export interface BackupSource {
  readonly text: string;
  /** Empty if the text was pasted. */
  readonly fileName: string;
  /** In bytes. Absent if the text was pasted. */
  readonly fileSize?: number | undefined;
  /** The name that the user has entered. Empty until the page has asked for it. */
  readonly name: string;
}

export interface FoundBackup extends Backup, FoundData {
  /** False if neither the file nor the soul's bond confirms `name`, which is then only a guess. */
  readonly isNameVerified: boolean;
}

/** What a text seems to contain. */
interface Contents extends FoundData {
  readonly format: "versioned" | "unversioned" | "soul";
  /** The text in which to look for the soul and the name. */
  readonly head: string;
  /** The soul and the name of a versioned file, and whether they match their checksum. */
  readonly stated?: { readonly soul: string; readonly name: string; readonly isIntact: boolean };
}

/** Bounds the bonds that are tried, each of which costs an HMAC. */
const maxSouls = 40;
const maxNames = 400;

const soulShape: SecretShape = {
  minLength: 40,
  maxLength: 55,
  // Many sentences are valid base58, but unlike a soul, they have few capital letters.
  parse: (text) =>
    /^(?=(?:[^A-Z]*[A-Z]){7})(?:[^a-z]*[a-z]){7}/.test(text) && parseSoul(text).ok
      ? text
      : undefined,
};

export function readBackup(source: BackupSource, publicKeyOf: (identity: Identity) => string) {
  const found = findContents(source);
  if (!found.ok) return found;
  const contents = found.value;
  const { format, head, stated } = contents;
  const dataOf = (identity: Identity) => verifyData(contents, publicKeyOf(identity));

  if (stated?.isIntact) {
    const identity = identityOf(stated);
    if (identity.ok) return ok(verified(identity.value, dataOf(identity.value)));
  }

  const identities = [stated?.soul ?? head.trim(), ...findSecrets(head, soulShape)]
    .slice(0, maxSouls)
    .map((soul) => identityOf({ soul, name: "" }))
    .flatMap((identity) => (identity.ok ? [identity.value] : []));
  const names = listNames(source, contents);
  const bonded = identities.flatMap((identity) => withBondedName(identity, names) ?? [])[0];
  if (bonded !== undefined) return ok(verified(bonded, dataOf(bonded)));

  const nameless = identities.find((identity) =>
    format === "soul"
      ? isLikelySoul(identity.soulText, head)
      : isOwner(contents.userData, publicKeyOf(identity)),
  );
  if (nameless === undefined && format === "soul") return err(explainMissingSoul(source));
  // The checksum of a versioned file has failed, so only the bond can still vouch for its soul.
  if (nameless === undefined || (format === "versioned" && source.name !== ""))
    return err({ code: "damaged-backup" });
  const name = source.name.trim() || nameInFileName(source.fileName);
  return ok<FoundBackup>({
    ...dataOf(nameless),
    soul: nameless.soulText,
    name,
    isNameVerified: false,
  });
}

const verified = ({ soulText, name }: Identity, data: FoundData): FoundBackup => ({
  ...data,
  soul: soulText,
  name,
  isNameVerified: true,
});

/** Looks only at the start of a text to tell its format, so that other files are refused quickly. */
function findContents({ text, fileSize }: BackupSource) {
  const head = withoutNul(text.slice(0, maxMessageLength));
  // The pattern is loose, so that data with replaced quotes counts as damaged and not as absent.
  const dataStart = head.search(/\{\W{1,20}owner\W{3,20}[\w+/]{20}/);
  // The letters in an unversioned file may quote anything, such as the start of another backup.
  const fields = joinFields(dataStart < 0 ? head : head.slice(0, dataStart));
  const version = /NARABACKUP\(VERSION(\d{1,9})\)/.exec(fields)?.[1];
  if (Number(version) > backupVersion) return err({ code: "newer-backup" });
  if (version !== undefined || statedFields.test(fields))
    return ok<Contents>({ format: "versioned", head, ...parseFields(joinFields(text)) });
  if (dataStart < 0) return ok<Contents>({ format: "soul", head });
  return ok<Contents>({
    format: "unversioned",
    head: head.slice(0, dataStart),
    ...readUnversionedData(withoutNul(text), dataStart, fileSize === utf8Length(text)),
  });
}

/** No backup contains NUL, but ASCII that an editor has saved as UTF-16 is full of it. */
const withoutNul = (text: string): string => text.replaceAll("\0", "");

/** Removes every character that is not part of a field, which includes all layout. */
const joinFields = (text: string): string =>
  unmangle(withoutNul(text)).replace(/[^a-zA-Z\d+/:()-]+/g, "");

const statedFields = /Name:([^:]{0,600})Soul:([^:]{0,99})Check:(\w{0,16})/;

function parseFields(fields: string): Pick<Contents, "stated" | "userData" | "damage"> {
  const match = statedFields.exec(fields);
  const data = parseData(fields.slice(match?.index));
  if (match === null) return data;
  const [, escaped = "", soul = "", checksum] = match;
  const name = escaped.replace(/\((\d{1,6})\)/g, (_, point) => String.fromCodePoint(Number(point)));
  return { ...data, stated: { soul, name, isIntact: checksum === checksumOf(`${name} ${soul}`) } };
}

function parseData(fields: string): FoundData {
  const [, base64 = "", checksum] = /Data:([^:]*)Check:(\w{16})/.exec(fields) ?? [];
  const bytes = decodeBase64(base64.padEnd(4 * Math.ceil(base64.length / 4), "="));
  const userData = fromUtf8(bytes ?? new Uint8Array());
  if (checksum !== checksumOf(userData)) return { damage: "unknown" };
  return userData === "" ? {} : { userData };
}

/** Without a bond or data to confirm it, a soul may be a piece of base64 or a list of names. */
const isLikelySoul = (soul: string, text: string): boolean =>
  soul === text.trim() || (/\d/.test(soul) && !/[\w+/-]{60}/.test(text));

/** Readable data names its owner, so it tells whether a soul is damaged or only lacks its name. */
function isOwner(userData: string | undefined, publicKey: string): boolean {
  const snapshot = parseSnapshot(userData ?? "", publicKey);
  return snapshot.ok || snapshot.error.code !== "foreign-backup";
}

const verifyData = ({ userData, damage }: FoundData, publicKey: string): FoundData =>
  userData === undefined || parseSnapshot(userData, publicKey).ok
    ? { userData, damage }
    : { damage: "unknown" };

/** Browsers append " (1)" to the name of a file that is downloaded again. */
const nameInFileName = (fileName: string): string =>
  /^(.+)\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "";

/** Lists what might be the name. The bond confirms only the right one, so wrong ones do no harm. */
function listNames({ name, fileName }: BackupSource, { stated, head }: Contents): string[] {
  const words = `${unmangle(name)} ${fileName} ${head}`.match(/[\p{L}\p{Nd}][\p{L}\p{Nd}_-]*/gu);
  const names = [name.trim(), stated?.name ?? "", nameInFileName(fileName), ...(words ?? [])];
  return [...new Set(names.flatMap((word) => [word, word.toLowerCase()]))]
    .filter((word) => word.length <= 126)
    .slice(0, maxNames);
}

/** @param identity a soul under its generated name */
function withBondedName(identity: Identity, names: readonly string[]): Identity | undefined {
  if (identity.bondValid) return identity;
  const name = names.find((name) => isBoundTo(identity.soul, name));
  const named = name === undefined ? undefined : identityOf({ soul: identity.soulText, name });
  return named?.ok ? named.value : undefined;
}

/** Names the mistake in what was pasted as a soul. */
function explainMissingSoul({ text, fileName }: BackupSource) {
  const soul = text.trim();
  const identity =
    fileName === "" && /^\w{40,60}$/.test(soul) ? identityOf({ soul, name: "" }) : undefined;
  return identity?.ok === false ? identity.error : ({ code: "not-a-backup" } as const);
}
