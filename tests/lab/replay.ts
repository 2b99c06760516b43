/** `npm run sim -- --replay LINK`: replays a link from the lab, and prints a bug report. */
import { parseLink } from "../../src/lab/link.ts";
import { createRecording } from "../../src/lab/recording.ts";
import { createRun } from "../../src/lab/run/run.ts";

const outcomes = {
  reproduced: { exitCode: 0, text: "the ledgers match the link's checksum" },
  diverged: { exitCode: 1, text: "the ledgers do not match the link's checksum" },
  damaged: { exitCode: 2, text: "the next action is not applicable" },
  failed: { exitCode: 3, text: "the simulation threw an error" },
};

/** The journal holds only its latest entries, so the replay reads it this often. */
const journalIntervalMs = 10_000;

/** Returns the exit code. */
export async function replay(url: string, build: number, print = console.log): Promise<number> {
  const parsed = await parseLink(url, build);
  if (!parsed.ok) {
    print(`The link is ${parsed.error}, and cannot be replayed.`);
    return outcomes.damaged.exitCode;
  }
  const link = parsed.value;
  const { actions, ...setup } = link.script;
  if (link.build !== build) print("Warning: the link is from another build, so it may diverge.");
  print(`Build ${link.build}, replayed by build ${build} on Node ${process.version}`);
  print(`Setup: ${JSON.stringify(setup)}\nActions:`);
  // A stranger's note must not control the terminal.
  for (const { atMs, action } of actions)
    print(`  ${atMs} ms  ${JSON.stringify(action).replace(/\p{Cc}/gu, "?")}`);

  const run = createRun(setup);
  const { proceed, state } = await createRecording(link.script, () => run, link);
  const errors = new Set<string>();
  try {
    while (state().verdict === undefined) {
      await proceed(run.nowMs() + journalIntervalMs);
      for (const entry of run.snapshot({}).journal.toReversed())
        if (entry.type === "failure")
          errors.add(`${Math.ceil(entry.atMs)} ms  ${entry.nara}: ${entry.error}`);
    }
  } catch (error) {
    print(error);
  }
  print([`Logged errors and failed actions: ${errors.size}`, ...errors].join("\n  "));
  print(`Ledgers at ${run.nowMs()} ms (checksum ${run.checksum()}):`);
  for (const nara of run.snapshot({}).naras)
    print(`  ${nara.name.padEnd(6)} ${nara.state}, ${nara.heldEvents} of ${nara.maxEvents} events`);
  const { verdict = "failed" } = state();
  print(`Verdict: ${verdict} (${outcomes[verdict].text})`);
  return outcomes[verdict].exitCode;
}
