/** The command `nara-tab relay`. */

import { limits } from "./base/limits.ts";
import { relayOptionTable } from "./options/option-table.ts";
import { parseRelayOptions } from "./options/options.ts";
import {
  type DaemonPorts,
  exitWithError,
  openLog,
  prepareCommandOrExit,
  runDaemon,
} from "./process/daemon.ts";

/** @param pageFolder the built web app. Required if the relay runs from its sources */
export async function runRelay(given: DaemonPorts, pageFolder?: string): Promise<void> {
  const ports = prepareCommandOrExit(
    { ...given, args: ["relay", ...given.args] },
    relayOptionTable,
  );
  if (ports === undefined) return;
  const command = parseRelayOptions(given.args, given.environment);
  if (!command.ok) return exitWithError(ports, command.error);
  if (command.value.type === "print") {
    ports.print(command.value.text);
    return ports.exit(0);
  }
  const { options } = command.value;
  const log = openLog(ports, command.value);
  const [{ startStandaloneRelay }, { banner }] = await Promise.all([
    import("./standalone.ts"),
    import("./process/banner.ts"),
  ]);
  const start = () => startStandaloneRelay(options, log, pageFolder);
  const relay = await runDaemon(ports, { options, log, stopMs: limits.server.stopMs, start });
  if (relay !== undefined)
    ports.print(banner(relay, options, { program: "relay" }, ports.completeAdvice));
}
