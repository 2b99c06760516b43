/**
 * A model of a Go nara (the reference implementation) for the in-memory network, written from
 * docs/reference/protocol/. It reproduces the logic behind uptimes, restarts and checkpoints,
 * including the reference's bugs, and shares no logic with src/nara/life.
 * tests/vectors/go-nara.vectors.test.ts checks its pure functions against the reference.
 *
 * The model omits signature verification, teases, the stash, postcards and peer resolution. Without
 * teases, it has less liveness evidence than a real Go nara.
 */
import { createGoCheckpoints } from "./checkpoints.ts";
import { createGoMesh } from "./mesh.ts";
import { createGoNeighbourhood } from "./neighbourhood.ts";
import { createGoPlaza } from "./plaza.ts";
import { createGoProcess, type GoNaraOptions, type GoNetwork } from "./process.ts";

export type GoNara = ReturnType<typeof startGoNara>;

export function startGoNara(network: GoNetwork, options: GoNaraOptions) {
  const hasKey = (name: string): boolean =>
    name === options.name || Boolean(neighbourhood.get(name)?.publicKey);
  const go = createGoProcess(network, options, hasKey);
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
  /**
   * Returns the time until the next newspaper or zine. It corresponds to a chattiness of 100 while
   * booting, and of 20 to 80 afterwards.
   */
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
    void go.loop(() => 300_000, go.ledger.prune);
    void go.loop(intervalMs, plaza.publishNewspaper);
    for (let pass = 0; pass < 6; pass++) go.after(pass * 30_000, neighbourhood.adoptOpinions);
    go.after(5 * 30_000, neighbourhood.backfill);
    void go.loop(() => 60_000 * (25 + go.below(10)), mesh.syncInBackground);
    await go.sleep(30_000);
    void go.loop(intervalMs, mesh.gossip);
    void go.loop(
      () => 30_000,
      () => void neighbourhood.pingForCoordinates(),
    );
  };
  void boot();

  return {
    name: go.me.name,
    id: go.me.id,
    ledger: go.ledger,
    neighbour: neighbourhood.get,
    statsOf: (name: string) => go.ledger.statsOf(name, go.nowNs()),
    /** Proposes a checkpoint immediately. A real Go nara proposes one per day. */
    proposeCheckpoint: checkpoints.propose,
    /** Runs the background sync immediately, in addition to its run every half hour. */
    syncInBackground: mesh.syncInBackground,
    setReachable: go.setReachable,
    kill: go.kill,
    /** Shuts down gracefully, which takes about half a second. */
    async stop(): Promise<void> {
      plaza.sayChau();
      await mesh.gossip();
      await go.sleep(500);
      plaza.sayChau();
      go.kill();
    },
  };
}
