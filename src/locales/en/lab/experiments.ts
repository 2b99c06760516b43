import { formatPoints } from "../../formats.ts";

/** A function receives the figures that the previous step has measured. */
type Narration = string | ((...figures: number[]) => string);

/** The run may continue while a text is shown, so texts report results in the past tense. */
interface ExperimentStory {
  readonly title: string;
  readonly steps: readonly { text: Narration; button: string; waiting: string }[];
  readonly conclusion: Narration;
}

export const experiments = {
  title: "Experiments",
  showAll: "All",
  freePlay: "Free play",
  invitation:
    "Each creature is a nara: a small program that knows only what the others tell it. Select one to command it, or try six short experiments.",
  startFirst: "Start the first experiment",
  naraCount: "Naras",
  newNetwork: "New network",
  next: "Next experiment",
  startOver: "Start over",
  completed: "completed",
  progress: (step: number, count: number) => `Step ${step} of ${count}`,
  warmingUp: "Waiting for the naras to get acquainted…",
  paused: "Paused. Press Play to continue.",
  abandoned: "This run has left the experiment's script. Keep exploring, or start over.",
};

/** Infers the ids, so that the compiler finds an experiment or a translation without a story. */
const byId = <Id extends string>(all: Record<Id, ExperimentStory>) => all;

export const stories = byId({
  rumour: {
    title: "A rumour spreads",
    steps: [
      {
        text: "Naras can broadcast on a shared channel, the plaza, but a tease normally goes straight to its target. Let Lola tease Beto, which creates an event: a small signed record.",
        button: "Tease Beto",
        waiting: "Waiting for Beto to hear it…",
      },
      {
        text: "Lola sent it only to Beto. But every so often, each nara swaps a zine, a bundle of events from the last five minutes, with a few random neighbours.",
        button: "Watch the zines",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion:
      "Zines alone carried the tease to the other six, without any broadcast. One of them, Finn, is too chill to remember such things.",
  },
  partition: {
    title: "Split the network",
    steps: [
      {
        text: "A partition is a fault that cuts a network in two. Put Lola and Beto on opposite sides, and let Lola tease Beto.",
        button: "Split and tease",
        waiting: "Waiting for Lola's side to hear it…",
      },
      {
        text: "Lola couldn't reach Beto. The tease got around, but only on Lola's side. Will Beto ever find out?",
        button: "Heal the partition",
        waiting: "Waiting for Beto to hear it…",
      },
      {
        text: "A zine brought Beto the tease, which was still less than five minutes old. What if a partition lasts longer?",
        button: "Split again",
        waiting: "Waiting for Lola's side to miss Beto…",
      },
      {
        text: "Lola's side declared Beto missing, although he never stopped. From there, a partition looks just like a crash.",
        button: "Heal the partition",
        waiting: "Waiting for news of Beto…",
      },
    ],
    conclusion:
      "Lola's side heard from Beto again, and changed its mind. Nobody coordinated the repair: each nara just follows the evidence that reaches it.",
  },
  crash: {
    title: "Crash, and remember together",
    steps: [
      {
        text: "These naras have no disk: the bar below each is all that it remembers. Give Igor two things to lose: a private note, and the memory of a tease.",
        button: "Give Igor both",
        waiting: "Waiting for Igor to back up the note…",
      },
      {
        text: "Igor left encrypted copies of the note with three neighbours, his confidants. This backup is his stash, and only he can read it.",
        button: "Crash Igor",
        waiting: "Igor's memory is gone. The others carry on, and keep filling theirs…",
      },
      {
        text: "Igor's bar is empty. He lost everything except his soul, the secret behind his keys.",
        button: "Restart Igor",
        waiting: "Waiting for the note to return…",
      },
      {
        text: "Igor announced his return, and got his note back from his confidants. What about the rest of his memory?",
        button: "Keep watching",
        waiting: "Waiting for Igor to ask around…",
      },
    ],
    conclusion:
      "Igor asked around, and refilled his bar with past events, including the tease. Public memories come back from anyone who has them, and private data from the stash.",
  },
  opinions: {
    title: "Same events, different opinions",
    steps: [
      {
        text: "Clout is reputation: a nara gains it with those who like its teases, and loses it with those who don't. What will one tease do for Lola?",
        button: "Tease Beto",
        waiting: "Waiting for it to reach everybody…",
      },
      {
        text: (min, max) =>
          `Finn ignored it, and the other six scored the very same tease from ${formatPoints(min)} to ${formatPoints(max)}. Wipe Beto's memory to see whether his score was just chance.`,
        button: "Restart Beto",
        waiting: "Waiting for Beto to hear it again…",
      },
    ],
    conclusion: (clout) =>
      `Beto heard the tease again, and again arrived at ${formatPoints(clout)}. Clout has no global score: each nara computes it from events, with its own personality and taste.`,
  },
  memory: {
    title: "Run out of memory",
    steps: [
      {
        text: "The bar below each nara is its ledger, its memory of events. A round of teases will fill these ledgers. What will they forget first?",
        button: "Let everybody tease",
        waiting: "Watch the grey end of the bars…",
      },
      {
        text: "With no news of strangers to lose, pings went first: they only measure distance. Now let Igor ask for something that lasts, a checkpoint: his uptime and restarts, signed by at least five witnesses.",
        button: "Propose a checkpoint",
        waiting: "Waiting for the votes…",
      },
      {
        text: "Every nara stored Igor's checkpoint. Will it survive if they have to forget almost everything?",
        button: "Shrink all ledgers",
        waiting: "Forgetting…",
      },
      {
        text: (count) =>
          `With space for ${count} events, small talk went next, then comings and goings. Only the latest milestones, such as restarts, are left. Is that enough for a newcomer?`,
        button: "Add Kiki",
        waiting: "Kiki ignores the checkpoint until she knows its signers…",
      },
      {
        text: "Witnesses keep their own count, but Kiki got Igor's uptime from the checkpoint. Beto has been running about as long, but without a checkpoint.",
        button: "Compare with Beto",
        waiting: "Comparing…",
      },
    ],
    conclusion: (minutes) =>
      `Kiki missed about ${minutes} minutes of Beto's uptime, because the events that showed them were forgotten. A checkpoint preserves that history in a single event.`,
  },
  forgery: {
    title: "Catch a liar",
    steps: [
      {
        text: "Zeno wants everybody to think that Lola has left. He can write a chau, a goodbye, in Lola's name, but can sign it only with his own key.",
        button: "Forge a goodbye",
        waiting: "Waiting for the signature checks…",
      },
      {
        text: "All seven rejected the chau, because the signature didn't match Lola's key. So Zeno tries a lie in his own name: “Lola has restarted 99 times.”",
        button: "Send the false report",
        waiting: "Waiting for everybody to read it…",
      },
    ],
    conclusion:
      "The signature was valid, so everybody stored the report, but no count changed: they had watched Lola the whole time. Naras rely on reports for the time that they missed, so it could still fool a newcomer.",
  },
});
