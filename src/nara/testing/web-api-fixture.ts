/**
 * A web API fixture. By default, it serves the nara alice, who knows bob and carol and has teased
 * bob.
 */

import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import type { DropReason } from "../base/drops.ts";
import { secondsOf } from "../base/nanoseconds.ts";
import type { MeshResponse } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { newSyncEvent, signSyncEvent } from "../events/sync-event.ts";
import { trustAll } from "../ledger/event-trust.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import { livenessTtlMs, unknownLife } from "../life/evidence.ts";
import { createLives, type Lives } from "../life/lives.ts";
import { createOfflineTracker } from "../life/own-offline-intervals.ts";
import { createWorkBudget } from "../mesh/endpoints/work-budget.ts";
import { signRequest } from "../mesh/wire/auth.ts";
import { notFound } from "../mesh/wire/http.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import { zeroStatus } from "../neighbours/status.ts";
import { createProjections } from "../projections/projections.ts";
import { createKeyring } from "../trust/keyring.ts";
import type { WebApiDeps } from "../web-api/route.ts";
import { createWebApi, type WebApi } from "../web-api/web-api.ts";
import { addEvent } from "./add-event.ts";
import { testIdentityNamed } from "./mesh-nara.ts";
import { unlimited } from "./unlimited-clout.ts";

type Signer = ReturnType<typeof testIdentityNamed>;

export interface WebApiFixture {
  readonly api: WebApi;
  readonly ledger: Ledger;
  readonly lives: Lives;
  readonly clock: VirtualClock;
  readonly drops: readonly DropReason[];
  readonly alice: ReturnType<typeof testIdentityNamed>;
  /** The id of the initial tease event. */
  readonly teaseId: string;
  /** Sends a GET request, which is signed if `signer` is given. */
  get(target: string, signer?: Signer): Promise<MeshResponse>;
  post(target: string, body: string, signer?: Signer): Promise<MeshResponse>;
  tease(target: string): void;
}

export interface WebApiFixtureSettings {
  /** The name to use instead of alice. */
  readonly myName?: string;
  /**
   * The neighbours to use instead of bob and carol. The first is the target of the initial tease.
   */
  readonly names?: readonly string[];
  /** By default, all naras are trusted. */
  readonly tierOf?: TierOf;
  readonly more?: Partial<WebApiDeps>;
}

function notStubbed(): never {
  throw new Error("a test that uses the stash passes one in `more`");
}

export function createWebApiFixture(settings: WebApiFixtureSettings = {}): WebApiFixture {
  const clock = createVirtualClock();
  const alice = testIdentityNamed(settings.myName ?? "alice");
  const { tierOf = trustAll } = settings;
  const ledger = createLedger({ capacity: 1000, tierOf });
  const averagePersonality = { chill: 50, sociability: 50, agreeableness: 50 };
  const projections = createProjections(
    ledger,
    {
      soulText: "scene",
      personality: averagePersonality,
    },
    unlimited,
  );
  const atS = secondsOf(clock.nowNs());
  const coordinates = { x: 1.5, y: -2, height: 0.00001, error: 1 };
  const drops: DropReason[] = [];
  const names = settings.names ?? ["bob", "carol"];
  const lives = createLives({
    me: alice.name,
    clock,
    ledger,
    tierOf,
    offlineTracker: createOfflineTracker(clock, () => true),
    reconstructsLives: () => true,
    canFetchReports: () => true,
    timeoutMsFor: () => livenessTtlMs,
  });
  const online = { ...unknownLife, online: "ONLINE", lastSeenMs: atS * 1000 } as const;
  lives.restore(alice.name, online);
  for (const name of names) lives.restore(name, { ...online, startMs: (atS - 60) * 1000 });
  const neighbours = names.map(
    (name): Neighbour => ({
      name,
      status: {
        ...zeroStatus,
        id: `id of ${name}`,
        personality: averagePersonality,
        coordinates,
      },
      life: lives.lifeOf(name),
      greetedMe: true,
    }),
  );
  const deps: WebApiDeps = {
    me: alice,
    clock,
    crypto: createNobleCrypto(),
    keyring: createKeyring(alice, clock.monotonicMs),
    workBudget: createWorkBudget({ clock, tierOf: () => "new" }),
    ledger,
    projections,
    lives,
    tierOf,
    status: () => ({
      ...zeroStatus,
      id: alice.id,
      personality: averagePersonality,
      coordinates,
      eventStoreByKind: ledger.countsByKind(),
    }),
    life: () => lives.lifeOf(alice.name),
    barrio: () => ({ name: "ice cream", emoji: "🍧" }),
    barrioOf: () => ({ name: "popcorn", emoji: "🍿" }),
    neighbour: (name) => neighbours.find((neighbour) => neighbour.name === name),
    neighbours: () => neighbours,
    journeys: () => [],
    isReadOnly: () => false,
    stash: { note: notStubbed, write: notStubbed, views: { stash: notStubbed } },
    countDrop: (reason) => void drops.push(reason),
    ...settings.more,
  };
  const api = createWebApi(deps, async () => notFound());
  const tease = (target: string): string => {
    const event = signSyncEvent(
      newSyncEvent("social", clock.nowNs(), {
        type: "tease",
        actor: alice.name,
        target,
        reason: "comeback",
      }),
      alice.name,
      alice.keyPair,
    );
    addEvent(ledger, event);
    return event.id;
  };
  for (const { name } of neighbours) {
    addEvent(
      ledger,
      newSyncEvent("observation", clock.nowNs(), {
        observer: alice.name,
        subject: name,
        type: "first-seen",
        importance: 3n,
        start_time: BigInt(atS - 60),
      }),
    );
  }
  const teaseId = tease(neighbours[0]?.name ?? "bob");

  const send = (method: string, target: string, body: string, signer?: Signer) => {
    const signed =
      signer === undefined ? [] : signRequest(signer, clock.nowNs(), { method, path: target });
    return api.handle({ method, target, headers: new Map(signed), body: Buffer.from(body) });
  };

  return {
    api,
    ledger,
    clock,
    lives,
    drops,
    alice,
    teaseId,
    tease,
    get: (target, signer) => send("GET", target, "", signer),
    post: (target, body, signer) => send("POST", target, body, signer),
  };
}
