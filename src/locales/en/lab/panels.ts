/** Texts for the lab's log, its panels, and the view of a single nara. */

import type { ShownName } from "../../../shared/display-name.ts";
import { phrase, plain } from "../../phrase.ts";

type OnNara = { readonly nara: ShownName };
type OnPair = OnNara & { readonly target: ShownName };

const actions = {
  add: () => "You add a nara",
  stop: ({ nara }: OnNara) => phrase`${nara} stops`,
  crash: ({ nara }: OnNara) => phrase`${nara} crashes`,
  restart: ({ nara }: OnNara) => phrase`${nara} restarts`,
  partition: () => "The network splits",
  chaos: () => "You unleash chaos",
  heal: () => "The partition heals",
  plaza: ({ isOn }: { isOn: boolean }) => `The plaza goes ${isOn ? "on" : "off"}`,
  loss: ({ percent }: { percent: number }) => `Message loss is now ${percent}%`,
  latency: ({ ms }: { ms: number }) => `Messages now take ${(ms / 1000).toFixed(2)} s`,
  resize: ({ nara, maxEvents }: OnNara & { maxEvents: number }) =>
    phrase`You limit ${nara} to ${maxEvents} events`,
  tease: ({ nara, target }: OnPair) => phrase`You ask ${nara} to tease ${target}`,
  postcard: ({ nara }: OnNara) => phrase`You ask ${nara} to send a postcard`,
  note: ({ nara }: OnNara) => phrase`You give ${nara} a note`,
  checkpoint: ({ nara }: OnNara) => phrase`You ask ${nara} to propose a checkpoint`,
  forge: ({ nara, target }: OnPair) => phrase`You make ${nara} impersonate ${target}`,
  lie: ({ nara, target }: OnPair) => phrase`You make ${nara} lie about ${target}`,
  nextStep: () => "You continue the experiment",
};

export const panels = {
  journal: {
    hint: "Select one to follow it",
    followed: "followed",
    showLatest: "Show latest",
    actions,
    by: { user: "", chaos: "chaos" },
    failure: (nara: ShownName) => phrase`${nara} couldn't do that`,
    unreachable: (nara: ShownName, peer: ShownName) => phrase`${nara} can't reach ${peer}`,
  },
  /** What a nara does with the followed event. */
  fates: {
    created: (nara: ShownName) => phrase`${nara} creates it`,
    stored: (nara: ShownName, from?: ShownName) =>
      phrase`${nara} hears it${from ? phrase` from ${from}` : plain("")}`,
    ignored: (nara: ShownName) => phrase`${nara} ignores it`,
    rejected: (nara: ShownName, from?: ShownName) =>
      phrase`${nara} rejects ${from ? phrase`${from}'s copy` : plain("it")}`,
    forgotten: (nara: ShownName) => phrase`${nara} forgets it`,
    replaced: (nara: ShownName) => phrase`${nara} replaces it with a newer one`,
    causes: {
      evicted: "evicted from memory",
      shutdown: "lost at shutdown",
    },
  },
  spread: {
    title: "Who knows it?",
    nothingYet: "Nobody yet. The line rises with each nara that remembers the news.",
    unfollow: "Unfollow",
    known: (count: number, total: number) => `known to ${count} of ${total}`,
    tallies: {
      ignored: "ignored by",
      rejected: "rejected by",
      forgotten: "forgotten by",
      replaced: "replaced by",
    },
    chart: "Chart of how many naras know the event over time. The list below has the same data.",
    disruptions: { chaos: "chaos", partition: "partitioned", plazaOff: "plaza off" },
  },
  details: "Details",
  memory: {
    title: (nara: ShownName) => `${nara}'s memory`,
    summary: (held: number, max: number) =>
      `${held} of ${max} events. A full ledger forgets from the top of this list down.`,
    held: "holds",
    forgotten: "forgot",
  },
  stash: {
    title: (nara: ShownName) => `${nara}'s stash`,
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
      online: (nara: ShownName) => `Is ${nara} online?`,
      restarts: (nara: ShownName) => `${nara}'s restarts`,
      uptimeS: (nara: ShownName) => `${nara}'s uptime`,
      clout: (nara: ShownName) => `${nara}'s clout`,
    },
    states: {
      running: (nara: ShownName, time: string) => `In truth, ${nara} has been running for ${time}.`,
      stopped: (nara: ShownName, time: string) => `In truth, ${nara} stopped ${time} ago.`,
      crashed: (nara: ShownName, time: string) => `In truth, ${nara} crashed ${time} ago.`,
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
      running: (nara: ShownName) => `What ${nara} knows`,
      stopped: (nara: ShownName) => `What ${nara} knew before it stopped`,
      crashed: (nara: ShownName) => `What ${nara} knew before it crashed`,
    },
    untraceable: "The lab has no record of its route. Try a newer event.",
    follow: "Follow this event",
  },
};
