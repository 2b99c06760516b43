/**
 * A model of a Go nara for the in-memory network, written from docs/reference/protocol/. It reproduces what decides
 * uptimes, restarts and checkpoints, including the reference's faults, and shares no rules with src/nara/life.
 * tests/vectors/go-nara.vectors.test.ts checks its pure rules against the reference.
 *
 * It leaves out signature verification, teases, stash, postcards, peer resolution and the background sync. Without
 * teases and the background sync, it has less liveness evidence and fewer reports than a real one.
 */
import type { Network } from "../network.ts";
import { createGoCheckpoints } from "./checkpoints.ts";
import { createGoMesh } from "./mesh.ts";
import { createGoNeighbourhood } from "./neighbourhood.ts";
import { createGoPlaza } from "./plaza.ts";
import { createGoProcess, type GoNaraOptions } from "./process.ts";

export type GoNara = ReturnType<typeof startGoNara>;

export function startGoNara(network: Network, options: GoNaraOptions) {
  const go = createGoProcess(network, options);
  const startedAtS = go.nowS();
  /** Booting ends with the first hey_there or newspaper after two minutes (presence-and-life §3). */
  let isBooting = true;
  let hasRecovered = false;
  const neighbourhood = createGoNeighbourhood(go, () => isBooting);
  const plaza = createGoPlaza(go, neighbourhood, () => {
    isBooting &&= go.nowS() - startedAtS < 120;
  });
  const mesh = createGoMesh(go, neighbourhood);
  const checkpoints = createGoCheckpoints(go, neighbourhood, () => hasRecovered);
  /** Between newspapers, and between zines. The chattiness is 100 while booting, and then between 20 and 80. */
  const intervalMs = (): number => 1000 * (isBooting ? 30 : 84 + go.below(163));

  const boot = async (): Promise<void> => {
    go.connect(() => go.after(go.below(5000), plaza.sayHeyThere));
    await go.sleep(100 + go.below(5000));
    plaza.sayHeyThere();
    plaza.publishNewspaper();
    await go.sleep(1000).then(go.openInbox);
    await go.sleep(30_000);
    await mesh.recover();
    hasRecovered = true;
    void go.loop(() => 1000, neighbourhood.maintain);
    void go.loop(intervalMs, plaza.publishNewspaper);
    for (let pass = 0; pass < 6; pass++) go.after(pass * 30_000, neighbourhood.adoptOpinions);
    go.after(5 * 30_000, neighbourhood.backfill);
    await go.sleep(30_000);
    void go.loop(intervalMs, mesh.gossip);
    void go.loop(() => 30_000, neighbourhood.pingForCoordinates);
  };
  void boot();

  return {
    name: go.me.name,
    id: go.me.id,
    ledger: go.ledger,
    neighbour: neighbourhood.get,
    figuresOf: (name: string) => go.ledger.figuresOf(name, go.nowNs()),
    /** Proposes now. A real one does so once a day. */
    proposeCheckpoint: checkpoints.propose,
    kill: go.kill,
    /** A graceful shutdown, which takes about half a second. */
    async stop(): Promise<void> {
      plaza.sayChau();
      await mesh.gossip();
      await go.sleep(500);
      plaza.sayChau();
      go.kill();
    },
  };
}
