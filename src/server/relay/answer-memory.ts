/**
 * Limits the memory of the lists of events that all residents together get as answers
 * (docs/explanation/open-internet.md, rule 20). Each question goes through these steps:
 *
 * 1. It waits in a queue while many questions are open, or many answers are not read yet.
 * 2. Its answer arrives. The question leaves the queue, and the answer is refused if there is no room.
 * 3. The resident waits for a read permit, and decodes the list.
 * 4. The resident verifies the events. Then the room and the permit are free again.
 */
import type { ListQuestion, MeshSend, MeshTransport } from "../../nara/base/mesh-transport.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { createByteLimit } from "./byte-limit.ts";
import type { ResidentMemoryLimits } from "./limits.ts";
import type { TakeReadPermit } from "./read-permits.ts";
import { createSemaphore, type Release } from "./semaphore.ts";

/** Call it once for each resident. */
export type LimitAnswers = (
  send: MeshSend,
) => Required<Pick<MeshTransport, "askForList" | "keepMemoryUntil">>;

interface OpenQuestion extends Required<ListQuestion> {
  /** Gives back the room and the read permit of the answer. */
  release(): void;
}

export function createAnswerLimit(
  clock: Pick<Clock, "after">,
  limits: ResidentMemoryLimits,
  takeReadPermit: TakeReadPermit,
): LimitAnswers {
  const answers = createByteLimit(limits.completeAnswerBytes);
  const queue = createSemaphore(
    limits.questionsAtOnce,
    () => answers.takenBytes() < limits.askBelowBytes,
  );

  const waitInQueue = async (): Promise<Release> => {
    const release = await queue.take(1);
    const stopTimer = clock.after(limits.questionPlaceMs, release);
    return () => {
      stopTimer();
      release();
    };
  };

  const openQuestion = (send: MeshSend, leaveQueue: Release): OpenQuestion => {
    let answerBytes = 0;
    let releaseAnswer: Release | undefined;
    let releasePermit: Release | undefined;
    let isReleased = false;
    return {
      async send(baseUrl, request, bounds) {
        const sent = await send(baseUrl, request, bounds);
        // The resident has its own deadline, so it may have given up already.
        if (!sent.ok || isReleased) return sent;
        // The resident may have refused an answer from another address of the same nara.
        releaseAnswer?.();
        answerBytes = sent.value.body.length;
        releaseAnswer = answers.take(answerBytes);
        leaveQueue();
        if (releaseAnswer !== undefined) return sent;
        return refuse({ type: "busy", why: "too many answers wait to be read" });
      },
      async waitForReadPermit() {
        releasePermit = await takeReadPermit(answerBytes);
      },
      release() {
        isReleased = true;
        releaseAnswer?.();
        releasePermit?.();
        queue.admitWaiting();
      },
    };
  };

  return (send) => {
    const verifications = createPendingVerifications();
    let waitingQuestions = 0;
    return {
      keepMemoryUntil: verifications.add,
      async askForList(ask, options) {
        let leaveQueue: Release = () => {};
        if (!options?.isUrgent && waitingQuestions < limits.waitingQuestionsOfResident) {
          waitingQuestions += 1;
          leaveQueue = await waitInQueue();
          waitingQuestions -= 1;
        }
        const { release, ...question } = openQuestion(send, leaveQueue);
        try {
          return await ask(question);
        } finally {
          leaveQueue();
          verifications.whenNonePending(release);
        }
      },
    };
  };
}

/** Knows when a resident has verified the events of all answers that it has read. */
function createPendingVerifications() {
  let pending = 0;
  const waiting: (() => void)[] = [];
  // Wait one turn of the event loop, so that the service can call `nara.take` first (mesh-transport.ts, `askForList`).
  const checkInNextTurn = (): void =>
    void setImmediate(() => {
      if (pending === 0) for (const task of waiting.splice(0)) task();
    });
  const finish = (): void => {
    pending -= 1;
    checkInNextTurn();
  };
  return {
    add: (verified: Promise<unknown>): void => {
      pending += 1;
      verified.then(finish, finish);
    },
    whenNonePending: (task: () => void): void => {
      waiting.push(task);
      checkInNextTurn();
    },
  };
}
