/**
 * The command `nara-tab doctor URL`, which checks a deployment from outside, through the same
 * proxies as its users. The server's side is src/relay/web/diagnostics.ts.
 */

import { parseArgs } from "node:util";
import { createSystemClock } from "../../adapters/clock.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { hasCanonicalHost } from "../../relay/base/network-address.ts";
import type { DaemonPorts } from "../../relay/process/daemon.ts";
import { checkClientIp } from "./client-ip-check.ts";
import { contactDeployment, type Deployment, type DoctorClock } from "./deployment.ts";
import { checkCaching, checkFiles } from "./file-checks.ts";
import { checkEmbeds, checkHeaders, checkMetrics, checkRequests } from "./request-checks.ts";
import {
  checkBroker,
  checkClock,
  checkMesh,
  checkPublicUrl,
  checkStorage,
} from "./server-checks.ts";
import { skip, type Verdict } from "./verdict.ts";
import { checkIdleTimeout, checkPlaza, checkTunnel, idleS } from "./web-socket-checks.ts";

const checks: Readonly<Record<string, (deployment: Deployment) => Verdict | Promise<Verdict>>> = {
  "public URL": checkPublicUrl,
  broker: checkBroker,
  plaza: checkPlaza,
  tunnel: checkTunnel,
  files: checkFiles,
  caching: checkCaching,
  headers: checkHeaders,
  requests: checkRequests,
  embeds: checkEmbeds,
  metrics: checkMetrics,
  "client IP": checkClientIp,
  clock: checkClock,
  storage: checkStorage,
  mesh: ({ diagnostics }) => checkMesh(diagnostics),
  timeout: checkIdleTimeout,
};

const helpText = `Usage: nara-tab doctor URL [options]
Checks a server or relay from outside, at the URL that users open. Creates no user.
Each check is ok, warn, FAIL or skip (not checked). Exits with 1 if one fails.

  --header "NAME: VALUE"  send a header, such as the cookie of a login proxy; repeatable
  --quick                 skip the check of the proxy's timeout, which takes ${idleS} s
  --help                  show this help and exit

To trust a private CA, name its PEM file in the environment variable NODE_EXTRA_CA_CERTS.`;

/** Resolves with the exit code. */
export async function runDoctor(
  {
    launcher,
    args,
    print,
    printError,
  }: Pick<DaemonPorts, "launcher" | "args" | "print" | "printError">,
  clock: DoctorClock = createSystemClock(),
): Promise<number> {
  if (args.includes("--help")) {
    print(helpText);
    return 0;
  }
  const parsed = parseDoctorArgs(args);
  if (!parsed.ok) {
    printError(`nara-tab: ${parsed.error} (see \`${launcher} doctor --help\`)`);
    return 1;
  }
  const { url, headers, isQuick } = parsed.value;
  let exitCode = 0;
  const printVerdict = (name: string, { status, text }: Verdict): void => {
    if (status === "FAIL") exitCode = 1;
    // The text quotes the remote side, which must not control the terminal.
    print(`${status.padEnd(6)}${name.padEnd(12)}${text.replace(/[\p{C}\s]+/gu, " ")}`);
  };

  const { https, server, deployment } = await contactDeployment(url, headers, clock);
  printVerdict("HTTPS", https);
  printVerdict("server", server);
  for (const [name, check] of Object.entries(checks)) {
    if (deployment === undefined) printVerdict(name, skip("Not checked."));
    else if (isQuick && check === checkIdleTimeout)
      printVerdict(name, skip("Not checked (--quick)."));
    else printVerdict(name, await check(deployment));
  }
  return exitCode;
}

interface DoctorArgs {
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  readonly isQuick: boolean;
}

function parseDoctorArgs(args: readonly string[]): Result<DoctorArgs> {
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: { header: { type: "string", multiple: true }, quick: { type: "boolean" } },
    });
    const [text = ""] = positionals;
    if (
      positionals.length !== 1 ||
      !/^https?:\/\//i.test(text) ||
      !URL.canParse(text) ||
      !hasCanonicalHost(text)
    )
      return err("doctor needs one URL, such as https://nara.example");
    const url = new URL(text);
    const headers = new Headers();
    if (url.username !== "") {
      const credentials = Buffer.from(decodeURIComponent(`${url.username}:${url.password}`));
      headers.set("authorization", `Basic ${credentials.toString("base64")}`);
    }
    for (const header of values.header ?? []) {
      const [, name, value = ""] = /^([\w-]+):([ -~]*)$/.exec(header) ?? [];
      if (name === undefined) return err('--header must have the form "NAME: VALUE"');
      headers.append(name, value);
    }
    return ok({ url, headers: Object.fromEntries(headers), isQuick: values.quick === true });
  } catch (error) {
    return err(errorMessage(error).replace(/\. .*/s, ""));
  }
}
