/**
 * Measures the latency of letters between two real naras that connect before the crowd, from
 * `writeLetter` to the recipient's `letter` event. The naras run in a child process, so that the
 * load generator's event loop does not delay them. They write on a schedule that does not wait for
 * earlier letters, which avoids coordinated omission.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { createNara } from "../../src/library/node.ts";
import { checkLogLine, type Work } from "../support/checks.ts";
import { waitUntil } from "../support/wait-until.ts";

type Phase = "idle" | "arrivals";
type Command = Phase | "pause" | "report";

export interface ProbeReport extends Record<Phase, readonly number[]> {
  readonly sent: number;
  /** Letters that have not arrived. Their latency is the time for which they have been under way. */
  readonly lost: number;
}

export interface LetterProbe {
  /** Stops writing letters. */
  pause(): void;
  /** Returns the latencies of each phase so far, in ms and in the order of sending. */
  report(): Promise<ProbeReport>;
}

export function listProbeWork({ idle, arrivals, sent, lost }: ProbeReport): readonly Work[] {
  const phases = [idle, arrivals].filter((latencies) => latencies.length > 0);
  return [
    { what: "phases probed", done: phases.length, claimed: 2 },
    { what: "letters of the probe delivered", done: sent - lost, claimed: sent },
  ];
}

/** The first argument with which the load test's program runs as the probe. */
export const probeArgument = "letter-probe";
/** Even at this interval, the probe writes as many letters as 300 visitors. */
const meanIntervalMs = 1000;
const warmUpShare = 1 / 4;

/**
 * Resolves when the idle latency has been measured for `idleMs`, after a warm-up. Later letters count
 * towards the arrivals.
 */
export async function startLetterProbe(server: string, idleMs: number): Promise<LetterProbe> {
  const child = fork(process.argv[1] ?? "", [probeArgument, server], {
    execArgv: [],
    silent: true,
  });
  child.stderr?.setEncoding("utf8").on("data", (text: string) => console.error(text));
  const exited = once(child, "exit").then(() => Promise.reject(new Error("The probe has failed.")));
  const receive = async () => (await Promise.race([once(child, "message"), exited]))[0];
  const send = (command: Command) => void child.send(command);
  await receive();
  await sleep(warmUpShare * idleMs);
  send("idle");
  await sleep(idleMs);
  send("arrivals");
  return {
    pause: () => send("pause"),
    report() {
      send("report");
      return receive();
    },
  };
}

/** The main function of the child process, which ends with its parent. */
export async function runLetterProbe(server: string): Promise<void> {
  process.once("disconnect", () => process.exit());
  const letters: { phase: Command | undefined; sentMs: number; arrivedMs?: number }[] = [];
  let phase: Command | undefined;

  const connect = async () => {
    const nara = await createNara({ server, device: createMemoryDevice(), log: checkLogLine });
    nara.on("letter", ({ text }) => {
      const letter = letters[Number(text)];
      if (letter !== undefined) letter.arrivedMs ??= performance.now();
    });
    await nara.start();
    return nara;
  };
  const [alice, bob] = [await connect(), await connect()];
  const invitation = await alice.invite();
  const accepted = invitation.ok ? await bob.acceptInvitation(invitation.value.code) : invitation;
  if (!accepted.ok) throw new Error(accepted.error.code);
  await waitUntil(
    "the probe's naras are friends",
    async () => (await alice.historyWith(bob.key)).ok,
  );

  const latenciesOf = (wanted: Phase): number[] =>
    letters
      .filter((letter) => letter.phase === wanted)
      .map(({ sentMs, arrivedMs = performance.now() }) => arrivedMs - sentMs);
  const report = (): ProbeReport => ({
    idle: latenciesOf("idle"),
    arrivals: latenciesOf("arrivals"),
    sent: letters.length,
    lost: letters.filter(({ arrivedMs }) => arrivedMs === undefined).length,
  });
  process.on("message", (command: Command) => {
    if (command === "report") process.send?.(report());
    else phase = command;
  });
  process.send?.("ready");
  while (phase !== "pause") {
    const index = letters.push({ phase, sentMs: performance.now() }) - 1;
    const [from, to] = index % 2 === 0 ? [alice, bob] : [bob, alice];
    void from.writeLetter(to.key, String(index));
    await sleep(meanIntervalMs * (0.5 + Math.random()));
  }
}
