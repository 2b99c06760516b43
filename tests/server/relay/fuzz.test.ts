/**
 * Fuzzes each listener of the built server (promise 4), with the inputs of mutator.ts. A run fails
 * if the server exits, counts or logs an error, responds with status 500, or stops serving a
 * bystander. It also fails unless more than a quarter of the inputs pass admission control.
 *
 * | variable | selects | default |
 * |---|---|---|
 * | `FUZZ_LISTENER` | keys of `listeners`, comma-separated | all |
 * | `FUZZ_SECONDS` or `FUZZ_INPUTS` | the length of each listener's run | 500 inputs |
 * | `FUZZ_SEED` | the inputs | 1, or a fresh seed with `FUZZ_SECONDS` |
 * | `FUZZ_BUILD` | the build to test | `dist` |
 *
 * A replay repeats the same mutations, but timestamps, nonces and the residents' names differ.
 */
import { randomInt } from "node:crypto";
import { expect, test } from "vitest";
import { sendToMainPort, sendToMeshPort, sendToWebApi } from "../support/fuzz/http.ts";
import { sendMqtt } from "../support/fuzz/mqtt.ts";
import { inputAt } from "../support/fuzz/mutator.ts";
import { sendToServerApi } from "../support/fuzz/server-api.ts";
import { type SendInput, startTarget, within } from "../support/fuzz/target.ts";
import { sendToTunnel } from "../support/fuzz/tunnel.ts";
import { buildFolder } from "../support/server.ts";

const listeners: Readonly<Record<string, SendInput>> = {
  "mqtt-ws": sendMqtt("/mqtt", "/mqtt", "/mqtt?village=1", "/mqtt/blog.example"),
  "mqtt-tcp": sendMqtt("tcp"),
  tunnel: sendToTunnel,
  mesh: sendToMeshPort,
  "server-api": sendToServerApi,
  http: sendToMainPort,
  "web-api": sendToWebApi,
};

const { FUZZ_LISTENER, FUZZ_SECONDS, FUZZ_INPUTS, FUZZ_SEED, FUZZ_BUILD } = process.env;
const seed = Number(FUZZ_SEED ?? (FUZZ_SECONDS ? randomInt(2 ** 31) : 1));
const maxInputs = Number(FUZZ_INPUTS ?? (FUZZ_SECONDS ? Infinity : 500));
const durationMs = 1000 * Number(FUZZ_SECONDS ?? Infinity);
const inputsPerServiceCheck = 50;
const stepTimeoutMs = 60_000;

/** A run has no timeout, because its length varies. Each of its steps has one instead. */
async function step<Value>(description: string, work: Promise<Value>): Promise<Value> {
  const done = await within(
    stepTimeoutMs,
    work.then((value) => ({ value })),
  );
  if (done === undefined) throw new Error(`Timed out while ${description}.`);
  return done.value;
}

test.for(FUZZ_LISTENER?.split(",") ?? Object.keys(listeners))(
  "no input to %s causes an exception or disturbs a bystander",
  { timeout: 0 },
  async (name) => {
    expect(Object.keys(listeners)).toContain(name);
    const target = await step("starting", startTarget(FUZZ_BUILD ?? buildFolder));
    const counts = { accepted: 0, rejected: 0, limited: 0, unanswered: 0 };
    const endMs = performance.now() + durationMs;
    let sent = 0;
    try {
      while (sent < maxInputs && performance.now() < endMs) {
        sent += 1;
        const attempt = target.attemptAt(sent, inputAt(seed, sent));
        const outcome = await step("sending an input", listeners[name]!(attempt));
        if (outcome === "threw") throw new Error("The server has responded with status 500.");
        counts[outcome] += 1;
        target.expectNoErrors();
        if (sent % inputsPerServiceCheck === 0)
          await step("serving a bystander", target.expectService());
      }
      await step("serving a bystander", target.expectService());
      target.expectNoErrors();
    } catch (cause) {
      await target.stop();
      const build = FUZZ_BUILD ? `FUZZ_BUILD=${FUZZ_BUILD} ` : "";
      const replay = `${build}FUZZ_LISTENER=${name} FUZZ_SEED=${seed} FUZZ_INPUTS=${sent} npm run fuzz`;
      throw new Error(
        [`${name} failed after ${sent} inputs. To replay: ${replay}`, ...target.errors()].join(
          "\n",
        ),
        { cause },
      );
    }

    const admitted = counts.accepted + counts.rejected;
    const details = Object.entries(counts).map(([outcome, count]) => `${count} ${outcome}`);
    process.stdout.write(
      `${name}, seed ${seed}: ${sent} inputs, ${admitted} passed admission control (${details.join(", ")})\n`,
    );
    expect(admitted, "inputs that passed admission control").toBeGreaterThan(sent / 4);
    expect(counts.accepted, "inputs that were still valid").toBeGreaterThan(sent / 50);
  },
);
