/** How the host carries out each command of a page (commands.ts). */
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
import { parseSnapshot } from "../../nara/services/user-data/backup.ts";
import type { Details } from "../../nara/view/details.ts";
import type {
  CommandInputs,
  CommandName,
  CommandResults,
  HostCommandName,
  InspectedSoul,
} from "../commands.ts";
import type { HostedNara } from "../hosted-nara/hosted-nara.ts";
import { isHostCommand } from "../parse-to-host.ts";
import { exportEvents, importEvents } from "../storage/event-files.ts";
import { isSameIdentity, recentlyReplaced } from "../storage/soul-store.ts";
import { copyForRename, summariseUserData } from "../storage/stored-user-data.ts";
import type { NaraRunner, NaraRunnerParts } from "./nara-runner.ts";
import { filterResult } from "./stranger-filter.ts";

type CommandOutcome<Result> = Outcome<Result> | Promise<Outcome<Result>>;

export type CommandHandlers<Names extends CommandName = CommandName> = {
  readonly [Name in Names]: (input: CommandInputs[Name]) => CommandOutcome<CommandResults[Name]>;
};

/** @returns a function that carries out a command with the input from `parseToHost` */
export function createCommandHandler(
  runner: NaraRunner,
  parts: Pick<
    NaraRunnerParts,
    "clock" | "random" | "storage" | "store" | "texts" | "maker" | "log"
  >,
): (name: string, input: unknown) => CommandOutcome<unknown> {
  const { clock, random, store, texts } = parts;

  /** For commands that change which nara runs, or its settings. They run one after the other. */
  const inTurn =
    <Input, Result>(work: (input: Input) => Promise<Outcome<Result>>) =>
    async (input: Input): Promise<Outcome<Result>> => {
      const answer = await runner.inTurn(() => work(input));
      return answer ?? refuse(texts().host.error);
    };

  /** For commands that need a running nara. They run immediately. */
  const atOnce =
    <Input, Result>(work: (nara: HostedNara, input: Input) => CommandOutcome<Result>) =>
    async (input: Input): Promise<Outcome<Result>> => {
      const nara = runner.nara();
      return nara.ok ? work(nara.value, input) : nara;
    };

  /** The same, but after all earlier changes. Later commands do not wait for it. */
  const afterChanges =
    <Input, Result>(work: (nara: HostedNara, input: Input) => CommandOutcome<Result>) =>
    async (input: Input): Promise<Outcome<Result>> => {
      await runner.inTurn(async () => {});
      return atOnce(work)(input);
    };

  /** For what the person does to others now. It must not seem to succeed, or blame a neighbour. */
  const whileConnected = async <Result>(nara: HostedNara, work: () => CommandOutcome<Result>) => {
    const notConnected = refuse(texts().refusals.notConnected);
    if (!(await nara.reachesOthers())) return notConnected;
    const result = await work();
    // The connection may have died meanwhile.
    return result.ok || (await nara.reachesOthers()) ? result : notConnected;
  };

  const fromDetails = <Input, Result>(
    read: (details: Details, input: Input) => Result | Promise<Result>,
  ) => atOnce(async ({ recall }, input: Input) => accept(await read(recall.details, input)));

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

  const validateBackup = async ({ soul, name, userData }: CommandInputs["import-soul"]) => {
    const identity = identityOf({ soul: soul.trim(), name: name.trim() }, texts());
    if (!identity.ok || userData === undefined) return identity;
    const parsed = parseSnapshot(
      userData,
      (await parts.maker).publicKeyOf(identity.value),
      texts(),
    );
    return parsed.ok ? identity : parsed;
  };

  /** Those that can be brought back. The present nara may have been replaced and brought back before. */
  const replacedNaras = async () =>
    (await recentlyReplaced(store, msOf(clock.nowNs()))).flatMap((replaced) => {
      const identity = identityOf(replaced);
      if (!identity.ok || describeSoul(identity.value).same) return [];
      return [{ ...replaced, identity: identity.value }];
    });

  const handlers: CommandHandlers<HostCommandName> = {
    "preview-rename": inTurn(async ({ name }) => {
      const next = renamed(name);
      return next.ok ? accept(describeSoul(next.value)) : next;
    }),
    rename: inTurn(async ({ name }) => {
      const [present, next] = [runner.identity(), renamed(name)];
      if (!present.ok) return present;
      if (!next.ok) return next;
      const copied = await copyForRename(parts, present.value, next.value);
      const changed = copied.ok ? await runner.changeIdentity(next.value) : copied;
      const nara = runner.nara();
      // Choosing a name starts sync. If this write fails, the state of the storage says so.
      if (changed.ok && nara.ok) await nara.value.addCookieKey();
      return changed;
    }),
    "export-soul": inTurn(async () => {
      const present = runner.identity();
      if (!present.ok) return present;
      return accept({ soul: present.value.soulText, name: present.value.name });
    }),
    "store-again": async () => accept(await parts.storage.storeAgain()),
    "inspect-soul": inTurn(async (backup) => {
      const identity = await validateBackup(backup);
      return identity.ok ? accept(describeSoul(identity.value)) : identity;
    }),
    "import-soul": inTurn(async (backup) => {
      const next = await validateBackup(backup);
      const changed = next.ok ? await runner.changeIdentity(next.value) : next;
      if (!changed.ok || backup.userData === undefined) return changed;
      const nara = runner.nara();
      return nara.ok ? nara.value.importUserData(backup.userData) : nara;
    }),
    "sign-in": inTurn(async (soul) => {
      const next = identityOf(soul, texts());
      return next.ok ? runner.changeIdentity(next.value, { discardsNewborn: true }) : next;
    }),
    "start-anew": inTurn(() => runner.changeIdentity(mintIdentity(random.bytes(32)))),
    "replaced-naras": inTurn(async () =>
      accept(
        await Promise.all(
          (await replacedNaras()).map(async ({ identity, replacedAtMs, isPinned }) => ({
            ...describeSoul(identity),
            ...(await summariseUserData(parts, identity)),
            replacedAtMs,
            ...(isPinned && { isPinned }),
          })),
        ),
      ),
    ),
    "bring-back-replaced": inTurn(async ({ id }) => {
      const replaced = (await replacedNaras()).find(
        ({ identity }) => id === undefined || identity.id === id,
      );
      if (replaced === undefined) return refuse(texts().host.tooLate);
      return runner.changeIdentity(replaced.identity, {
        continuation: { settings: replaced.settings },
      });
    }),
    "use-here": inTurn(runner.useHere),
    "sign-out": inTurn(runner.signOut),
    erase: inTurn(runner.erase),
    "go-to-village": inTurn(({ village }) => runner.goToVillage(village)),
    "wrap-soul": inTurn(async ({ key }) => {
      const present = runner.identity();
      return present.ok ? accept(wrapSoul(present.value, key, random)) : present;
    }),
    "unwrap-soul": inTurn(async ({ key, wrappedSoul }) => {
      const identity = unwrapSoul(wrappedSoul, key, random);
      if (identity === undefined) return refuse(texts().host.badWrappedSoul);
      return accept({ ...describeSoul(identity), soul: identity.soulText });
    }),
    "change-setting": inTurn(runner.changeSetting),

    "write-note": afterChanges(({ stash }, { text }) => stash.write(text)),
    "read-note": afterChanges(({ stash }) =>
      accept({ note: stash.note() ?? null, earlier: stash.earlier() ?? null }),
    ),
    "send-postcard": afterChanges((nara, { message }) => {
      const state = runner.state();
      const isReadOnly = state.status === "running" && state.view.preferences.readOnly;
      return isReadOnly ? refuse(texts().refusals.readOnly) : nara.outbox.send(message);
    }),
    "discard-postcard": afterChanges((nara, { message }) => nara.outbox.discard(message)),
    "propose-checkpoint": afterChanges((nara) => whileConnected(nara, nara.checkpoints.ask)),
    "export-events": afterChanges(async (nara) => {
      const events = nara.memories();
      return accept({ dump: await exportEvents(events, clock), events: events.length });
    }),
    "import-events": afterChanges(async (nara, { dump }) => {
      const stillRuns = (): boolean => {
        const running = runner.nara();
        return running.ok && running.value === nara;
      };
      return importEvents(dump, nara, stillRuns, texts());
    }),

    "last-visit": afterChanges(async ({ visits }) => accept(await visits.last())),

    checkpoints: fromDetails((details, { name }) => details.checkpoints(name)),
    recall: fromDetails((details, query) => details.page(query)),
    event: fromDetails((details, { id }) => details.event(id) ?? null),
    beliefs: fromDetails((details, { name, agoMs }) => details.beliefs(name, agoMs)),
    acquaintance: fromDetails((details, { name }) => details.acquaintance(name)),
    life: fromDetails((details, { name }) => details.life(name)),
    distances: fromDetails((details) => details.distances()),
    clout: fromDetails((details) => details.clout()),
  };

  const askService = (name: string) =>
    afterChanges((nara, args: unknown) => {
      const command = nara.commands.get(name);
      if (command === undefined) return refuse(`There is no command “${name}”.`);
      return command.sends ? whileConnected(nara, () => command.run(args)) : command.run(args);
    });

  return async (name, input) => {
    const result = await (isHostCommand(name) ? handlers[name] : askService(name))(input as never);
    const nara = runner.nara();
    if (!result.ok || !nara.ok) return result;
    return accept(filterResult(name, result.value, nara.value.strangers));
  };
}
