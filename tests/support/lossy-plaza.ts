import type { Plaza } from "../../src/nara/base/ports.ts";

/**
 * Wraps a plaza to drop incoming messages. `isLost` is called once for each message that arrives.
 */
export const lossyPlaza = (plaza: Plaza, isLost: (topic: string) => boolean): Plaza => ({
  ...plaza,
  connect: (attempt) =>
    plaza.connect({
      ...attempt,
      onFrame(frame) {
        if (!isLost(frame.topic)) attempt.onFrame(frame);
      },
    }),
});
