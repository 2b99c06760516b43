import { expect, test } from "vitest";
import { interestsOf, storesSocial } from "./personality-filter.ts";

test("each social event is stored by exactly the personalities that have one particular interest", () => {
  const values = [0, 25, 50, 75, 83, 100];
  const personalities = values.flatMap((chill) =>
    values.flatMap((sociability) =>
      values.map((agreeableness) => ({ chill, sociability, agreeableness })),
    ),
  );
  const audiences = [...new Set(personalities.flatMap(interestsOf))].map((interest) =>
    personalities.filter((personality) => interestsOf(personality).includes(interest)),
  );
  const reasons = {
    tease: ["random", "comeback", "high-restarts", "trend-abandon", "nice-number", "other"],
    observation: ["online", "offline", "journey-pass", "journey-complete", "wave"],
  };
  for (const [type, ofType] of Object.entries(reasons)) {
    for (const reason of ofType) {
      const audience = personalities.filter((tested) => storesSocial(tested, type, reason));
      expect(audiences, reason).toContainEqual(audience);
    }
  }
});
