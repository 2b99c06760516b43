/** Reads options from environment variables, and notices the variables that name no option. */

import * as v from "valibot";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { isOneTypoFrom } from "./near-misses.ts";
import { isVerbatim, type OptionTable } from "./option-row.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

interface Variable {
  /** The name of the variable. */
  readonly label: string;
  readonly text: string;
}

export const variableOf = (name: string): string =>
  `NARA_TAB_${name.toUpperCase().replaceAll("-", "_")}`;

/** Returns the variables that are set, by the names of their options. */
export function readEnvironment(
  table: OptionTable,
  environment: Environment,
): ReadonlyMap<string, Variable> {
  const given = new Map<string, Variable>();
  if (environment.PORT) given.set("port", { text: environment.PORT, label: "PORT" });
  for (const [name, row] of Object.entries(table)) {
    const label = variableOf(name);
    const text = environment[label] ?? "";
    if (!isIgnored(label, isVerbatim(row) ? text : text.trim())) given.set(name, { text, label });
  }
  return given;
}

/**
 * Returns an error for a variable that is nearly an option's, and has a valid value for it. Others
 * that seem to be meant for us only get a warning, because a deployment may have its own uses for them.
 */
export function checkVariableNames(
  table: OptionTable,
  environment: Environment,
): Result<readonly string[]> {
  const lettersOf = (variable: string): string => variable.toUpperCase().replace(/[-_.\s]/g, "");
  const known = Object.entries(table)
    .filter(([name]) => name !== "version")
    .map(([name, { schema }]) => ({
      label: variableOf(name),
      letters: lettersOf(variableOf(name)),
      schema,
    }));
  const warnings: string[] = [];
  for (const [variable, text = ""] of Object.entries(environment)) {
    if (known.some(({ label }) => label === variable) || isIgnored(variable, text)) continue;
    const letters = lettersOf(variable);
    const near =
      known.find((option) => option.letters === letters) ??
      known.find((option) => isOneTypoFrom(option.letters, letters));
    // Go's NARA_ID, NARA_SOUL and NARA_ENV match no option in this way.
    const meant =
      near ?? known.find((option) => option.letters === letters.replace(/^NARA/, "NARATAB"));
    // Windows ignores the case of a variable's name, so the value has been read.
    if (meant !== undefined && environment[meant.label] === text) continue;
    const question = meant === undefined ? "" : `. Did you mean ${meant.label}?`;
    // A number, as in NARA_TAB_1_PORT, names an instance.
    if (near !== undefined && v.is(near.schema, text) && !/_\d+(_|$)/.test(variable))
      return err(`unknown variable ${variable}${question}`);
    if (meant !== undefined || letters.startsWith("NARATAB"))
      warnings.push(`${variable} is ignored, because this command has no such option${question}`);
  }
  return ok(warnings);
}

/**
 * Images and deployments often set NARA_TAB_VERSION for their own purposes. Kubernetes and Docker
 * inject service links, such as NARA_TAB_PORT=tcp://10.43.0.7:8080.
 */
const isIgnored = (variable: string, text: string): boolean =>
  text === "" ||
  variable === variableOf("version") ||
  /_SERVICE_(HOST|PORT)|_PORT_\d+_(TCP|UDP|SCTP)/.test(variable) ||
  (variable.endsWith("_PORT") && /^(tcp|udp|sctp):\/\//.test(text));
