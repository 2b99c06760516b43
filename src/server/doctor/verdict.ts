/** The result of a check. "skip" means that it could not be made, or does not apply. */
export interface Verdict {
  readonly status: (typeof bySeverity)[number];
  /** What was found and, unless all is well, the remedy. */
  readonly text: string;
}

const bySeverity = ["FAIL", "warn", "skip", "ok"] as const;

export const fail = (text: string): Verdict => ({ status: "FAIL", text });
export const warn = (text: string): Verdict => ({ status: "warn", text });
export const skip = (text: string): Verdict => ({ status: "skip", text });
export const pass = (text: string): Verdict => ({ status: "ok", text });

/** Merges the findings of one check, the most severe first. Without any, the check has passed. */
export function summarise(findings: readonly (Verdict | undefined)[], passText: string): Verdict {
  const sorted = bySeverity.flatMap((status) =>
    findings.flatMap((finding) => (finding?.status === status ? finding : [])),
  );
  const [worst] = sorted;
  if (worst === undefined) return pass(passText);
  return { status: worst.status, text: [...new Set(sorted.map(({ text }) => text))].join(" ") };
}

/** Merges equal findings about several paths. Each text must read well after "PATH: ". */
export function groupByFinding(
  findings: readonly (readonly [path: string, finding: Verdict | undefined])[],
): readonly Verdict[] {
  return findings.flatMap(([, finding]) => {
    if (finding === undefined) return [];
    const paths = findings
      .filter(([, other]) => other?.text === finding.text)
      .map(([path]) => path);
    const more = paths.length > 3 ? ` and ${paths.length - 3} more` : "";
    return { ...finding, text: `${paths.slice(0, 3).join(", ")}${more}: ${finding.text}` };
  });
}
