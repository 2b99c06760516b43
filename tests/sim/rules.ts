/** The names of the judge's rules, and the counts that show whether a run has exercised them. */

export const rules = [
  // At all times (judge.ts).
  "false-missing",
  "false-restart",
  "forgery",
  "bound",
  // Promise 10 (convergence.ts).
  "online",
  "start-time",
  "restarts",
  "uptime",
  "stash",
  "postcard",
  "checkpoint",
  // Promise 11 (memory.ts).
  "own-tease",
  "tease-spread",
  "postcard-spread",
  "service-spread",
  "stored-event",
  "clout",
  "confidants",
  "bookkeeping",
  // Promise 13 (hazy-past.ts).
  "hazy-past",
  // Promise 6: data whose saving was acknowledged is on all of the user's devices.
  "user-data",
  // Promise 7: our naras do not mislead Go naras.
  "go-naras",
] as const;

/** `error` always applies, and is not counted. */
export type Rule = (typeof rules)[number] | "error";

/** How often each rule has applied. A rule that never has is absent. */
export type RuleCounts = ReadonlyMap<Rule, number>;

export interface RuleLog {
  /** Records that a rule has applied to one more case, whether it holds or not. */
  count(rule: Rule): void;
  /** Records that a rule is broken. */
  report(rule: Rule, text: string): void;
}

/** Sums the counts of several runs in one line, which also lists the rules that never applied. */
export function describeCounts(runs: readonly RuleCounts[]): string {
  const totalOf = (rule: Rule) => runs.reduce((sum, counts) => sum + (counts.get(rule) ?? 0), 0);
  return `Rules applied: ${rules.map((rule) => `${rule} ${totalOf(rule)}`).join(", ")}`;
}
