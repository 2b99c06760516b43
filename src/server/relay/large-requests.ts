/**
 * Lets the residents of a server answer large requests one after the other. A body of 4 MB needs up to 25 MB
 * and a third of a second. Each resident accepts eight at once, which is too much for all of them together.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type { MeshHandler } from "../../nara/base/mesh-transport.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { textAnswer } from "../../nara/mesh/wire/answers.ts";

/** Larger bodies wait in the queue: imports of backups, and very large zines. */
const largeBodyBytes = maxFrameBytes;
export const maxWaitingLargeRequests = 8;
/** Time for everything else between two large requests. */
export const pauseMs = 100;

/** @returns adds the shared queue to the handler of one resident. */
export function createLargeRequestQueue(
  clock: Pick<Clock, "after">,
): (handler: MeshHandler) => MeshHandler {
  let waiting = 0;
  let previous: Promise<void> = Promise.resolve();
  const pause = (): Promise<void> => new Promise((resolve) => clock.after(pauseMs, resolve));
  return (handler) => async (request) => {
    if (request.body.length <= largeBodyBytes) return handler(request);
    if (waiting >= maxWaitingLargeRequests) return textAnswer(503, "too many large requests");
    waiting += 1;
    const answer = previous.then(() => handler(request)).finally(() => (waiting -= 1));
    previous = answer.then(pause, pause);
    return answer;
  };
}
