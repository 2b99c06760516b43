/** Parses the command line of the load test. */
import { parseArgs } from "node:util";
import { err, errorMessage, ok, type Result } from "../../src/nara/base/result.ts";

export interface LoadOptions {
  readonly visitors: number;
  readonly minutes: number;
  readonly servers: number;
  readonly realNaras: number;
  readonly arrivalS: number;
  readonly lettersPerHour: number;
  /** The fault to inject into the servers, and the minute in which to inject it. */
  readonly fault: { readonly type: "restart" | "kill"; readonly minute: number } | undefined;
  readonly villageSize: string | undefined;
  readonly profileFolder: string | undefined;
  readonly checkout: string | undefined;
}

export const usage = `Usage: npm run load -- --visitors N --minutes M [OPTIONS]

Starts built servers and connects visitors to them, each from its own loopback address. Requires Linux.
A few visitors are real naras, which are measured. The others are light clients.
In steady state, naras publish only every four minutes, so run for ten minutes to measure it.

  --visitors N          number of visitors; all stay until the end
  --minutes M           duration, from the first arrival; unfinished work then has five more minutes
  --servers K           more than 1 adds three NATS nodes and a round-robin proxy; requires nats-server (1)
  --real N              number of visitors that are real naras (10)
  --arrival SECONDS     ramp-up time in which all visitors arrive (60, at most half of the duration)
  --letters N           average number of letters per visitor per hour (12)
  --restart-at MINUTE   restart all servers at this time
  --kill-at MINUTE      kill one server and one NATS node at this time; requires --servers 2 or more
  --village-size N|off  passed to the servers
  --profile FOLDER      write a CPU profile of each server to this folder
  --checkout FOLDER     run the server that is built there, to compare versions
  --help                show this text`;

/** Each visitor needs its own address in 127.2.0.0/16. */
const maxVisitors = 60_000;
const text = { type: "string" } as const;
const table = {
  visitors: text,
  minutes: text,
  servers: text,
  real: text,
  arrival: text,
  profile: text,
  checkout: text,
  "restart-at": text,
  "kill-at": text,
  "village-size": text,
  letters: text,
  help: { type: "boolean" },
} as const;

/** Parses the arguments. An error is a one-line message for the terminal. */
export function parseLoadOptions(args: string[]): Result<LoadOptions | "help"> {
  try {
    const { values } = parseArgs({ args, options: table });
    if (values.help) return ok("help");
    const read = (name: keyof typeof table, min: number, max: number, defaultValue?: number) => {
      const given = values[name] ?? defaultValue;
      if (given === undefined) throw new Error(`--${name} is missing.`);
      if (given !== "" && Number(given) >= min && Number(given) <= max) return Number(given);
      throw new Error(`--${name} must be a number from ${min} to ${max}, not "${given}".`);
    };
    const readCount: typeof read = (name, ...bounds) => {
      if (Number.isInteger(read(name, ...bounds))) return read(name, ...bounds);
      throw new Error(`--${name} must be a whole number, not "${values[name]}".`);
    };
    const visitors = readCount("visitors", 1, maxVisitors);
    const minutes = read("minutes", 0.1, 24 * 60);
    const servers = readCount("servers", 1, 16, 1);
    const [type, secondType] = (["restart", "kill"] as const).filter(
      (fault) => `${fault}-at` in values,
    );
    if (secondType !== undefined) return err("Give either --restart-at or --kill-at.");
    if (type === "kill" && servers === 1) return err("--kill-at needs --servers 2 or more.");
    return ok({
      visitors,
      minutes,
      servers,
      realNaras: readCount("real", 0, visitors, Math.min(10, visitors)),
      arrivalS: read("arrival", 0, 60 * minutes, Math.min(60, 30 * minutes)),
      lettersPerHour: read("letters", 0, 3600, 12),
      fault: type && { type, minute: read(`${type}-at`, 0, minutes) },
      villageSize: values["village-size"],
      profileFolder: values.profile,
      checkout: values.checkout,
    });
  } catch (error) {
    return err(errorMessage(error));
  }
}
