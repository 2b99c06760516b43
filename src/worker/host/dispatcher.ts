/** Runs the commands that pages send: those of the host, and those of the nara's services. */
import { wrapSoul } from "../../app/base/ciphers.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import {
  checkedCommands,
  command,
  type SchemasOf,
  type ServiceApi,
  shortText,
} from "../../nara/runtime/service-api.ts";
import type { HostedNara } from "../hosted-nara/hosted-nara.ts";
import type { NaraRunner } from "./nara-runner.ts";
import type { NaraRunnerDeps } from "./runner-startup.ts";

type DispatcherDeps = Pick<NaraRunnerDeps, "random" | "texts">;
type MaybeAsync<Output> = Result<Output> | Promise<Result<Output>>;

/**
 * Returns a function that validates untrusted arguments, and runs the host command or service
 * command with the given name.
 */
export function createDispatcher(
  runner: NaraRunner,
  { texts }: DispatcherDeps,
  commands: NonNullable<ServiceApi["commands"]>,
) {
  const hostCommands = checkedCommands([{ commands }], texts, () => false);

  /**
   * Runs a command that sends to other naras. Returns a connection error if this nara is offline.
   */
  const whileConnected = async (nara: HostedNara, run: () => MaybeAsync<unknown>) => {
    const notConnected = err(texts().commandErrors.notConnected);
    if (!(await nara.canReachPeers())) return notConnected;
    const result = await run();
    // After a failure, check again, because the connection may have died during the command.
    return result.ok || (await nara.canReachPeers()) ? result : notConnected;
  };

  return async (name: string, args: unknown): Promise<Result<unknown>> => {
    const hostCommand = hostCommands.get(name);
    if (hostCommand !== undefined) return hostCommand.run(args);
    // Wait for queued changes, which may replace the nara. The command itself runs outside the
    // queue, so it does not block later commands.
    await runner.settled();
    const nara = runner.nara();
    if (!nara.ok) return nara;
    const found = nara.value.commands.get(name);
    if (found === undefined) return err(`There is no command “${name}”.`);
    return found.sends ? whileConnected(nara.value, () => found.run(args)) : found.run(args);
  };
}

/**
 * Returns a function that declares a command which runs in the runner's serial queue, as every
 * command that accesses the soul or the settings must.
 */
export const queuedCommandsOf =
  (runner: NaraRunner, { texts }: DispatcherDeps) =>
  <Args extends readonly unknown[], Output>(
    takes: SchemasOf<Args>,
    run: (...args: Args) => MaybeAsync<Output>,
  ) =>
    command<Args, Output>({
      takes,
      sends: false,
      run: async (...args) =>
        (await runner.enqueue(async () => run(...args))) ?? err(texts().host.error),
    });

/** Creates the commands of every host. A guest's host has no others. */
export function createCommonCommands(runner: NaraRunner, deps: DispatcherDeps) {
  const { random } = deps;
  const queued = queuedCommandsOf(runner, deps);
  return {
    /** Replaces the stored soul with a newly minted one. */
    startAnew: queued([], () => runner.changeIdentity(mintIdentity(random.bytes(32)))),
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
