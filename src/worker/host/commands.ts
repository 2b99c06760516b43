/**
 * Declares the commands that pages send to the host (the worker that runs the nara) in order to
 * choose, store or replace the soul and its settings. A service of the nara cannot implement these,
 * because they outlive or replace the nara.
 */

import * as v from "valibot";
import { type LabelledIdentity, unwrapSoul } from "../../app/base/ciphers.ts";
import { findNickname, parseSnapshot } from "../../app/services/backup.ts";
import type { ServiceCommands } from "../../app/services/service-list.ts";
import type { ErrorsOf, StorageError } from "../../nara/base/failure.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { type Identity, identityOf, renamedIdentity } from "../../nara/identity/identity.ts";
import { command, type ResultsOf, shortText } from "../../nara/runtime/service-api.ts";
import { watchDownload } from "../../shared/retry-download.ts";
import type { DeviceCommands } from "../hosted-nara/hosted-nara.ts";
import type { NaraPreview } from "../messaging/messages.ts";
import { settingChange } from "../storage/settings.ts";
import { isSameIdentity, namedSoulOf, type ReplacedSoul } from "../storage/soul-store.ts";
import {
  copyForRename,
  deleteUserData,
  exportUserData,
  type StoredUserDataDeps,
  summariseUserData,
  type UserDataSummary,
} from "../storage/stored-user-data.ts";
import { type Backup, formatBackup } from "./backup-file.ts";
import type { BackupSource } from "./backup-reader.ts";
import { createCommonCommands, queuedCommandsOf } from "./dispatcher.ts";
import { type NaraRunner, previewOf } from "./nara-runner.ts";
import type { NaraRunnerDeps } from "./runner-startup.ts";

type HostCommands = ReturnType<typeof createHostCommands>;
type Commands = ServiceCommands &
  DeviceCommands & {
    readonly [Name in keyof HostCommands]: HostCommands[Name]["run"];
  };

export type CommandName = keyof Commands;
/** The arguments of each command. */
export type CommandInputs = { readonly [Name in CommandName]: Parameters<Commands[Name]> };
/** The value that each command returns on success. */
export type CommandResults = ResultsOf<Commands>;
/** The failures of all commands. */
export type CommandErrors = ErrorsOf<Commands>;

export interface InspectedSoul extends NaraPreview {
  readonly bondValid: boolean;
  /** True if this is the soul of the current nara. */
  readonly same: boolean;
}

/** A nara that the user may sign in to. */
export interface IncomingNara extends InspectedSoul {
  readonly soul: string;
  /** The nickname according to the link or file, which anybody can forge. */
  readonly nickname: string | undefined;
  /** The name of the current nara, if it is a different one and has been used. */
  readonly replaces: string | undefined;
}

export interface ReplacedNara extends InspectedSoul {
  readonly summary: Result<UserDataSummary, StorageError>;
  readonly replacedAtMs: number;
  /** True if the server has erased the nara, so that it can only be saved or removed. */
  readonly isErased: boolean;
}

interface ArchiveEntry extends ReplacedSoul {
  readonly identity: Identity;
}

const backupSchema = v.object({
  soul: shortText,
  name: shortText,
  userData: v.optional(v.string()),
});
const backupSourceSchema = v.object({
  text: v.string(),
  fileName: shortText,
  fileSize: v.optional(v.number()),
  name: shortText,
});

export type CommandDeps = StoredUserDataDeps & Pick<NaraRunnerDeps, "random" | "mint" | "store">;

export function createHostCommands(runner: NaraRunner, deps: CommandDeps) {
  const { random, store } = deps;

  const queued = queuedCommandsOf(runner);

  const describeSoul = (identity: Identity): InspectedSoul => {
    const current = runner.identity();
    const same = current.ok && isSameIdentity(identity, current.value);
    return { ...previewOf(identity), bondValid: identity.bondValid, same };
  };

  /**
   * Returns the identity that a rename would produce. A neighbour's name is rejected, because other
   * naras have already bound that name to the neighbour's key.
   */
  const resolveRename = async (input: string) => {
    const current = runner.identity();
    if (!current.ok) return current;
    const next = renamedIdentity(current.value, input.trim());
    if (!next.ok) return next;
    const { name, id } = next.value;
    for (const ended of [await store.isErased(next.value), await store.isSignedOut(next.value)]) {
      if (!ended.ok) return ended;
      if (ended.value) return err({ code: "name-used-before", name });
    }
    const nara = runner.nara();
    const neighbours = nara.ok ? nara.value.view().neighbours : [];
    return neighbours.some((neighbour) => neighbour.name === name && neighbour.id !== id)
      ? err({ code: "name-taken", name })
      : next;
  };

  const validateBackup = ({ soul, name, userData }: Backup) => {
    const identity = identityOf({ soul: soul.trim(), name: name.trim() });
    if (!identity.ok || userData === undefined) return identity;
    const parsed = parseSnapshot(userData, deps.naraFactory.publicKeyOf(identity.value));
    if (!parsed.ok) return parsed;
    const nickname = findNickname(parsed.value.records);
    return ok({ ...identity.value, nickname });
  };

  /** Returns whether the user has neither made anything with this nara nor returned to it. */
  const isCurrentUnused = async (): Promise<boolean> => {
    const nara = runner.nara();
    if (!nara.ok || !(await nara.value.userData.load()).ok) return false;
    const { sync, plant, outbox } = nara.value.view();
    return !sync.hasUserData && plant?.steps === 0 && outbox?.length === 0;
  };

  const describeFound = async (found: LabelledIdentity): Promise<IncomingNara> => {
    const [inspected, current] = [describeSoul(found), runner.identity()];
    const replacesUsed = current.ok && !inspected.same && !(await isCurrentUnused());
    const stored = await summariseUserData(deps, found);
    return {
      ...inspected,
      soul: found.soulText,
      nickname: found.nickname ?? (stored.ok ? stored.value.nickname : undefined),
      replaces: replacesUsed ? current.value.name : undefined,
    };
  };

  /**
   * Returns the replaced naras that can be restored. Excludes the current nara, which is in the
   * list if it was replaced and restored earlier.
   */
  const readArchive = async () => {
    const souls = await store.readReplaced();
    if (!souls.ok) return souls;
    return ok<readonly ArchiveEntry[]>(
      souls.value.flatMap((replaced) => {
        const identity = identityOf(replaced);
        if (!identity.ok || describeSoul(identity.value).same) return [];
        return [{ ...replaced, identity: identity.value }];
      }),
    );
  };

  /** Returns the replaced nara with this id, or the newest one if no id is given. */
  const findReplaced = async (id: string | undefined) => {
    const archive = await readArchive();
    if (!archive.ok) return archive;
    const found = archive.value.find(({ identity }) => id === undefined || identity.id === id);
    return found === undefined ? err({ code: "already-removed" }) : ok(found);
  };

  /** Deletes a replaced nara's data, unless this device has its key under another name too. */
  const deleteUnsharedData = async (removed: Identity) => {
    const [current, archive] = [runner.identity(), await readArchive()];
    if (!current.ok && runner.state().status !== "no-nara") return current;
    if (!archive.ok) return archive;
    const { publicKeyOf } = deps.naraFactory;
    const others = archive.value.map(({ identity }) => identity);
    const isShared = (current.ok ? [current.value, ...others] : others).some(
      (other) => !isSameIdentity(other, removed) && publicKeyOf(other) === publicKeyOf(removed),
    );
    return isShared ? ok(undefined) : deleteUserData(deps, removed);
  };

  /** Deletes a nara that is not running from this device. Its soul goes last, so the user can retry. */
  const remove = async (identity: Identity) => {
    const deleted = await deleteUnsharedData(identity);
    return deleted.ok ? store.removeReplaced(namedSoulOf(identity)) : deleted;
  };

  const removeReplaced = async (id: string, erases: boolean) => {
    const replaced = await findReplaced(id);
    if (!replaced.ok) return replaced;
    const { identity, settings } = replaced.value;
    const erased = erases ? await runner.eraseReplaced(identity, settings) : ok(undefined);
    const removed = erased.ok ? await remove(identity) : erased;
    return removed.ok ? ok(deps.naraFactory.publicKeyOf(identity)) : removed;
  };

  const rename = async (name: string, erasesCurrent: boolean) => {
    const [current, next] = [runner.identity(), await resolveRename(name)];
    if (!current.ok) return current;
    if (!next.ok) return next;
    const copied = await copyForRename(deps, current.value, next.value);
    const changed = copied.ok ? await runner.changeIdentity(next.value, { erasesCurrent }) : copied;
    const nara = runner.nara();
    // A nara that the user has named is worth backing up. `addCookieKey` turns on the backup to
    // the server. `storage.state()` reports any failure.
    if (changed.ok && nara.ok) await nara.value.addCookieKey();
    return changed.ok && erasesCurrent ? remove(current.value) : changed;
  };

  const backupOf = async (identity: Identity) => {
    const nara = runner.nara();
    // A running nara has its data in memory, even if the database has failed.
    const isRunning = nara.ok && describeSoul(identity).same;
    const userData = await (isRunning
      ? nara.value.exportUserData()
      : exportUserData(deps, identity));
    const text = formatBackup({
      ...namedSoulOf(identity),
      userData: userData.ok ? userData.value : undefined,
    });
    return { name: identity.name, text, hasUserData: userData.ok };
  };

  return {
    ...createCommonCommands(runner, deps),
    /** Describes how the nara would look under a new name, without changing anything. */
    previewRename: queued([shortText], async (name: string) => {
      const next = await resolveRename(name);
      return next.ok ? ok(describeSoul(next.value)) : next;
    }),
    /** Replaces the nara with a new nara, which has the new name and therefore a new key. */
    rename: queued([shortText], (name: string) => rename(name, false)),
    /** Like `rename`, but erases the old nara instead of archiving it. */
    renameAndErase: queued([shortText], (name: string) => rename(name, true)),
    exportSoul: queued([], () => {
      const current = runner.identity();
      return current.ok ? ok(namedSoulOf(current.value)) : current;
    }),
    /**
     * Returns the backup file of the replaced nara with this id, or of the current nara
     * if no id is given. The nara need not be running.
     */
    exportBackup: queued([v.optional(shortText)], async (id: string | undefined) => {
      if (id === undefined) {
        const current = runner.identity();
        return current.ok ? ok(await backupOf(current.value)) : current;
      }
      const replaced = await findReplaced(id);
      return replaced.ok ? ok(await backupOf(replaced.value.identity)) : replaced;
    }),
    /** Finds the soul, the name and the user data in a file or in pasted text. */
    readBackup: command({
      takes: [backupSourceSchema],
      sends: false,
      run: async (source: BackupSource) => {
        const { readBackup } = await watchDownload(import("./backup-reader.ts"));
        return readBackup(source, deps.naraFactory.publicKeyOf);
      },
    }),
    /** Validates and describes a backup, without importing it. */
    inspectSoul: queued([backupSchema], async (backup: Backup) => {
      const identity = validateBackup(backup);
      return identity.ok ? ok(await describeFound(identity.value)) : identity;
    }),
    /** Signs in to a nara, and merges its user data, if given. The current nara is archived. */
    importSoul: queued([backupSchema], async (backup: Backup) => {
      const next = validateBackup(backup);
      const changed = next.ok ? await runner.changeIdentity(next.value, { isSignIn: true }) : next;
      if (!changed.ok || backup.userData === undefined) return changed;
      const nara = runner.nara();
      return nara.ok ? nara.value.importUserData(backup.userData) : nara;
    }),
    /** Lists the replaced naras, newest first. */
    listReplacedNaras: queued([], async () => {
      const archive = await readArchive();
      if (!archive.ok) return archive;
      const naras: ReplacedNara[] = [];
      for (const { identity, replacedAtMs } of archive.value) {
        const isErased = await store.isErased(identity);
        if (!isErased.ok) return isErased;
        const summary = await summariseUserData(deps, identity);
        naras.push({ ...describeSoul(identity), summary, replacedAtMs, isErased: isErased.value });
      }
      return ok<readonly ReplacedNara[]>(naras);
    }),
    /**
     * Restores the replaced nara with this id, or the newest one if no id is given. The current
     * nara is archived in its place.
     */
    bringBackReplaced: queued([v.optional(shortText)], async (id: string | undefined) => {
      const replaced = await findReplaced(id);
      if (!replaced.ok) return replaced;
      const { identity, settings } = replaced.value;
      return runner.changeIdentity(identity, { settings });
    }),
    /** Deletes a replaced nara from this device. Returns the key under which pages store its drafts. */
    removeReplaced: queued([shortText], (id: string) => removeReplaced(id, false)),
    /** Like `removeReplaced`, but first erases the nara on its server. */
    eraseReplaced: queued([shortText], (id: string) => removeReplaced(id, true)),
    /** Decrypts a soul with a link code or a recovery key, without storing it. */
    unwrapSoul: queued([shortText, shortText], async (key: string, wrappedSoul: string) => {
      const identity = unwrapSoul(wrappedSoul, key, random);
      if (identity === undefined) return err({ code: "invalid-wrapped-soul" });
      return ok(await describeFound(identity));
    }),
    /** Gives the nara a generated name in place of one that is taken. */
    takeNextName: queued([], runner.takeNextName),
    useHere: queued([], runner.useHere),
    signOut: queued([], () => runner.signOut()),
    erase: queued([], runner.erase),
    goToVillage: queued([v.optional(shortText)], runner.goToVillage),
    changeSetting: queued([settingChange], runner.changeSetting),

    /**
     * Persists the nara again after the browser has cleared its storage. The outcome is reported
     * through the host's state.
     */
    storeAgain: command({
      takes: [],
      sends: false,
      run: async () => ok(await deps.storage.storeAgain()),
    }),
  };
}
