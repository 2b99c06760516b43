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
 * A request counts with its head until its handler returns, also if its caller has left. One source gets
 * at most half of the room that others leave, and a quarter of the turns.
 *
 * Reading never waits for another nara, so nobody can keep a turn by being slow.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type {
  MeshHandler,
  MeshRequest,
  MeshSend,
  MeshTransport,
} from "../../nara/base/mesh-transport.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { createRateLimit } from "../../nara/base/rate-limit.ts";
import { textAnswer } from "../../nara/mesh/wire/answers.ts";
import { unnamedCaller } from "../../nara/mesh/wire/source.ts";
import { type ArrivingBodies, createArrivingBodies } from "./arriving-bodies.ts";
import type { ResidentMemoryLimits } from "./limits.ts";

export interface ResidentMemory extends ArrivingBodies {
  /** @param isCancelled whether the caller has left. Its list is then not read */
  limitRequests(handler: MeshHandler, isCancelled?: () => boolean): MeshHandler;
  /** Call it once for each resident. */
  limitAnswers(send: MeshSend): Required<Pick<MeshTransport, "send" | "askForList" | "onTaking">>;
}

/** Gives back a place or some room. Further calls do nothing. */
type Release = () => void;

/** The limits for bodies never refuse these, so that pings and short questions are answered during a flood. */
const tinyBodyBytes = 4 * 1024;
/** A large list is followed by a pause for everything else: 100 ms after 4 MB. */
const bytesPerPauseMs = 40_000;

/**
 * Estimates the heap that reading a hostile list needs: its text, its strings, and an object for each
 * event. An empty event has three bytes, but only 10 000 events are read.
 */
const heapFor = (bytes: number): number => 5 * bytes + Math.min(45 * bytes, 3_000_000);

/** Estimates the memory of a running request. Its head is kept twice, with two bytes for each character. */
function memoryFor({ target, headers, body }: MeshRequest): number {
  let bytes = 8 * 1024 + 4 * target.length + body.length;
  for (const [name, value] of headers) bytes += 128 + 4 * (name.length + value.length);
  return bytes;
}

/** What the running requests of one source use. */
interface SourceUse {
  bytes: number;
  readonly smallLists: Places;
  readonly largeLists: Places;
}

export function createResidentMemory(
  clock: Pick<Clock, "after" | "monotonicMs">,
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

  const sources = new Map<string, SourceUse>();
  let runningBytes = 0;
  const isWithinRate = createRateLimit(clock, 1);

  const answerInTurn = async (
    handler: MeshHandler,
    request: MeshRequest,
    use: SourceUse,
    isCancelled: () => boolean,
  ): ReturnType<MeshHandler> => {
    const bytes = request.body.length;
    const releases: Release[] = [];
    const waitForTurn = async (): Promise<void> => {
      const ownPlaces = bytes <= maxFrameBytes ? use.smallLists : use.largeLists;
      releases.push(await ownPlaces.take(heapFor(bytes)));
      if (!isCancelled()) releases.push(await takeTurn(bytes));
      if (isCancelled()) throw new Error("the caller has left");
    };
    const mayReadUnproven = (): boolean =>
      isWithinRate("", limits.unprovenImportsPerMinute, Math.max(1, bytes / maxFrameBytes));
    try {
      return await handler({ ...request, waitForTurn, mayReadUnproven });
    } catch (error) {
      if (!isCancelled()) throw error;
      return textAnswer(503, "the caller has left");
    } finally {
      for (const release of releases) release();
    }
  };

  const limitRequests: ResidentMemory["limitRequests"] =
    (handler, isCancelled = () => false) =>
    async (request) => {
      const source = unnamedCaller(request.headers);
      const use = sources.get(source) ?? {
        bytes: 0,
        smallLists: createPlaces(limits.heapOfSmallLists / 4),
        largeLists: createPlaces(limits.heapOfLargeLists / 4),
      };
      const bytes = memoryFor(request);
      if (use.bytes + bytes > limits.runningRequestBytes - runningBytes) {
        return textAnswer(503, "too many requests wait for their answers");
      }
      const room = request.target === "/gossip/zine" ? zines : requests;
      const releaseRoom = room.take(request.body.length);
      if (releaseRoom === undefined) return textAnswer(503, "too many large requests");
      sources.set(source, use);
      use.bytes += bytes;
      runningBytes += bytes;
      try {
        return await answerInTurn(handler, request, use, isCancelled);
      } finally {
        releaseRoom();
        use.bytes -= bytes;
        runningBytes -= bytes;
        if (use.bytes === 0) sources.delete(source);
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

type Places = ReturnType<typeof createPlaces>;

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
