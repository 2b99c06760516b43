/** Starts the components of a composition root in order, and stops them in reverse order. */

import { err, ok, type Result } from "../../nara/base/result.ts";

/** Registers the function that stops the component that has just started. */
export type AtStop = (stop: () => unknown) => void;

/**
 * Runs `start`, and adds an idempotent `stop` to its result. If a component fails to start, those
 * before it are stopped, and the error is a one-line message for the operator.
 */
export async function startInOrder<Started>(
  start: (atStop: AtStop) => Promise<Started>,
): Promise<Result<Started & { stop(): Promise<void> }>> {
  const stops: (() => unknown)[] = [];
  const stopComponents = async (): Promise<void> => {
    for (const stopComponent of stops.toReversed()) await stopComponent();
  };
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    stopping ??= stopComponents();
    return stopping;
  };
  try {
    return ok({ ...(await start((step) => void stops.push(step))), stop });
  } catch (error) {
    await stop();
    if (error instanceof StartupError) return err(error.message);
    throw error;
  }
}

class StartupError extends Error {}

/** Returns a started component, or aborts `startInOrder` with its error. */
export function unwrapOrThrow<Component>(started: Result<Component>): Component {
  if (!started.ok) throw new StartupError(started.error);
  return started.value;
}
