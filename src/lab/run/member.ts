/** One member of the cast across its restarts: its current instance, and the truth about it. */

import { secondsOf } from "../../nara/base/nanoseconds.ts";
import type { MeshTransport } from "../../nara/base/ports.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { appearanceOf } from "../../nara/identity/aura.ts";
import { memoryProfile } from "../../nara/identity/host.ts";
import type { PeerRequest } from "../../nara/mesh/client.ts";
import { meshUrl } from "../../nara/mesh/wire/protocol.ts";
import { tracedRequest } from "../../nara/mesh/wire/traced-requests.ts";
import { createNara } from "../../nara/nara.ts";
import type { EventEntry, TracedMessage } from "../../nara/runtime/trace.ts";
import { checkpointsService } from "../../nara/services/checkpoints/checkpoints.ts";
import { stashService } from "../../nara/services/stash/stash.ts";
import { createSimulatedNara } from "../../simulation/simulated-nara.ts";
import type { Simulation } from "../../simulation/simulation.ts";
import { type CastName, cast } from "../contract/script.ts";
import type { HeldBelief, LabError, NaraTruth } from "../contract/snapshot.ts";
import { identityOf, type LabNara, labServices } from "./lab-nara.ts";
import { emptyMemory, watchMemory } from "./memory.ts";

export interface CastMember {
  readonly name: CastName;
  /** Returns the instance that is running, or that ran last. */
  instance(): LabNara;
  isRunning(): boolean;
  /** Starts a new instance, which has nothing but its soul and its ledger's capacity. */
  start(): void;
  shutDown(how: "stopped" | "crashed"): void;
  resize(maxEvents: number): void;
  truth(running: readonly CastMember[]): NaraTruth;
  beliefAbout(subject: CastName): HeldBelief;
}

interface MemberDeps {
  readonly simulation: Simulation;
  /** The ledger's initial capacity. */
  readonly maxEvents: number;
  onSent(message: TracedMessage): void;
  onEvent(entry: EventEntry<SyncEvent>): void;
  /** Called for a logged error, and for a vote on a checkpoint that has failed. */
  onFailure(error: LabError): void;
}

/** Creates a member that is not running yet. */
export function createMember(name: CastName, deps: MemberDeps): CastMember {
  const { simulation, onSent, onEvent, onFailure } = deps;
  const { clock } = simulation;
  const identity = identityOf(name);
  const appearance = { name, ...appearanceOf(identity) };
  let memory = { ...memoryProfile("medium"), maxEvents: deps.maxEvents };
  let readMemory = () => emptyMemory;
  let state: NaraTruth["state"] = "stopped";
  let sinceMs = 0;
  let earlierUptimeMs = 0;

  const node = createSimulatedNara(simulation, {
    name,
    identity,
    meshIp: meshIpOf(name),
    create(ports): LabNara {
      const nara = createNara({
        identity,
        memory,
        services: labServices,
        mayHaveNote: node.starts() > 1,
        ports: {
          ...ports,
          mesh: tapRequests(ports.mesh, onSent),
          log: ({ level, text }) =>
            level === "error" && onFailure({ code: "unexpected", detail: text }),
        },
      });
      nara.trace((entry) => {
        if (entry.type === "sent" && !isMeshRequest(entry.message)) onSent(entry.message);
        if ("event" in entry && isRunning() && nara === instance()) onEvent(entry);
      });
      onBallotFailure(nara, onFailure);
      readMemory = watchMemory(nara, clock.monotonicMs);
      return nara;
    },
  });

  const { instance } = node;
  const isRunning = () => state === "running";
  const uptimeMs = () => earlierUptimeMs + (isRunning() ? clock.monotonicMs() - sinceMs : 0);
  const enter = (next: typeof state): void => {
    earlierUptimeMs = uptimeMs();
    sinceMs = clock.monotonicMs();
    state = next;
  };

  return {
    name,
    instance,
    isRunning,
    start() {
      // An instance that was just stopped may still be sending its last zines.
      node.crash();
      enter("running");
      node.start();
    },
    shutDown(how) {
      if (how === "crashed") node.crash();
      else void node.leave();
      enter(how);
    },
    resize(maxEvents) {
      memory = { ...memory, maxEvents };
      instance().setMemory(memory);
    },
    truth: (running) => ({
      name,
      appearance,
      state,
      sinceMs,
      restarts: node.starts() - 1,
      uptimeS: Math.floor(uptimeMs() / 1000),
      heldEvents: isRunning() ? instance().runtime.ledger.count() : 0,
      maxEvents: memory.maxEvents,
      memory: isRunning() ? readMemory() : emptyMemory,
      note: isRunning() ? stashOf(instance()).note()?.text : undefined,
      confidants: running.flatMap((peer) =>
        stashOf(peer.instance()).hasNoteOf(name) ? peer.name : [],
      ),
    }),
    beliefAbout(subject) {
      const { lives, projections } = instance().runtime;
      const { restarts, totalUptimeS } = lives.lifeOf(subject);
      // A timeout counts once the nara has noticed it, which is also when it reports the absence.
      const online = instance().neighbour(subject)?.life.online;
      return {
        holder: name,
        online,
        restarts: online && restarts,
        uptimeS: online && totalUptimeS,
        clout: projections.clout.scoreOf(subject, secondsOf(clock.nowNs())),
      };
    },
  };
}

const meshIpOf = (name: CastName) => `100.64.0.${cast.indexOf(name) + 1}`;
const isMeshRequest = ({ transport, isResponse }: TracedMessage) =>
  transport === "mesh" && !isResponse;
const stashOf = ({ runtime }: LabNara) => runtime.apiOf(stashService);

/** Reports each request as it leaves. The trace has it only if and when its response arrives. */
const tapRequests = (mesh: MeshTransport, onSent: MemberDeps["onSent"]): MeshTransport => ({
  ...mesh,
  send(url, request, limits) {
    // The mesh client passes its whole description of the request as the limits.
    const { path, content } = limits as PeerRequest;
    const peer = cast.find((name) => meshUrl(meshIpOf(name)) === url);
    onSent(tracedRequest(path, peer, content));
    return mesh.send(url, request, limits);
  },
});

/** A vote ends long after its command has returned, and only the view has its outcome. */
function onBallotFailure({ runtime }: LabNara, listener: (error: LabError) => void): void {
  let previous: unknown;
  runtime.onViewChange(({ service }) => {
    if (service !== checkpointsService) return;
    const outcome = runtime.apiOf(checkpointsService).views.checkpoints().ballot?.outcome;
    if (outcome !== previous && outcome?.status === "failed") listener(outcome.error);
    previous = outcome;
  });
}
