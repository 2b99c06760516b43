/** What my nara does when a person touches it. */

export const touchTexts = {
  topic: "touch" as const,
  /** @param answer one of those below */
  withoutName: (answer: string) => `it ${answer}`,
  withName: (name: string, answer: string) => `${name} ${answer}`,
  /** By its character. */
  pat: {
    calm: ["hums, very low.", "leans into your hand.", "does not even blink."],
    restless: ["jumps, then glows.", "whirls once around itself.", "fizzes like soda."],
    sociable: ["wants to tell everybody.", "asks you to do that again.", "sings half a song."],
    shy: ["pretends not to have noticed.", "hides behind its own glow.", "likes it. tells no one."],
    sweet: ["gives you a warm look, without eyes.", "thinks the world of you."],
    contrary: ["allows it. just this once.", "has an opinion about your hands."],
  },
  stroke: {
    calm: ["hums so low that the windows hum too.", "has never been in a hurry. less now."],
    shy: ["pretends not to like it. please go on.", "glows, and hopes that nobody saw."],
    proud: ["allows it. a little to the left.", "was going to ask for that. later."],
    lively: ["fizzes like soda.", "tickles you back. somehow."],
  },
  carry: {
    calm: ["lets itself be carried, like a cloud.", "sits where you put it. good spot."],
    shy: ["holds on tight.", "checks that its house is still there."],
    proud: ["would rather walk.", "thanks you for the lift. coldly."],
    lively: ["kicks. with what?", "wants to sit on the moon next."],
  },
  throw: {
    calm: ["enjoyed the view.", "did not spill a drop of tea."],
    shy: ["would like to be a stone for a while.", "did not scream. much."],
    proud: ["landed on its feet. it has no feet.", "meant to do that."],
    lively: ["again! again!", "saw its own roof! it needs paint!"],
  },
};
