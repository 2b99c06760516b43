import { assert, describe, expect, test } from "vitest";
import { nextFingerprint } from "../../../tests/support/seeds/seeded-process.ts";
import { err, ok } from "../../nara/base/result.ts";
import { auraOf } from "../../nara/identity/aura.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import type { NaraFactory } from "../hosted-nara/hosted-nara.ts";
import type { HostState } from "../messaging/messages.ts";
import { createSoulStore, namedSoulOf } from "../storage/soul-store.ts";
import { createHostStorage } from "../storage/storage.ts";
import { createFakeNaras } from "../testing/fake-naras.ts";
import { createProfile, hello } from "../testing/test-host.ts";
import { createHostRuntime } from "./host-runtime.ts";
import { createNaraRunner } from "./nara-runner.ts";
import type { RunnerState } from "./runner-states.ts";

const alice = mintIdentity(new Uint8Array(32).fill(1));
const bob = mintIdentity(new Uint8Array(32).fill(2));

/** Creates a runner with alice's soul, whose dependencies a test can block until `unblock`. */
function setUp({ isRuntimeBlocked = false } = {}) {
  const profile = createProfile({ soul: namedSoulOf(alice) });
  const storage = createHostStorage(profile.values);
  const naras = createFakeNaras();
  const factory: NaraFactory = { ...naras.naraFactory };
  const errors: string[] = [];
  const states: HostState[] = [];
  const hooks = { onState(_state: HostState) {} };
  let unblock = (): void => {};
  const unblocked = new Promise<void>((resolve) => {
    unblock = resolve;
  });
  const deps = {
    ...profile,
    storage,
    store: createSoulStore(storage),
    cookie: { ...profile.cookie },
    random: createSeededRandom(1),
    mint: () => mintIdentity(nextFingerprint()),
    log: ({ text }: { text: string }) => void errors.push(text),
    async loadRuntime() {
      if (isRuntimeBlocked) await unblocked;
      return createHostRuntime(factory);
    },
  };
  const runner = createNaraRunner(deps, {
    onState() {
      states.push(runner.state());
      hooks.onState(runner.state());
    },
    onDelta() {},
  });
  return {
    ...deps,
    runner,
    naras,
    factory,
    errors,
    states,
    hooks,
    unblocked,
    unblock,
    tryLock: (identity = alice) =>
      profile.locks.tryAcquire(`${profile.workerName} ${factory.publicKeyOf(identity)}`),
    block<Name extends string>(
      target: Record<NoInfer<Name>, (...args: never[]) => Promise<unknown>>,
      name: Name,
    ) {
      const original = target[name];
      target[name] = (...args) => original(...args).finally(() => unblocked);
    },
    async start(expected: HostState["status"]) {
      runner.start(hello);
      await profile.clock.advance(20);
      expect(runner.state().status).toBe(expected);
    },
  };
}

type Setup = ReturnType<typeof setUp>;

/** Brings a runner into each state. */
const reach: Record<RunnerState["status"], (setup: Setup) => unknown> = {
  stopped() {},
  queued({ runner, unblocked, start }) {
    void runner.enqueue(() => unblocked);
    return start("starting");
  },
  recovering({ store, block, start }) {
    block(store, "read");
    return start("starting");
  },
  async "no-nara"({ values, cookie, start }) {
    values.stored.clear();
    cookie.restore = async () => err("unavailable");
    await start("no-nara");
    cookie.restore = async () => ok({ ...alice, cookieKey: "key" });
  },
  async "soul-unreadable"({ values, start }) {
    values.stored.set("soul", "garbage");
    await start("soul-unreadable");
    values.stored.set("soul", namedSoulOf(alice));
  },
  loading({ values, cookie, store, block, start }) {
    values.stored.clear();
    cookie.restore = async () => ok({ ...alice, cookieKey: "key" });
    block(store, "writeIfNone");
    return start("starting");
  },
  locking({ locks, block, start }) {
    block(locks, "tryAcquire");
    return start("starting");
  },
  async elsewhere({ tryLock, unblocked, start }) {
    void unblocked.then(await tryLock());
    await start("elsewhere");
  },
  preparing({ store, block, start }) {
    block(store, "readSettings");
    return start("starting");
  },
  launching({ factory, naras, block, start }) {
    factory.create = (...args) => {
      const nara = naras.naraFactory.create(...args);
      block(nara.userData, "load");
      return nara;
    };
    return start("starting");
  },
  running: ({ start }) => start("running"),
  async suspended({ runner, naras, block, start }) {
    await start("running");
    block(naras.first().hosted, "stop");
    void runner.enqueue(runner.restart);
    await start("starting");
  },
  async "on-other-device"({ naras, start }) {
    await start("running");
    naras.first().openOnOtherDevice();
    await start("on-other-device");
  },
  async erased({ naras, start }) {
    await start("running");
    naras.first().eraseElsewhere();
    await start("erased");
  },
  async "signed-out"({ runner, hooks, start }) {
    await start("running");
    // The runner does not wait in this state, so the stop must come from its listener.
    hooks.onState = ({ status }) => void (status === "signed-out" && runner.stop());
    await runner.enqueue(runner.signOut);
    expect(runner.state()).toEqual({ status: "starting" });
  },
};

async function expectCleanStop({ runner, naras, states, errors, clock, unblock, tryLock }: Setup) {
  const before = [naras.all.length, states.length];
  const stopping = runner.stop();
  expect(naras.running(), "the chau is synchronous").toEqual([]);
  unblock();
  await Promise.all([stopping, clock.advance(60_000)]);
  expect([naras.all.length, states.length]).toEqual(before);
  expect(runner.state()).toEqual({ status: "starting" });
  expect(runner.nara()).toEqual(err({ code: "starting" }));
  for (const { calls } of naras.all)
    expect(calls.filter((call) => /stop|erase/.test(call))).toHaveLength(1);
  for (const identity of [alice, bob]) expect(await tryLock(identity)).toBeDefined();
  expect(errors).toEqual([]);
}

describe.for(Object.entries(reach))("a stop in the state %s", ([status, reachState]) => {
  test("releases everything, and starts nothing", async () => {
    const setup = setUp();
    await reachState(setup);
    await expectCleanStop(setup);
  });

  test("can be followed by a start immediately", async () => {
    const setup = setUp();
    await reachState(setup);
    void setup.runner.stop();
    setup.unblock();
    await setup.start(status === "erased" ? "erased" : "running");
    expect(setup.naras.running()).toHaveLength(status === "erased" ? 0 : 1);
    const identity = setup.runner.identity();
    expect(identity.ok && (await setup.tryLock(identity.value))).toBeUndefined();
  });
});

const blockedChanges: Record<string, (setup: Setup) => Promise<unknown>> = {
  "a sign-out"({ runner, storage, block }) {
    block(storage, "clear");
    return runner.signOut();
  },
  "an erasure"({ runner, naras, block }) {
    block(naras.first().hosted, "erase");
    return runner.erase();
  },
  "a change of identity"({ runner, store, block }) {
    block(store, "write");
    return runner.changeIdentity(bob);
  },
  "a change of the plaza"({ runner, store, block }) {
    block(store, "writeSettings");
    return runner.changeSetting({ setting: "plazaUrl", value: "wss://other.example" });
  },
  "a move to a village"({ runner, naras, block }) {
    block(naras.first().hosted, "exportEvents");
    return runner.goToVillage("blog.example");
  },
};

test.for(Object.entries(blockedChanges))(
  "a stop during %s releases everything, and starts nothing",
  async ([, change]) => {
    const setup = setUp();
    await setup.start("running");
    void setup.runner.enqueue(() => change(setup));
    await setup.clock.advance(20);
    await expectCleanStop(setup);
  },
);

test("the lock is held until the nara has disconnected", async () => {
  const { runner, naras, clock, block, unblock, tryLock, start } = setUp();
  await start("running");
  block(naras.first().hosted, "stop");
  const stopping = runner.stop();
  await clock.advance(1000);
  expect(await tryLock()).toBeUndefined();
  unblock();
  await stopping;
  expect(await tryLock()).toBeDefined();
});

test.for(["stored", "restored", "newborn"])(
  "the name and look of a %s nara are known before the runtime has loaded",
  async (origin) => {
    const { runner, values, cookie, naras, states, unblock, start } = setUp({
      isRuntimeBlocked: true,
    });
    if (origin !== "stored") values.stored.clear();
    if (origin === "restored") cookie.restore = async () => ok({ ...alice, cookieKey: "key" });
    await start("starting");
    const known = runner.identity();
    assert(known.ok);
    const identity = known.value;
    const { name, id, personality } = identity;
    const aura = auraOf({ ...identity, uptimeS: 0 });
    expect(states).toEqual([
      { status: "starting", me: { name, id, personality, aura, isNewborn: origin === "newborn" } },
    ]);
    expect(id === alice.id).toBe(origin !== "newborn");

    unblock();
    await runner.settled();
    expect(naras.first().identity).toEqual(identity);
  },
);
