/** A host with fake naras, fake pages and virtual time. */
import type { Outcome } from "../../nara/base/outcome.ts";
import { createVirtualClock, type VirtualClock } from "../../nara/testing/virtual-clock.ts";
import type { Locks } from "../base/locks.ts";
import { ownWorker } from "../base/worker-names.ts";
import type { CommandInputs, CommandName, CommandResults } from "../host/commands.ts";
import { createHost, createHostLanguage, type Host } from "../host/host.ts";
import { buildId, type HostState, type ToLink, type ToPage } from "../messaging/messages.ts";
import { noRecoveryCookie, type RecoveryCookie } from "../storage/recovery-cookie.ts";
import { createSoulStore } from "../storage/soul-store.ts";
import { createHostStorage } from "../storage/storage.ts";
import { createFakeNaras, type FakeNaras } from "./fake-naras.ts";
import { createMemoryLocks } from "./memory-locks.ts";
import { createMemoryValues, type MemoryValues } from "./memory-values.ts";

/** A page of a test. */
export interface TestPage {
  /** The messages that it got, oldest first, without those for the connection. */
  readonly received: readonly ToPage[];
  send(message: unknown): void;
}

/** What the acceptance suite needs of a host. */
export interface TestHost {
  /** Connects a page, which says nothing yet. */
  open(): TestPage;
  /** Moves the virtual time on, and runs the timers in it. */
  pass(ms: number): Promise<void>;
  readonly naras: FakeNaras;
  readonly values: MemoryValues;
  readonly locks: Locks;
  /** How often the host ended its worker. */
  closed(): number;
}

/** What the hosts of one browser profile share. */
export interface Profile {
  readonly clock: VirtualClock;
  readonly values: MemoryValues;
  readonly locks: Locks;
  readonly cookie: RecoveryCookie;
  readonly deviceGib: number | undefined;
}

export function createProfile(
  entries: Readonly<Record<string, unknown>> = {},
  deviceGib?: number,
): Profile {
  return {
    clock: createVirtualClock(),
    values: createMemoryValues(entries),
    locks: createMemoryLocks(),
    cookie: noRecoveryCookie,
    deviceGib,
  };
}

/** A host in this process that pages can also reach by ports of their own. */
export interface ConnectableTestHost extends TestHost, Host {}

export function createTestHost(
  profile: Profile = createProfile(),
  naras: FakeNaras = createFakeNaras(),
  onClose: () => void = () => {},
): ConnectableTestHost {
  let closed = 0;
  const language = createHostLanguage(() => {});
  const storage = createHostStorage(profile.values);
  const host = createHost({
    ...language,
    workerName: ownWorker,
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
    store: createSoulStore(storage, language.texts),
    locks: profile.locks,
    cookie: profile.cookie,
    maker: Promise.resolve(naras.maker),
    deviceGib: profile.deviceGib,
    close: () => {
      closed += 1;
      onClose();
    },
  });
  return {
    naras,
    connect: host.connect,
    values: profile.values,
    locks: profile.locks,
    closed: () => closed,
    pass: profile.clock.advance,
    open: () => {
      const received: ToPage[] = [];
      let hear: ((message: unknown) => void) | undefined;
      host.connect({
        post: (message) => {
          if (isForPage(message)) received.push(structuredClone(message));
        },
        onMessage: (listener) => {
          hear = listener;
        },
      });
      return { received, send: (message) => hear?.(structuredClone(message)) };
    },
  };
}

export const isForPage = (message: ToLink): message is ToPage =>
  message.type !== "started" && message.type !== "copy";

export const hello = {
  type: "hello",
  protocol: buildId,
  loadedAtMs: 1000,
  pageLock: "",
  outlivesPages: false,
  origin: "https://plaza.example",
  bringsNara: false,
  language: "en",
} as const;

/** Opens a page that has said hello and got the answer. */
export async function visit(host: TestHost): Promise<TestPage> {
  const page = host.open();
  page.send(hello);
  await host.pass(20);
  return page;
}

/** Sends a command and returns its answer, which must come within 20 ms. */
export async function ask<Name extends CommandName>(
  host: TestHost,
  page: TestPage,
  name: Name,
  input: CommandInputs[Name],
): Promise<Outcome<CommandResults[Name]>> {
  const answer = sendCommand(page, name, input);
  await host.pass(20);
  const result = answer();
  if (result === undefined) throw new Error(`no answer to ${name}`);
  return result;
}

/** The same for commands that compress data. The browser does this outside of virtual time. */
export async function askAndWait<Name extends CommandName>(
  host: TestHost,
  page: TestPage,
  name: Name,
  input: CommandInputs[Name],
): Promise<Outcome<CommandResults[Name]>> {
  const answer = sendCommand(page, name, input);
  for (;;) {
    await host.pass(20);
    const result = answer();
    if (result !== undefined) return result;
    await new Promise(setImmediate);
  }
}

/** Returns a function that finds the answer when it has arrived. */
function sendCommand<Name extends CommandName>(
  page: TestPage,
  name: Name,
  input: CommandInputs[Name],
): () => Outcome<CommandResults[Name]> | undefined {
  const id = page.received.length + 1000;
  page.send({ type: "command", id, name, input });
  return () => {
    const answer = page.received.find((message) => message.type === "result" && message.id === id);
    return answer?.type === "result" ? (answer.result as Outcome<CommandResults[Name]>) : undefined;
  };
}

/** The answer to a command that has no result. */
export const accepted = { ok: true, value: undefined } as const;

/** The last state that a page got. */
export const stateOf = (page: TestPage): HostState | undefined =>
  page.received.flatMap((message) => (message.type === "state" ? [message.state] : [])).at(-1);
