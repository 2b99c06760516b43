/** Reads the command line of the load test. */
import { parseArgs } from "node:util";
import { accept, errorMessage, type Outcome, refuse } from "../../src/nara/base/outcome.ts";

export interface LoadOptions {
  readonly visitors: number;
  readonly minutes: number;
  readonly servers: number;
  readonly realNaras: number;
  readonly arrivalS: number;
  readonly lettersPerHour: number;
  /** What happens to the servers, and in which minute. */
  readonly fault: { readonly type: "restart" | "kill"; readonly minute: number } | undefined;
  readonly villageSize: string | undefined;
  readonly profileFolder: string | undefined;
}

export const usage = `Usage: npm run load -- --visitors N --minutes M [OPTIONS]

Starts built servers and sends visitors to them, each from its own loopback address. Needs Linux.
A few visitors are real naras, which are measured. The others are light clients.
Later, naras publish only every four minutes. So a later minute needs a test of ten minutes.

  --visitors N          visitors, which stay until the end
  --minutes M           duration, from the first arrival
  --servers K           more than 1: with three NATS nodes and a round-robin proxy; needs nats-server (1)
  --real N              visitors that are real naras (10)
  --arrival SECONDS     time in which all visitors arrive (60, at most half of the duration)
  --letters N           letters that each visitor writes in an hour, on average (12)
  --restart-at MINUTE   stop all servers then, and start them again
  --kill-at MINUTE      kill one server and one NATS node then; needs --servers 2 or more
  --village-size N|off  for the servers
  --profile FOLDER      each server writes a profile of its processor time there
  --help                show this text`;

/** Each visitor needs an address of 127.2.0.0/16. */
const maxVisitors = 60_000;
const text = { type: "string" } as const;
const table = {
  ...{ visitors: text, minutes: text, servers: text, real: text, arrival: text, profile: text },
  ...{ "restart-at": text, "kill-at": text, "village-size": text },
  letters: text,
  help: { type: "boolean" },
} as const;

/** A refusal is one line for people. */
export function readLoadOptions(args: string[]): Outcome<LoadOptions | "help"> {
  try {
    const { values } = parseArgs({ args, options: table });
    if (values.help) return accept("help");
    const read = (name: keyof typeof table, least: number, most: number, usual?: number) => {
      const given = values[name] ?? usual;
      if (given === undefined) throw new Error(`--${name} is missing.`);
      if (given !== "" && Number(given) >= least && Number(given) <= most) return Number(given);
      throw new Error(`--${name} must be a number from ${least} to ${most}, not "${given}".`);
    };
    const readCount: typeof read = (name, ...bounds) => {
      if (Number.isInteger(read(name, ...bounds))) return read(name, ...bounds);
      throw new Error(`--${name} must be a whole number, not "${values[name]}".`);
    };
    const visitors = readCount("visitors", 1, maxVisitors);
    const minutes = read("minutes", 0.1, 24 * 60);
    const servers = readCount("servers", 1, 16, 1);
    const [type, other] = (["restart", "kill"] as const).filter((one) => `${one}-at` in values);
    if (other !== undefined) return refuse("Give either --restart-at or --kill-at.");
    if (type === "kill" && servers === 1) return refuse("--kill-at needs --servers 2 or more.");
    return accept({
      ...{ visitors, minutes, servers },
      realNaras: readCount("real", 0, visitors, Math.min(10, visitors)),
      arrivalS: read("arrival", 0, 60 * minutes, Math.min(60, 30 * minutes)),
      lettersPerHour: read("letters", 0, 3600, 12),
      fault: type && { type, minute: read(`${type}-at`, 0, minutes) },
      villageSize: values["village-size"],
      profileFolder: values.profile,
    });
  } catch (error) {
    return refuse(errorMessage(error));
  }
}
