/**
 * Our pages and residents on the broker and the tailnet of modelled Go naras, for promise 7.
 *
 * Go naras mislead each other by chance when faults hit them, so a comparison with a twin network
 * would fail at random. The check therefore has two parts. In every run, our naras send nothing
 * that could mislead a Go nara about another. If the faults spare the Go naras, they must also
 * agree completely, as they do without us.
 *
 * Our naras must keep promise 11 and know who is online. Their figures are not judged here, because
 * they rely on what Go naras report.
 */

import { type Fault, type Schedule, victimsOf } from "../../../src/lab/faults/schedule.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { approves } from "../../support/go-nara/checkpoints.ts";
import { type GoNara, startGoNara } from "../../support/go-nara/go-nara.ts";
import type { Tailnet } from "../../support/go-nara/process.ts";
import { createWorld } from "../world.ts";
import { pollServicesIn } from "./poll.ts";
import { createServer } from "./server.ts";
import { cancelAll, linkQuality, type Member, memberOf, type Testbed } from "./testbed.ts";

/** The fields of a sent event or vote that the check reads. */
interface WireEvent {
  readonly svc: string;
  readonly emitter?: string;
  readonly observation?: { readonly subject: string };
}
interface WireVote {
  readonly subject: string;
  readonly approved: boolean;
}

export function createAmongGo(schedule: Schedule): Testbed {
  const { seed, residents, naras, faults } = schedule;
  const goAddresses = new Map(
    naras
      .filter(({ kind }) => kind === "go")
      .map(({ name }, index) => [name, `100.64.9.${index + 1}`]),
  );
  const isGo = (name = ""): boolean => goAddresses.has(name);
  const isGoHost = (address: string): boolean => address.includes("100.64.9.");
  const fail = (text: string): void => world.judge.report("go-naras", text);

  /** Go's own unsigned reports may go back to it, and so may checkpoints, which have no author. */
  const checkEventsForGo = (body: Uint8Array): void => {
    const events: readonly WireEvent[] = JSON.parse(fromUtf8(body)).events ?? [];
    for (const { svc, emitter, observation } of events) {
      world.judge.count("go-naras");
      if (svc === "service") fail(`one of ours sent Go a service event by ${emitter}`);
      else if (isGo(emitter)) fail(`one of ours sent Go a ${svc} event by the Go nara ${emitter}`);
      else if (emitter && isGo(observation?.subject))
        fail(`one of ours sent Go a report by ${emitter} on the Go nara ${observation?.subject}`);
    }
  };

  // The model verifies no signatures, so there is no attacker.
  const world = createWorld({
    servicesOf: pollServicesIn(schedule),
    seed,
    linkQuality,
    mallory: false,
    onExchanged({ from, baseUrl, request, response }) {
      const hasEvents = request.target === "/gossip/zine" || request.target === "/events/sync";
      if (hasEvents && response.status === 200 && isGoHost(from) !== isGoHost(baseUrl))
        checkEventsForGo(isGoHost(from) ? response.body : request.body);
    },
    onPublished({ from, topic, payload }) {
      if (topic !== "nara/checkpoint/vote" || isGo(from)) return;
      const { subject, approved }: WireVote = JSON.parse(fromUtf8(payload));
      if (isGo(subject) && !approved) fail(`${from} voted against the Go nara ${subject}`);
    },
  });
  const server = createServer(world, { residentCount: residents, plaza: "external" });

  const hitsGo = (fault: Fault): boolean =>
    victimsOf(fault).some(isGo) ||
    (victimsOf(fault).length === 0 && !fault.type.startsWith("server-"));
  const sparesGo = !faults.some(hitsGo);
  /** Zines on a shared tailnet bypass the simulated links, which is faster. */
  const sharedTailnet: Tailnet = new Map();
  const running = new Map<string, GoNara>();

  const goMember = (name: string, meshIp: string): Member => {
    const mesh = { ...world.mesh, join: () => world.createPorts(name, meshIp).mesh };
    const network = { ...world, broker: world.plaza, mesh };
    return {
      state: () => (running.has(name) ? "up" : "down"),
      start() {
        const tailnet = sparesGo ? sharedTailnet : new Map();
        const runSeed = `${seed} ${world.clock.monotonicMs()}`;
        running.set(name, startGoNara(network, { name, meshIp, tailnet, seed: runSeed }));
      },
      async leave() {
        await running.get(name)?.stop();
        running.delete(name);
      },
      crash() {
        running.get(name)?.kill();
        running.delete(name);
      },
      proposeCheckpoint: () => running.get(name)?.proposeCheckpoint(),
    };
  };

  const members = new Map(
    naras.map(({ name }) => {
      const meshIp = goAddresses.get(name);
      return [name, meshIp ? goMember(name, meshIp) : memberOf(server.addPage(name), world)];
    }),
  );

  const checkAgreementAmongGo = async (): Promise<void> => {
    const goNaras = [...running.values()];
    for (const subject of goNaras) {
      const { name } = subject;
      for (const observer of goNaras.filter((other) => other !== subject)) {
        const { online, restarts = 0 } = observer.neighbour(name) ?? {};
        if (online !== "ONLINE" || restarts > 0)
          fail(`${observer.name} believes that ${name} is ${online} after ${restarts} restarts`);
        if (!approves(subject.statsOf(name), observer.statsOf(name)))
          fail(`${observer.name} would vote against a checkpoint of ${name}`);
      }
    }
  };

  const checkWhoIsOnline = (): void => {
    for (const observer of world.naras.filter((nara) => nara.state() === "up")) {
      for (const [name, member] of members) {
        const online = observer.instance().neighbour(name)?.life.online;
        if (name === observer.name) continue;
        world.judge.count("online");
        if ((online === "ONLINE") === (member.state() === "up")) continue;
        const belief = `${observer.name} believes that ${name} is ${online ?? "unknown"}`;
        world.judge.report("online", `${belief}, but it is ${member.state()}`);
      }
    }
  };

  return {
    world,
    server,
    members,
    blockPlaza: (name) =>
      name === undefined || isGo(name)
        ? cancelAll(
            (name ? [name] : [...goAddresses.keys(), ...world.naras.map((nara) => nara.name)]).map(
              world.plaza.block,
            ),
          )
        : server.disconnect(name),
    async check() {
      await world.judge.checkMemory();
      checkWhoIsOnline();
      if (sparesGo) await checkAgreementAmongGo();
      // These proposals show whether our naras vote against them.
      for (const goNara of running.values()) goNara.proposeCheckpoint();
      await world.pass({ seconds: 10 });
    },
  };
}
