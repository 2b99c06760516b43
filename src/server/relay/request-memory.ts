/**
 * Limits the memory of complete requests to all residents together (docs/explanation/open-internet.md, rule
 * 21). A request counts with its head until its handler returns, also if its caller has left.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type { MeshHandler, MeshRequest } from "../../nara/base/mesh-transport.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { createRateLimit } from "../../nara/base/rate-limit.ts";
import { textAnswer } from "../../nara/mesh/wire/answers.ts";
import { unnamedCaller } from "../../nara/mesh/wire/source.ts";
import { createByteLimit } from "./byte-limit.ts";
import type { ResidentMemoryLimits } from "./limits.ts";
import { createReadPermitsOfSource, type TakeReadPermit } from "./read-permits.ts";
import type { Release } from "./semaphore.ts";

/** @param isCancelled whether the caller has left. Its list is then not read */
export type LimitRequests = (handler: MeshHandler, isCancelled?: () => boolean) => MeshHandler;

/** What the running requests of one source use. */
interface SourceUse {
  bytes: number;
  readonly takeReadPermit: TakeReadPermit;
}

export function createRequestLimit(
  clock: Pick<Clock, "monotonicMs">,
  limits: ResidentMemoryLimits,
  takeReadPermit: TakeReadPermit,
): LimitRequests {
  const zines = createByteLimit(limits.completeZineBytes);
  const otherBodies = createByteLimit(limits.completeRequestBytes);
  const sources = new Map<string, SourceUse>();
  let runningBytes = 0;
  const isWithinRate = createRateLimit(clock, 1);

  const runHandler = async (
    handler: MeshHandler,
    request: MeshRequest,
    use: SourceUse,
    isCancelled: () => boolean,
  ): ReturnType<MeshHandler> => {
    const bytes = request.body.length;
    const releases: Release[] = [];
    const waitForReadPermit = async (): Promise<void> => {
      releases.push(await use.takeReadPermit(bytes));
      if (!isCancelled()) releases.push(await takeReadPermit(bytes));
      if (isCancelled()) throw new Error("the caller has left");
    };
    const spendUnprovenBudget = (): boolean =>
      isWithinRate("", limits.unprovenImportsPerMinute, Math.max(1, bytes / maxFrameBytes));
    try {
      return await handler({ ...request, waitForReadPermit, spendUnprovenBudget });
    } catch (error) {
      if (!isCancelled()) throw error;
      return textAnswer(503, "the caller has left");
    } finally {
      for (const release of releases) release();
    }
  };

  return (handler, isCancelled = () => false) =>
    async (request) => {
      const { source } = unnamedCaller(request.headers);
      const use = sources.get(source) ?? {
        bytes: 0,
        takeReadPermit: createReadPermitsOfSource(limits),
      };
      const bytes = memoryFor(request);
      if (use.bytes + bytes > limits.runningRequestBytes - runningBytes) {
        return textAnswer(503, "too many requests wait for their answers");
      }
      const bodies = request.target === "/gossip/zine" ? zines : otherBodies;
      const releaseBody = bodies.take(request.body.length, source);
      if (releaseBody === undefined) return textAnswer(503, "too many large requests");
      sources.set(source, use);
      use.bytes += bytes;
      runningBytes += bytes;
      try {
        return await runHandler(handler, request, use, isCancelled);
      } finally {
        releaseBody();
        use.bytes -= bytes;
        runningBytes -= bytes;
        if (use.bytes === 0) sources.delete(source);
      }
    };
}

/** Estimates the memory of a running request. Its head is kept twice, with two bytes for each character. */
function memoryFor({ target, headers, body }: MeshRequest): number {
  let bytes = 8 * 1024 + 4 * target.length + body.length;
  for (const [name, value] of headers) bytes += 128 + 4 * (name.length + value.length);
  return bytes;
}
