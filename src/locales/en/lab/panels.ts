/** Texts for the lab's log, its panels, and the view of a single nara. */

type OnNara = { readonly nara: string };
type OnPair = OnNara & { readonly target: string };

const actions = {
  add: () => "You add a nara",
  stop: ({ nara }: OnNara) => `${nara} stops`,
  crash: ({ nara }: OnNara) => `${nara} crashes`,
  restart: ({ nara }: OnNara) => `${nara} restarts`,
  partition: () => "The network splits",
  chaos: () => "You unleash chaos",
  heal: () => "The partition heals",
  plaza: ({ isOn }: { isOn: boolean }) => `The plaza goes ${isOn ? "on" : "off"}`,
  loss: ({ percent }: { percent: number }) => `Message loss is now ${percent}%`,
  latency: ({ ms }: { ms: number }) => `Messages now take ${(ms / 1000).toFixed(2)} s`,
  resize: ({ nara, maxEvents }: OnNara & { maxEvents: number }) =>
    `You limit ${nara} to ${maxEvents} events`,
  tease: ({ nara, target }: OnPair) => `You ask ${nara} to tease ${target}`,
  postcard: ({ nara }: OnNara) => `You ask ${nara} to send a postcard`,
  note: ({ nara }: OnNara) => `You give ${nara} a note`,
  checkpoint: ({ nara }: OnNara) => `You ask ${nara} to propose a checkpoint`,
  forge: ({ nara, target }: OnPair) => `You make ${nara} impersonate ${target}`,
  lie: ({ nara, target }: OnPair) => `You make ${nara} lie about ${target}`,
  nextStep: () => "You continue the experiment",
};

export const panels = {
  journal: {
    hint: "Select one to follow it",
    followed: "followed",
    showLatest: "Show latest",
    actions,
    by: { user: "", chaos: "chaos" },
    failure: (nara: string) => `${nara} couldn't do that`,
    unreachable: (nara: string, peer: string) => `${nara} can't reach ${peer}`,
  },
  /** What a nara does with the followed event. */
  fates: {
    created: (nara: string) => `${nara} creates it`,
    stored: (nara: string, from?: string) => `${nara} hears it${from ? ` from ${from}` : ""}`,
    ignored: (nara: string) => `${nara} ignores it`,
    rejected: (nara: string, from?: string) => `${nara} rejects ${from ? `${from}'s copy` : "it"}`,
    forgotten: (nara: string) => `${nara} forgets it`,
    causes: {
      evicted: "evicted from memory",
      replaced: "replaced by a newer one",
      shutdown: "lost at shutdown",
    },
  },
  spread: {
    title: "Who knows it?",
    nothingYet: "Nobody yet. The line rises with each nara that remembers the news.",
    unfollow: "Unfollow",
    known: (count: number, total: number) => `known to ${count} of ${total}`,
    tallies: { ignored: "ignored by", rejected: "rejected by", forgotten: "forgotten by" },
    chart: "Chart of how many naras know the event over time. The list below has the same data.",
    disruptions: { chaos: "chaos", partition: "partitioned", plazaOff: "plaza off" },
  },
  details: "Details",
  memory: {
    title: (nara: string) => `${nara}'s memory`,
    summary: (held: number, max: number) =>
      `${held} of ${max} events. A full ledger forgets from the top of this list down.`,
    held: "holds",
    forgotten: "forgot",
  },
  stash: {
    title: (nara: string) => `${nara}'s stash`,
    summary: "A stash is a backup that other naras keep, but can't read.",
    copy: "encrypted copy",
    lost: "no note",
  },
  chaos: {
    title: "Right beliefs, in %",
    delay:
      "The line lags: a nara goes missing after five silent minutes, and news of its return takes a while.",
    criterion:
      "A right belief knows whether a nara is online, and invents no restart. It may miss a quick one.",
    raging: (time: string) => `Random faults strike until ${time}.`,
    healed: (time: string) => `All faults healed at ${time}.`,
    score: (time: string, right: number, total: number) =>
      `At ${time}, ${right} of ${total} beliefs were right.`,
  },
  beliefs: {
    question: "Question",
    questions: { online: "Status", restarts: "Restarts", uptimeS: "Uptime", clout: "Clout" },
    titles: {
      online: (nara: string) => `Is ${nara} online?`,
      restarts: (nara: string) => `${nara}'s restarts`,
      uptimeS: (nara: string) => `${nara}'s uptime`,
      clout: (nara: string) => `${nara}'s clout`,
    },
    states: {
      running: (nara: string, time: string) => `In truth, ${nara} has been running for ${time}.`,
      stopped: (nara: string, time: string) => `In truth, ${nara} stopped ${time} ago.`,
      crashed: (nara: string, time: string) => `In truth, ${nara} crashed ${time} ago.`,
    },
    restarts: (count: number) => `The true count is ${count}.`,
    uptime: (time: string) => `The true total is ${time} (± 1 min).`,
    clout: "Clout is reputation. It has no true value: each nara forms its own opinion.",
    score: (right: number, total: number) =>
      right === total ? "Everybody is right." : `Right answers: ${right} of ${total}.`,
    nobody: "No other nara is running.",
    list: "What each nara believes",
    answers: { ONLINE: "yes", OFFLINE: "no", MISSING: "missing" },
    unknown: "no idea",
    wrong: "wrong:",
  },
  inspector: {
    back: "Back to the lab",
    states: {
      running: (nara: string) => `What ${nara} knows`,
      stopped: (nara: string) => `What ${nara} knew before it stopped`,
      crashed: (nara: string) => `What ${nara} knew before it crashed`,
    },
    untraceable: "The lab has no record of its route. Try a newer event.",
    follow: "Follow this event",
  },
};
