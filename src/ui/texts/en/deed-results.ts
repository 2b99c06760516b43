/** How a tease or a wave reached the neighbour. */

export const deedResultsTexts = {
  topic: "deed-results" as const,
  whispered: (words: string, name: string) => `“${words}”, you whisper to ${name}.`,
  notRemembered: (words: string, name: string) =>
    `“${words}”, you whisper to ${name}. It has heard you, but it forgets such jokes quickly.`,
  called: (words: string, name: string) => `“${words}”, you call to ${name}.`,
  passedOn: (words: string, name: string) =>
    `“${words}”: ${name} will hear it from your neighbours.`,
  waved: (name: string) => `You wave at ${name}.`,
  waveOnItsWay: (name: string) => `You wave. ${name} will see it soon.`,
};
