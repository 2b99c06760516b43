/**
 * The commands that only a host can carry out, because they choose, store or replace the soul and its
 * settings. They are declared like those of services, and one dispatcher runs both kinds.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { auraOf } from "../../nara/identity/aura.ts";
import {
  type Identity,
  identityOf,
  mintIdentity,
  renamedIdentity,
} from "../../nara/identity/identity.ts";
import { unwrapSoul, wrapSoul } from "../../nara/identity/seal.ts";
import {
  checkedCommands,
  command,
  type SchemasOf,
  shortText,
} from "../../nara/runtime/service-api.ts";
import { parseSnapshot } from "../../nara/services/backup.ts";
import type { ServiceCommands } from "../../nara/services/service-list.ts";
import type { NaraLooks } from "../../nara/view/view.ts";
import type { DeviceCommands, HostedNara } from "../hosted-nara/hosted-nara.ts";
import { settingChange } from "../storage/settings.ts";
import {
  isSameIdentity,
  type NamedSoul,
  namedSoulOf,
  recentlyReplaced,
} from "../storage/soul-store.ts";
import {
  copyForRename,
  type StoredUserDataDeps,
  summariseUserData,
} from "../storage/stored-user-data.ts";
import type { NaraRunner, NaraRunnerDeps } from "./nara-runner.ts";

type HostCommands = ReturnType<typeof createHostCommands>;
type Commands = ServiceCommands &
  DeviceCommands & {
    readonly [Name in keyof HostCommands]: HostCommands[Name]["run"];
  };

export type CommandName = keyof Commands;
/** The arguments of each command. */
export type CommandInputs = { readonly [Name in CommandName]: Parameters<Commands[Name]> };
/** The result of each command, unless it is refused. */
export type CommandResults = {
  readonly [Name in CommandName]: Extract<
    Awaited<ReturnType<Commands[Name]>>,
    { ok: true }
  >["value"];
};

export interface InspectedSoul extends Pick<NaraLooks, "name" | "id" | "aura" | "personality"> {
  readonly bondValid: boolean;
  /** It is the soul of the present nara. */
  readonly same: boolean;
}

export interface ReplacedNara extends InspectedSoul {
  /** "" for none. */
  readonly nickname: string;
  readonly friendCount: number;
  readonly replacedAtMs: number;
  /** It does not expire. */
  readonly isPinned?: boolean;
}

const soulSchema = v.object({ soul: shortText, name: shortText });
/** `name` "" stands for the name that the soul itself generates. `userData` is from `exportUserData`. */
const backupSchema = v.object({ ...soulSchema.entries, userData: v.optional(v.string()) });
type Backup = v.InferOutput<typeof backupSchema>;

type CommandDeps = StoredUserDataDeps & Pick<NaraRunnerDeps, "random">;
type MaybeAsync<Result> = Outcome<Result> | Promise<Outcome<Result>>;

/** Returns a function that runs a command of the host or of a service, with unchecked arguments. */
export function createDispatcher(runner: NaraRunner, deps: CommandDeps) {
  const { texts } = deps;
  const hostCommands = checkedCommands(
    [{ commands: createHostCommands(runner, deps) }],
    texts,
    () => false,
  );

  /** For what the user does to others now. It must not seem to succeed, or blame a neighbour. */
  const whileConnected = async (nara: HostedNara, run: () => MaybeAsync<unknown>) => {
    const notConnected = refuse(texts().refusals.notConnected);
    if (!(await nara.reachesOthers())) return notConnected;
    const result = await run();
    // The connection may have died meanwhile.
    return result.ok || (await nara.reachesOthers()) ? result : notConnected;
  };

  return async (name: string, args: unknown): Promise<Outcome<unknown>> => {
    const hostCommand = hostCommands.get(name);
    if (hostCommand !== undefined) return hostCommand.run(args);
    // It goes to the nara that runs after all earlier changes. Later commands do not wait for it.
    await runner.settled();
    const nara = runner.nara();
    if (!nara.ok) return nara;
    const found = nara.value.commands.get(name);
    if (found === undefined) return refuse(`There is no command “${name}”.`);
    return found.sends ? whileConnected(nara.value, () => found.run(args)) : found.run(args);
  };
}

export function createHostCommands(runner: NaraRunner, deps: CommandDeps) {
  const { clock, random, store, texts } = deps;

  /** Commands that read or change the soul or the settings run in the runner's serial queue. */
  const queued = <Args extends readonly unknown[], Result>(
    takes: SchemasOf<Args>,
    run: (...args: Args) => MaybeAsync<Result>,
  ) =>
    command<Args, Result>({
      takes,
      sends: false,
      run: async (...args) =>
        (await runner.enqueue(async () => run(...args))) ?? refuse(texts().host.error),
    });

  const describeSoul = (identity: Identity): InspectedSoul => {
    const { name, id, personality, bondValid } = identity;
    const present = runner.identity();
    const same = present.ok && isSameIdentity(identity, present.value);
    return { name, id, personality, aura: auraOf({ ...identity, uptimeS: 0 }), bondValid, same };
  };

  /** Others know a neighbour's name with its key, and would reject another nara with this name. */
  const renamed = (typed: string): Outcome<Identity> => {
    const present = runner.identity();
    if (!present.ok) return present;
    const next = renamedIdentity(present.value, typed.trim(), texts());
    if (!next.ok) return next;
    const { name, id } = next.value;
    const nara = runner.nara();
    const neighbours = nara.ok ? nara.value.view().neighbours : [];
    return neighbours.some((neighbour) => neighbour.name === name && neighbour.id !== id)
      ? refuse(texts().host.takenName(name))
      : next;
  };

  const validateBackup = async ({ soul, name, userData }: Backup) => {
    const identity = identityOf({ soul: soul.trim(), name: name.trim() }, texts());
    if (!identity.ok || userData === undefined) return identity;
    const parsed = parseSnapshot(userData, (await deps.maker).publicKeyOf(identity.value), texts());
    return parsed.ok ? identity : parsed;
  };

  /** Those that can be brought back. The present nara may have been replaced and brought back before. */
  const replacedNaras = async () =>
    (await recentlyReplaced(store, msOf(clock.nowNs()))).flatMap((replaced) => {
      const identity = identityOf(replaced);
      if (!identity.ok || describeSoul(identity.value).same) return [];
      return [{ ...replaced, identity: identity.value }];
    });

  return {
    /** Says how the nara would look under another name, and changes nothing. */
    previewRename: queued([shortText], (name: string) => {
      const next = renamed(name);
      return next.ok ? accept(describeSoul(next.value)) : next;
    }),
    /** Starts over under another name, with another key. */
    rename: queued([shortText], async (name: string) => {
      const [present, next] = [runner.identity(), renamed(name)];
      if (!present.ok) return present;
      if (!next.ok) return next;
      const copied = await copyForRename(deps, present.value, next.value);
      const changed = copied.ok ? await runner.changeIdentity(next.value) : copied;
      const nara = runner.nara();
      // Choosing a name starts sync. If this write fails, the state of the storage says so.
      if (changed.ok && nara.ok) await nara.value.addCookieKey();
      return changed;
    }),
    exportSoul: queued([], () => {
      const present = runner.identity();
      return present.ok ? accept(namedSoulOf(present.value)) : present;
    }),
    /** Says what importing a soul would do, and changes nothing. */
    inspectSoul: queued([backupSchema], async (backup: Backup) => {
      const identity = await validateBackup(backup);
      return identity.ok ? accept(describeSoul(identity.value)) : identity;
    }),
    /** Replaces the stored soul, and merges the user data of its backup. */
    importSoul: queued([backupSchema], async (backup: Backup) => {
      const next = await validateBackup(backup);
      const changed = next.ok ? await runner.changeIdentity(next.value) : next;
      if (!changed.ok || backup.userData === undefined) return changed;
      const nara = runner.nara();
      return nara.ok ? nara.value.importUserData(backup.userData) : nara;
    }),
    /** Replaces the stored soul too, but an empty newborn is discarded and cannot be brought back. */
    signIn: queued([soulSchema], (soul: NamedSoul) => {
      const next = identityOf(soul, texts());
      return next.ok ? runner.changeIdentity(next.value, { discardsNewborn: true }) : next;
    }),
    /** Mints a new soul in place of the stored one. */
    startAnew: queued([], () => runner.changeIdentity(mintIdentity(random.bytes(32)))),
    /** The naras that were replaced in the last day, the newest one first. */
    listReplacedNaras: queued([], async (): Promise<Outcome<readonly ReplacedNara[]>> => {
      const described = (await replacedNaras()).map(
        async ({ identity, replacedAtMs, isPinned }) => ({
          ...describeSoul(identity),
          ...(await summariseUserData(deps, identity)),
          replacedAtMs,
          ...(isPinned && { isPinned }),
        }),
      );
      return accept(await Promise.all(described));
    }),
    /** Brings back one of them, or the newest one without an id. The present nara joins the replaced ones. */
    bringBackReplaced: queued([v.optional(shortText)], async (id: string | undefined) => {
      const replaced = (await replacedNaras()).find(
        ({ identity }) => id === undefined || identity.id === id,
      );
      if (replaced === undefined) return refuse(texts().host.tooLate);
      return runner.changeIdentity(replaced.identity, {
        continuation: { settings: replaced.settings },
      });
    }),
    /** Encrypts the soul for another device that knows the link code. */
    wrapSoul: queued([shortText], (key: string) => {
      const present = runner.identity();
      return present.ok ? accept(wrapSoul(present.value, key, random)) : present;
    }),
    /** Decrypts a soul with a link code or a recovery key, and changes nothing. */
    unwrapSoul: queued([shortText, shortText], (key: string, wrappedSoul: string) => {
      const identity = unwrapSoul(wrappedSoul, key, random);
      if (identity === undefined) return refuse(texts().host.badWrappedSoul);
      return accept({ ...describeSoul(identity), soul: identity.soulText });
    }),
    useHere: queued([], runner.useHere),
    signOut: queued([], () => runner.signOut()),
    erase: queued([], runner.erase),
    goToVillage: queued([shortText], runner.goToVillage),
    changeSetting: queued([settingChange], runner.changeSetting),

    /** Stores the nara after the browser has deleted it. The state of the host says whether that worked. */
    storeAgain: command({
      takes: [],
      sends: false,
      run: async () => accept(await deps.storage.storeAgain()),
    }),
  };
}
