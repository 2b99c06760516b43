/**
 * Limits the memory that all residents together use for the bodies of requests and answers, whoever
 * sent them. (docs/decisions/open-internet.md, rule 20)
 *
 * | a body | is in memory as | limit |
 * |---|---|---|
 * | arrives | bytes | the oldest is cancelled (arriving-bodies.ts) |
 * | is complete | bytes | it may take half of the free room, so large ones are refused first |
 * | is read, if it has a list of events | text and events, many times its size | it waits for its turn |
 *
 * Reading never waits for another nara, so nobody can keep a turn by being slow.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type { MeshHandler, MeshSend, MeshTransport } from "../../nara/base/mesh-transport.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { textAnswer } from "../../nara/mesh/wire/answers.ts";
import { type ArrivingBodies, createArrivingBodies } from "./arriving-bodies.ts";
import type { ResidentMemoryLimits } from "./limits.ts";

export interface ResidentMemory extends ArrivingBodies {
  limitRequests(handler: MeshHandler): MeshHandler;
  /** Call it once for each resident. */
  limitAnswers(send: MeshSend): Required<Pick<MeshTransport, "send" | "askForList" | "onTaking">>;
}

/** Gives back a place or some room. Further calls do nothing. */
type Release = () => void;

/** Such bodies always have room, so that pings and short questions are answered during a flood. */
const tinyBodyBytes = 4 * 1024;
/** A large list is followed by a pause for everything else: 100 ms after 4 MB. */
const bytesPerPauseMs = 40_000;

/**
 * Estimates the heap that reading a hostile list needs: its text, its strings, and an object for each
 * event. An empty event has three bytes, but only 10 000 events are read.
 */
const heapFor = (bytes: number): number => 5 * bytes + Math.min(45 * bytes, 3_000_000);

export function createResidentMemory(
  clock: Pick<Clock, "after">,
  limits: ResidentMemoryLimits,
): ResidentMemory {
  const zines = createRoom(limits.completeZineBytes);
  const requests = createRoom(limits.completeRequestBytes);
  const answers = createRoom(limits.completeAnswerBytes);
  const smallLists = createPlaces(limits.heapOfSmallLists);
  const largeLists = createPlaces(limits.heapOfLargeLists);
  const questions = createPlaces(
    limits.questionsAtOnce,
    () => answers.takenBytes() < limits.askBelowBytes,
  );

  const takeTurn = async (bytes: number): Promise<Release> => {
    if (bytes <= maxFrameBytes) return smallLists.take(heapFor(bytes));
    const release = await largeLists.take(heapFor(bytes));
    return () => clock.after(bytes / bytesPerPauseMs, release);
  };

  const limitRequests: ResidentMemory["limitRequests"] = (handler) => async (request) => {
    const room = request.target === "/gossip/zine" ? zines : requests;
    const releaseRoom = room.take(request.body.length);
    if (releaseRoom === undefined) return textAnswer(503, "too many large requests");
    let endTurn: Release | undefined;
    const waitForTurn = async (): Promise<void> => {
      endTurn = await takeTurn(request.body.length);
    };
    try {
      return await handler({ ...request, waitForTurn });
    } finally {
      releaseRoom();
      endTurn?.();
    }
  };

  const limitAnswers: ResidentMemory["limitAnswers"] = (send) => {
    const taking = createTakingCounter();
    /** Keeps the answer to a question, by the `waitForTurn` of the question. False without room. */
    const keepers = new WeakMap<object, (bytes: number) => boolean>();
    let waitingQuestions = 0;

    const waitUntilMayAsk = async (): Promise<Release> => {
      waitingQuestions += 1;
      const release = await questions.take(1);
      waitingQuestions -= 1;
      const stopTimer = clock.after(limits.questionPlaceMs, release);
      return () => {
        stopTimer();
        release();
      };
    };

    return {
      onTaking: taking.add,
      send: async (baseUrl, request, bounds) => {
        const sent = await send(baseUrl, request, bounds);
        const keep = bounds.waitForTurn && keepers.get(bounds.waitForTurn);
        if (!sent.ok || keep === undefined || keep(sent.value.body.length)) return sent;
        return refuse({ type: "timeout", why: "too many answers wait to be read" });
      },
      askForList: async (ask, isUrgent) => {
        const mustWait = !isUrgent && waitingQuestions < limits.waitingQuestionsOfResident;
        const releasePlace = mustWait ? await waitUntilMayAsk() : undefined;
        let answerBytes = 0;
        let releaseRoom: Release | undefined;
        let endTurn: Release | undefined;
        const waitForTurn = async (): Promise<void> => {
          endTurn = await takeTurn(answerBytes);
        };
        keepers.set(waitForTurn, (bytes) => {
          // The resident has refused an answer from another address of the same nara.
          releaseRoom?.();
          releaseRoom = answers.take(bytes);
          answerBytes = bytes;
          releasePlace?.();
          return releaseRoom !== undefined;
        });
        try {
          return await ask({ waitForTurn });
        } finally {
          releasePlace?.();
          taking.whenIdle(() => {
            releaseRoom?.();
            endTurn?.();
            questions.fill();
          });
        }
      },
    };
  };

  return { ...createArrivingBodies(limits.arrivingBytes), limitRequests, limitAnswers };
}

/** Room for complete bodies. `take` returns undefined if there is too little. */
function createRoom(maxBytes: number) {
  let takenBytes = 0;
  return {
    takenBytes: () => takenBytes,
    take: (bytes: number): Release | undefined => {
      if (bytes > tinyBodyBytes && 2 * bytes > maxBytes - takenBytes) return undefined;
      takenBytes += bytes;
      return once(() => {
        takenBytes -= bytes;
      });
    },
  };
}

/**
 * Gives places in the order of the calls, as long as any are free. So the last caller may take more than
 * there are. Call `fill` when `isOpen` may have become true.
 */
function createPlaces(count: number, isOpen = (): boolean => true) {
  const waiting: (() => void)[] = [];
  let free = count;
  const fill = (): void => {
    while (free > 0 && waiting.length > 0 && isOpen()) waiting.shift()?.();
  };
  return {
    fill,
    take: (places: number): Promise<Release> =>
      new Promise((resolve) => {
        const release = once(() => {
          free += places;
          fill();
        });
        waiting.push(() => {
          free -= places;
          resolve(release);
        });
        fill();
      }),
  };
}

/** Knows when a resident has verified the events of all answers that it has read. */
function createTakingCounter() {
  let lists = 0;
  const waiting: (() => void)[] = [];
  // A service passes a list on within the turn of the event loop in which it got the answer, or in
  // which its previous list was finished.
  const checkInNextTurn = (): void =>
    void setImmediate(() => {
      if (lists === 0) for (const task of waiting.splice(0)) task();
    });
  const finish = (): void => {
    lists -= 1;
    checkInNextTurn();
  };
  return {
    add: (taken: Promise<unknown>): void => {
      lists += 1;
      taken.then(finish, finish);
    },
    whenIdle: (task: () => void): void => {
      waiting.push(task);
      checkInNextTurn();
    },
  };
}

function once(task: () => void): () => void {
  let isDone = false;
  return () => {
    if (isDone) return;
    isDone = true;
    task();
  };
}
