/**
 * A simulated network of six Go naras (the reference implementation), three residents and two
 * browser naras ("pages"), with assertions about uptimes and restarts. All naras must agree about
 * our naras. About a Go nara, each implementation must agree within itself, because Go naras stop
 * counting its uptime at a checkpoint or an absence.
 */
import { expect } from "vitest";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { type GoNara, startGoNara } from "./go-nara/go-nara.ts";
import type { Tailnet } from "./go-nara/process.ts";
import { createServer } from "./restartable-server.ts";

export type MixedNetwork = Awaited<ReturnType<typeof startMixedNetwork>>;
export type BrokerKind = "built-in" | "external";

export const goNames = ["gala", "gina", "glen", "gopher", "greta", "gus"];
const residentNames = ["alice", "bob", "carol"];
const pageNames = ["erin", "frank"];
const toleranceS = 60;

/**
 * Starts the network, and resolves when all naras have booted. The residents start first with the
 * built-in broker, and the Go naras start first with an external one.
 */
export async function startMixedNetwork(brokerKind: BrokerKind, seed = "") {
  const hasBootstrapPeers = brokerKind === "built-in";
  const server = createServer({ names: residentNames, hasBootstrapPeers, seed, setup: "tailnet" });
  const { clock, network } = server;
  const tailnet: Tailnet = new Map();
  const goNaras = new Map<string, GoNara>();
  const pages = new Map<string, Nara>();
  /** The actual restart count of each nara. */
  const restarts = new Map<string, number>();
  /**
   * The Go naras that left without a chau on the plaza. Other Go naras may count false restarts for
   * them, which is a bug in the reference (go-outages.slow.test.ts).
   */
  const vanishedGoNaras = new Set<string>();
  let hasServerCrashed = false;
  const firstStartsS = new Map<string, number>();
  const nowS = (): number => secondsOf(clock.nowNs());
  const ours = (): readonly Nara[] => [...server.residents(), ...pages.values()];

  const noteStart = (name: string): void => {
    restarts.set(name, (restarts.get(name) ?? -1) + 1);
    firstStartsS.set(name, firstStartsS.get(name) ?? nowS());
  };
  const startGo = (name: string): void => {
    noteStart(name);
    const meshIp = `100.64.0.${goNames.indexOf(name) + 1}`;
    goNaras.set(name, startGoNara(network, { name, meshIp, tailnet, seed: `${seed} ${nowS()}` }));
  };
  const startServer = async (): Promise<void> => {
    residentNames.forEach(noteStart);
    await server.start();
  };
  const openPage = (name: string): void => {
    noteStart(name);
    pages.set(name, server.openPage(name));
  };
  const remove = <Member>(members: Map<string, Member>, name: string): Member => {
    const member = members.get(name);
    if (member === undefined) throw new Error(`${name} is not running`);
    members.delete(name);
    return member;
  };

  if (brokerKind === "built-in") await startServer();
  for (const name of goNames) {
    startGo(name);
    // Let the first Go nara finish booting, because only then does it report newcomers. Without
    // those reports, a network of only Go naras would know no start times.
    await clock.pass({ seconds: name === goNames[0] ? 160 : 7 });
  }
  if (brokerKind === "external") await clock.pass({ minutes: 4 }).then(startServer);
  pageNames.forEach(openPage);
  await clock.pass({ minutes: 11 });

  /** Returns a nara's uptime according to each of our naras, by the observer's name. */
  const uptimesOf = (name: string, observers = ours()): Record<string, number> =>
    Object.fromEntries(
      observers.map((nara) => [nara.name, nara.runtime.lives.lifeOf(name).totalUptimeS]),
    );
  const goUptimesOf = (name: string): Record<string, number> =>
    Object.fromEntries(
      [...goNaras.values()].map((go) => [go.name, Number(go.statsOf(name).total_uptime)]),
    );

  const findDisagreements = (name: string): string[] => {
    const problems: string[] = [];
    const [all, go] = [uptimesOf(name), goUptimesOf(name)];
    const isPublic = ({ runtime }: Nara) => runtime.mesh.announcedAddress() !== undefined;
    const informed = uptimesOf(name, ours().filter(isPublic));
    const groups = goNames.includes(name) ? [informed, go] : [{ ...informed, ...go }];
    // Naras without a public address never get the Go naras' reports of when a crash happened.
    const hasCrashed =
      vanishedGoNaras.has(name) || (hasServerCrashed && residentNames.includes(name));
    for (const group of [...groups, all]) {
      const uptimes = Object.values(group);
      if (
        Math.max(...uptimes) - Math.min(...uptimes) >
        (group === all && hasCrashed ? 300 : toleranceS)
      )
        problems.push(`uptime of ${name}: ${JSON.stringify(group)}`);
    }
    const actual = restarts.get(name) ?? 0;
    for (const nara of ours()) {
      const believed = nara.runtime.lives.lifeOf(name).restarts;
      if (believed !== actual)
        problems.push(`${nara.name} believes ${believed} restarts of ${name}, not ${actual}`);
    }
    for (const go of goNaras.values()) {
      const counted = go.neighbour(name)?.restarts ?? 0;
      if (counted > actual && !vanishedGoNaras.has(name))
        problems.push(`${go.name} counts ${counted} restarts of ${name}, not ${actual}`);
    }
    return problems;
  };

  const expectAgreement = (): void => {
    expect.soft([...restarts.keys()].flatMap(findDisagreements)).toEqual([]);
    expect(network.errors).toEqual([]);
  };

  /**
   * Has a Go nara or a page propose a checkpoint. Resolves with the voters' ids once all Go naras
   * have stored it.
   */
  const makeCheckpoint = async (name: string): Promise<readonly string[]> => {
    const proposedAtS = nowS();
    goNaras.get(name)?.proposeCheckpoint();
    const proposed = await pages.get(name)?.proposeCheckpoint();
    expect.soft(proposed?.ok, name).not.toBe(false);
    const stored = () =>
      [...goNaras.values()].map((go) => go.ledger.latestCheckpoint(name)?.payload);
    const isStored = () => stored().every((payload) => (payload?.as_of_time ?? 0n) >= proposedAtS);
    while (!isStored() && nowS() < proposedAtS + 125) await clock.pass({ seconds: 5 });
    expect.soft(isStored(), `the checkpoint of ${name}`).toBe(true);
    return stored()[0]?.voter_ids?.slice(1) ?? [];
  };

  return {
    server,
    clock,
    goNaras,
    restarts,
    startGo,
    makeCheckpoint,
    expectAgreement,
    killGo(name: string): void {
      vanishedGoNaras.add(name);
      remove(goNaras, name).kill();
    },
    async stopGo(name: string): Promise<void> {
      if (!server.broker.clients().includes(name)) vanishedGoNaras.add(name);
      await Promise.all([remove(goNaras, name).stop(), clock.pass({ seconds: 6 })]);
    },
    closePage: (name: string) => server.closePage(remove(pages, name)),
    /** Kills the server 30 s after it last persisted the residents' state. */
    async crashServer(): Promise<void> {
      await server.write();
      await clock.pass({ seconds: 30 });
      hasServerCrashed = true;
      await server.crash();
    },
    startServer,
    /** Asserts that our naras credit a nara with uninterrupted uptime since its first start. */
    expectFullUptime(name: string): void {
      const ageS = nowS() - (firstStartsS.get(name) ?? 0);
      expect.soft(Math.min(...Object.values(uptimesOf(name)))).toBeGreaterThan(ageS - toleranceS);
    },
    /**
     * Asserts that the naras agree, that both implementations can propose and vote on checkpoints,
     * and that our naras keep counting uptime afterwards.
     */
    async expectRecovery(): Promise<void> {
      expectAgreement();
      const proposers = [...[...goNaras.keys()].slice(-2), ...pages.keys()];
      const goIds = new Set([...goNaras.values()].map(({ id }) => id));
      const voters: string[] = [];
      for (const name of proposers) voters.push(...(await makeCheckpoint(name)));
      expect.soft(new Set(voters.map((id) => goIds.has(id))).size, "kinds of voters").toBe(2);
      const lowestUptime = (name: string) => Math.min(...Object.values(uptimesOf(name)));
      const before = proposers.map(lowestUptime);
      await clock.pass({ minutes: 3 });
      expectAgreement();
      for (const [index, name] of proposers.entries())
        expect.soft(lowestUptime(name) - (before[index] ?? 0), name).toBeGreaterThan(120);
    },
  };
}
