import * as v from "valibot";

/** The schemas of the stored fields from which a nara is drawn. */
export const appearanceEntries = {
  id: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  personality: v.object({ agreeableness: v.number(), sociability: v.number(), chill: v.number() }),
};
