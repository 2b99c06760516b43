/**
 * A test harness that runs a real host (the worker's connection between pages and their nara) with
 * fake naras, fake pages and virtual time.
 */
import { randomInt } from "node:crypto";
import { vi } from "vitest";
import type { Failure } from "../../nara/base/failure.ts";
import type { Result } from "../../nara/base/result.ts";
import { buildId } from "../../shared/build-id.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import type { Locks } from "../base/locks.ts";
import { mainWorkerName } from "../base/worker-names.ts";
import type { CommandInputs, CommandName, CommandResults } from "../host/commands.ts";
import { createHost, type Host } from "../host/host.ts";
import { createHostRuntime } from "../host/host-runtime.ts";
import type { HostState, ToLink, ToPage } from "../messaging/messages.ts";
import { type CapabilityTracker, trackCapabilities } from "../storage/capability-tracker.ts";
import { noRecoveryCookie, type RecoveryCookie } from "../storage/recovery-cookie.ts";
import { createSoulStore } from "../storage/soul-store.ts";
import { createHostStorage } from "../storage/storage.ts";
import { createFakeNaras, type FakeNaras } from "./fake-naras.ts";
import { createMemoryLocks } from "./memory-locks.ts";
import { createMemoryValues, type MemoryValues } from "./memory-values.ts";

/** A fake page. */
export interface TestPage {
  /** The messages that the page has received, oldest first, excluding `started` and `copy`. */
  readonly received: readonly ToPage[];
  send(message: unknown): void;
}

/** The interface through which tests control a host. */
export interface TestHost {
  /** Connects a page without saying hello. */
  open(): TestPage;
  /** Advances virtual time, and runs the timers that become due. */
  pass(ms: number): Promise<void>;
  readonly naras: FakeNaras;
  readonly values: MemoryValues;
  readonly locks: Locks;
  /** Returns how often the host has closed its worker. */
  closed(): number;
}

/** The state that all hosts of one browser profile share. */
export interface Profile {
  readonly workerName: string;
  readonly clock: VirtualClock;
  readonly values: MemoryValues;
  readonly locks: Locks;
  readonly cookie: RecoveryCookie;
  readonly capabilities: CapabilityTracker;
  readonly deviceGib: number | undefined;
}

export function createProfile(
  entries: Readonly<Record<string, unknown>> = {},
  deviceGib?: number,
): Profile {
  return {
    workerName: mainWorkerName,
    clock: createVirtualClock(),
    values: createMemoryValues(entries),
    locks: createMemoryLocks(),
    cookie: noRecoveryCookie,
    capabilities: trackCapabilities(createMemoryValues()),
    deviceGib,
  };
}

/** A test host that also accepts connections over custom ports. */
export interface ConnectableTestHost extends TestHost, Host {}

export function createTestHost(
  profile: Profile = createProfile(),
  naras: FakeNaras = createFakeNaras(),
  onClose: () => void = () => {},
): ConnectableTestHost {
  let closed = 0;
  const storage = createHostStorage(profile.values);
  const host = createHost({
    workerName: profile.workerName,
    loadedAtMs: hello.loadedAtMs + 1,
    clock: profile.clock,
    random: {
      bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
      fraction: () => 0.5,
    },
    log: ({ level, text }) => {
      if (level === "error") throw new Error(text);
    },
    storage,
    store: createSoulStore(storage),
    locks: profile.locks,
    cookie: profile.cookie,
    capabilities: profile.capabilities,
    loadRuntime: async () => createHostRuntime(naras.naraFactory),
    deviceGib: profile.deviceGib,
    close: () => {
      closed += 1;
      onClose();
    },
  });
  return {
    naras,
    ...host,
    values: profile.values,
    locks: profile.locks,
    closed: () => closed,
    pass: profile.clock.advance,
    open: () => {
      const received: ToPage[] = [];
      let onMessage: ((message: unknown) => void) | undefined;
      host.connect({
        post: (message) => {
          if (isForPage(message)) received.push(structuredClone(message));
        },
        onMessage: (listener) => {
          onMessage = listener;
        },
      });
      return { received, send: (message) => onMessage?.(structuredClone(message)) };
    },
  };
}

export const isForPage = (message: ToLink): message is ToPage =>
  !["started", "locked", "pong", "aborted", "copy"].includes(message.type);

export const hello = {
  type: "hello",
  protocol: buildId,
  loadedAtMs: 1000,
  outlivesPages: false,
  origin: "https://plaza.example",
  bringsNara: false,
} as const;

/** Opens a page, says hello, and waits for the response. */
export async function openPage(host: TestHost): Promise<TestPage> {
  const page = host.open();
  page.send(hello);
  await host.pass(20);
  return page;
}

/**
 * Sends a command and waits for its result. A command may need both virtual time and real I/O, such
 * as reading a Blob, so both advance until the result arrives.
 */
export async function runCommand<Name extends CommandName>(
  host: TestHost,
  page: TestPage,
  name: Name,
  input: CommandInputs[Name],
): Promise<Result<CommandResults[Name], Failure>> {
  const id = randomInt(2 ** 32);
  page.send({ type: "command", id, name, input });
  return vi.waitUntil(
    async () => {
      await host.pass(20);
      const response = page.received.find(
        (message) => message.type === "result" && message.id === id,
      );
      return (
        response?.type === "result" && (response.result as Result<CommandResults[Name], Failure>)
      );
    },
    { interval: 10, timeout: 60_000 },
  );
}

/** The result of a successful command without a return value. */
export const okResult = { ok: true, value: undefined } as const;

/** Returns the last state that a page has received. */
export const stateOf = (page: TestPage): HostState | undefined =>
  page.received.flatMap((message) => (message.type === "state" ? [message.state] : [])).at(-1);
