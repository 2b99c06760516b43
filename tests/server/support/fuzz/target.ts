/** The server under test, the naras that attack it, and the checks that it is unharmed. */
import { expect, onTestFinished } from "vitest";
import { heyThereTopic } from "../../../../src/nara/events/presence.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  signSyncEvent,
} from "../../../../src/nara/events/sync-event.ts";
import { signRequest } from "../../../../src/nara/mesh/wire/auth.ts";
import { testIdentityNamed } from "../../../../src/nara/testing/mesh-nara.ts";
import { freeRange } from "../../../support/free-ports.ts";
import { chatTopic, joinPlaza } from "../plaza-client.ts";
import { httpRequest, keyOf, keyPairOf, type RunningRelay, startRelay, until } from "../relay.ts";
import { publicMesh } from "../server.ts";
import { statusAt } from "../web-client.ts";
import type { Input } from "./mutator.ts";

export type Attacker = ReturnType<typeof testIdentityNamed>;

export interface Resident {
  readonly name: string;
  readonly address: string;
  readonly apiPort: number;
}

/** One input, and who sends it to whom. */
export interface Attempt {
  readonly input: Input;
  readonly relay: RunningRelay;
  readonly resident: Resident;
  /** A nara whose key the residents know. */
  readonly me: Attacker;
  /** The client IP. */
  readonly from: string;
}

/**
 * What became of an input. Only the first two are known to have passed admission control.
 *
 * | outcome | meaning |
 * |---|---|
 * | accepted | the server responded with success |
 * | rejected | it responded with an error about the input |
 * | limited | a rate limit, a quota or the arrival queue turned the input away |
 * | unanswered | it closed the connection in silence, or was waiting for more |
 * | threw | it responded that a handler has thrown, which fails the run |
 */
export type Outcome = "accepted" | "rejected" | "limited" | "unanswered" | "threw";
export type SendInput = (attempt: Attempt) => Promise<Outcome>;

export const nowNs = (): bigint => BigInt(Date.now()) * 1_000_000n;

export const attackerNamed = (name: string): Attacker => ({
  ...testIdentityNamed(name),
  publicKey: keyOf(name),
  keyPair: keyPairOf(name),
});

/** Resolves with undefined if `promise` takes longer. */
export function within<Value>(timeoutMs: number, promise: Promise<Value>) {
  return new Promise<Value | undefined>((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), timeoutMs);
    void promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** The server may rightly wait for the rest of a broken message, so the client soon hangs up. */
export const responseTimeoutMs = (isFramingIntact: boolean): number =>
  isFramingIntact ? 1000 : 30;

const residentCount = 3;
const attackerCount = 8;
const inputsPerSubnet = 1000;

export async function startTarget(build: string) {
  const { first: apiPort } = await freeRange(residentCount);
  const options = [
    "--residents",
    String(residentCount),
    "--api",
    String(apiPort),
    "--log-format",
    "json",
  ];
  const relay = await startRelay([...options, ...(await publicMesh())], { build });
  onTestFinished(relay.stop);
  const { server } = relay;
  const alice = await relay.join("alice");
  const reader = await joinPlaza(server, "reader", { filter: chatTopic });
  const writer = await joinPlaza(server, "writer", { at: "tcp" });
  const { guides, socket } = await relay.openRawTunnel("scout");
  socket.close();
  const residents = guides.map(({ name }, index) => ({
    name,
    address: alice.address.replace("alice", name),
    apiPort: apiPort + index,
  }));
  const attackers = Array.from({ length: attackerCount }, (_, index) =>
    attackerNamed(`mallory-${index}`),
  );
  for (const attacker of attackers) await introduce(relay, attacker, residents);

  let hasExited = false;
  void server.ended.then(() => {
    hasExited = true;
  });
  let greetings = 0;
  const errors = (): readonly string[] =>
    server
      .stderr()
      .split("\n")
      .filter((line) => /"level":"error"|internal error/i.test(line));

  return {
    stop: relay.stop,
    errors,
    /**
     * A few client IPs take turns, because one that has just left skips the arrival queue. They are
     * replaced before they use up their quotas.
     */
    attemptAt: (index: number, input: Input): Attempt => ({
      input,
      relay,
      resident: residents[index % residents.length]!,
      me: attackers[index % attackerCount]!,
      from: `127.66.${Math.floor(index / inputsPerSubnet) % 256}.${1 + (index % attackerCount)}`,
    }),
    expectNoErrors(): void {
      if (errors().length > 0) throw new Error("The server has logged an error.");
      if (hasExited) throw new Error(`The server has exited:\n${server.stderr().slice(-2000)}`);
    },
    /** Checks the boundaries' counter, and that a bystander is served by every listener. */
    async expectService(): Promise<void> {
      expect(await relay.metric("internal_errors_total"), "internal errors").toBe(0);
      expect(await statusAt(server, "/"), "the page").toBe(200);
      expect((await httpRequest(alice.address)).text, "the mesh").toBe("alice");
      expect(await alice.server.request("sync.list", {})).toMatchObject({ ok: true });
      // Anonymous callers share a resident's work budget, which many client IPs can use up.
      expect([200, 429]).toContain(await statusAt({ port: apiPort }, "/proximity"));
      const greeting = `greeting ${greetings++}.`;
      reader.received.length = 0;
      writer.publish(chatTopic, greeting);
      await reader.waitForMessage(greeting);
    },
  };
}

/** Announces a nara, and waits until all residents accept its signature. */
async function introduce(relay: RunningRelay, me: Attacker, residents: readonly Resident[]) {
  const { address, socket } = await relay.openRawTunnel(me.name);
  const plaza = await joinPlaza(relay.server, me.name);
  const payload = { From: me.name, PublicKey: me.publicKey, ID: me.id, MeshIP: address };
  const event = signSyncEvent(newSyncEvent("hey-there", nowNs(), payload), me.name, me.keyPair);
  plaza.publish(heyThereTopic, encodeSyncEvent(event));
  const request = { method: "GET", path: "/coordinates" };
  for (const resident of residents)
    await until(async () => {
      const headers = Object.fromEntries(signRequest(me, nowNs(), request));
      return (await httpRequest(resident.address, { ...request, headers })).status === 200;
    });
  plaza.terminate();
  socket.close();
}
