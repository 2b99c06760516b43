/** The command `nara-tab health`, which is the health check of the Docker image. */

import { err, ok, type Result } from "../../nara/base/result.ts";
import { toSingleLine } from "../../relay/base/log.ts";
import { parseRelayOptions } from "../../relay/options/options.ts";
import { addressesOf } from "../../relay/process/banner.ts";
import type { DaemonPorts } from "../../relay/process/daemon.ts";
import { parseOptions } from "../options/options.ts";
import { createProbeClient } from "./client.ts";
import { findServerCall, type ServerCall } from "./server-process.ts";

const helpText = `Usage: nara-tab health [relay] [options]
Requests /healthz from the server or relay that these options would start.
Exits with 0 if it responds, and otherwise with 1.

Without arguments, on Linux, it uses the options of the server or relay that is
running in the working directory.`;

/**
 * Resolves with the exit code.
 * @param script the path by which the program was called, as in `process.argv[1]`
 */
export async function runHealthCheck(
  ports: Pick<DaemonPorts, "args" | "environment" | "print" | "printError">,
  script: string,
): Promise<number> {
  const call = ports.args.length === 0 ? (findServerCall(script) ?? ports) : ports;
  const result = await checkHealth(call);
  if (result.ok) ports.print(result.value);
  else ports.printError(`nara-tab: ${toSingleLine(result.error)}`);
  return result.ok ? 0 : 1;
}

/** Resolves with the text to print. */
async function checkHealth({ args, environment }: ServerCall): Promise<Result<string>> {
  const command =
    args[0] === "relay"
      ? parseRelayOptions(args.slice(1), environment)
      : parseOptions(args, environment);
  if (!command.ok) return command;
  if (command.value.type === "print")
    return ok(command.value.isHelp ? helpText : command.value.text);
  const { options } = command.value;
  if (options.port === 0) return err("the health check needs a fixed port, not port 0");
  const { origin } = new URL(addressesOf(options, options.port, []).url);
  // The certificate is for the public name, not for this address, and the request holds no secret.
  const result = await createProbeClient({ origin, rejectUnauthorized: false }).request("/healthz");
  if (!result.ok) return err(`${origin} does not respond (${result.error.message})`);
  const { status, isFresh } = result.value;
  if (status !== 200) return err(`${origin} responds with status ${status}`);
  return isFresh ? ok(`${origin} is healthy.`) : err(`another program responds at ${origin}`);
}
