/** Runs the commands that pages send: those of the host, and those of the nara's services. */
import { wrapSoul } from "../../app/base/ciphers.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import {
  type CommandError,
  checkedCommands,
  command,
  type SchemasOf,
  type ServiceApi,
  shortText,
} from "../../nara/runtime/service-api.ts";
import type { HostedNara } from "../hosted-nara/hosted-nara.ts";
import type { NaraRunner } from "./nara-runner.ts";
import type { NaraRunnerDeps } from "./runner-startup.ts";

type CommandResult = Result<unknown, Failure>;

/**
 * Returns a function that validates untrusted arguments, and runs the host command or service
 * command with the given name.
 */
export function createDispatcher(
  runner: NaraRunner,
  commands: NonNullable<ServiceApi["commands"]>,
) {
  const hostCommands = checkedCommands([{ commands }], () => false);

  /**
   * Runs a command that sends to other naras. Returns a connection error if this nara is offline.
   */
  const whileConnected = async (nara: HostedNara, run: () => Promise<CommandResult>) => {
    const notConnected = err({ code: "not-connected" });
    if (!(await nara.canReachPeers())) return notConnected;
    const result = await run();
    // After a failure, check again, because the connection may have died during the command.
    return result.ok || (await nara.canReachPeers()) ? result : notConnected;
  };

  return async (name: string, args: unknown): Promise<CommandResult> => {
    const hostCommand = hostCommands.get(name);
    if (hostCommand !== undefined) return hostCommand.run(args);
    // Wait for queued changes, which may replace the nara. The command itself runs outside the
    // queue, so it does not block later commands.
    await runner.settled();
    const nara = runner.nara();
    if (!nara.ok) return nara;
    const found = nara.value.commands.get(name);
    if (found === undefined) return err({ code: "unexpected", detail: `no command “${name}”` });
    return found.sends ? whileConnected(nara.value, () => found.run(args)) : found.run(args);
  };
}

/**
 * Returns a function that declares a command which runs in the runner's serial queue, as every
 * command that accesses the soul or the settings must.
 */
export const queuedCommandsOf =
  (runner: NaraRunner) =>
  <Args extends readonly unknown[], Outcome extends CommandResult>(
    takes: SchemasOf<Args>,
    run: (...args: Args) => Outcome | Promise<Outcome>,
  ) =>
    command<Args, Promise<Outcome | Result<never, CommandError>>>({
      takes,
      sends: false,
      run: async (...args) =>
        (await runner.enqueue(async () => run(...args))) ?? err({ code: "unexpected" }),
    });

/** Creates the commands of every host. A guest's host has no others. */
export function createCommonCommands(
  runner: NaraRunner,
  { random, mint }: Pick<NaraRunnerDeps, "random" | "mint">,
) {
  const queued = queuedCommandsOf(runner);
  return {
    /** Replaces the stored soul with a newly minted one. */
    startAnew: queued([], () => runner.changeIdentity(mint())),
    /**
     * Encrypts the soul for transfer to another device. `key` is the link code that the user enters
     * there.
     */
    wrapSoul: queued([shortText], (key: string) => {
      const [current, nara] = [runner.identity(), runner.nara()];
      // A guest's view has no preferences.
      const nickname = nara.ok ? nara.value.view().preferences?.nickname : undefined;
      return current.ok ? ok(wrapSoul({ ...current.value, nickname }, key, random)) : current;
    }),
  };
}
