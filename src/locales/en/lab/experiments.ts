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
    "Each creature is a nara: a small program that knows only what the others tell it. Six short experiments show how that works.",
  startFirst: "Start the first experiment",
  naraCount: "Naras",
  newNetwork: "New network",
  next: "Next experiment",
  startOver: "Start over",
  completed: "completed",
  progress: (step: number, count: number) => `Step ${step} of ${count}`,
  warmingUp: "Waiting for the naras to get acquainted…",
  paused: "Paused. Press Play to continue.",
  /** Labels on the map for the evidence to which an experiment's texts refer. */
  evidence: {
    online: (nara: string) => `misses ${nara}`,
    restarts: (count: number) => (count === 1 ? "1 restart" : `${count} restarts`),
    fullLedger: (count: number) => `full: ${count} events`,
  },
  abandoned: "This run has left the experiment's script. Keep exploring, or start over.",
};

/** Infers the ids, so that the compiler finds an experiment or a translation without a story. */
const byId = <Id extends string>(all: Record<Id, ExperimentStory>) => all;

export const stories = byId({
  rumour: {
    title: "A rumour spreads",
    steps: [
      {
        text: "Naras can broadcast on a shared channel, the plaza, but a tease normally goes straight to its target. Let Lumi tease Bram, which creates an event: a small signed record.",
        button: "Tease Bram",
        waiting: "Waiting for Bram to hear it…",
      },
      {
        text: "Lumi sent it only to Bram. But every so often, each nara swaps a zine, a bundle of events from the last five minutes, with a few random neighbours.",
        button: "Watch the zines",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion:
      "Zines alone carried the tease to the other six, without any broadcast. One of them, Fen, is too chill to remember such things.",
  },
  partition: {
    title: "Split the network",
    steps: [
      {
        text: "A partition is a fault that cuts a network in two. Put Lumi and Bram on opposite sides, and let Lumi tease Bram.",
        button: "Split and tease",
        waiting: "Waiting for Lumi's side to hear it…",
      },
      {
        text: "Lumi couldn't reach Bram and tried a broadcast, but only Lumi's side heard it. Will Bram ever find out?",
        button: "Heal the partition",
        waiting: "Waiting for Bram to hear it…",
      },
      {
        text: "A zine brought Bram the tease, which was still less than five minutes old. What if a partition lasts longer?",
        button: "Split again",
        waiting: "Waiting for Lumi's side to miss Bram…",
      },
      {
        text: "Lumi's side declared Bram missing, although he never stopped. From there, a partition looks just like a crash.",
        button: "Heal the partition",
        waiting: "Waiting for news of Bram…",
      },
    ],
    conclusion:
      "Lumi's side heard from Bram again, and changed its mind. Nobody coordinated the repair: each nara just follows the evidence that reaches it.",
  },
  crash: {
    title: "Crash, and remember together",
    steps: [
      {
        text: "These naras have no disk. Give Ivo two things to lose: a private note, and the memory of a tease.",
        button: "Give Ivo both",
        waiting: "Waiting for Ivo to back up the note…",
      },
      {
        text: "Ivo left encrypted copies of the note with three neighbours, his confidants. This backup is his stash, and only he can read it.",
        button: "Crash Ivo",
        waiting: "Waiting for the others to notice…",
      },
      {
        text: "After minutes of silence, the others declared Ivo missing. He lost everything except his soul, the secret behind his keys.",
        button: "Restart Ivo",
        waiting: "Waiting for the note to return…",
      },
      {
        text: "Ivo announced his return, and got his note back from a confidant. What about Lumi's tease?",
        button: "Keep watching",
        waiting: "Waiting for Ivo to ask around…",
      },
    ],
    conclusion:
      "Ivo asked his neighbours for past events, and the tease was among them. Public memories come back from anyone who has them, and private data from the stash.",
  },
  opinions: {
    title: "Same events, different opinions",
    steps: [
      {
        text: "Clout is reputation: a nara gains it with those who like its teases, and loses it with those who don't. What will one tease do for Lumi?",
        button: "Tease Bram",
        waiting: "Waiting for it to reach everybody…",
      },
      {
        text: (min, max) =>
          `Fen ignored it, and the other six scored the very same tease from ${formatPoints(min)} to ${formatPoints(max)}. Wipe Bram's memory to see whether his score was just chance.`,
        button: "Restart Bram",
        waiting: "Waiting for Bram to hear it again…",
      },
    ],
    conclusion: (clout) =>
      `Bram heard the tease again, and again arrived at ${formatPoints(clout)}. Clout has no global score: each nara computes it from events, with its own personality and taste.`,
  },
  memory: {
    title: "Run out of memory",
    steps: [
      {
        text: "Ivo and Bram started together. Let only Ivo ask for a checkpoint: a summary of his uptime and restarts, signed by at least five witnesses.",
        button: "Propose a checkpoint",
        waiting: "Waiting for the votes…",
      },
      {
        text: "Every nara stored the checkpoint in its ledger, its memory of events. A full ledger forgets the least important events first.",
        button: "Shrink all ledgers",
        waiting: "Forgetting…",
      },
      {
        text: (count) =>
          `Each ledger kept only ${count} events, including the checkpoint. Witnesses keep their own count of uptime, but a newcomer must rely on what is left.`,
        button: "Add Kiki",
        waiting: "Kiki ignores the checkpoint until she knows its signers…",
      },
      {
        text: "Kiki verified the checkpoint, and got Ivo's uptime right. Bram has been running just as long, but without a checkpoint.",
        button: "Compare with Bram",
        waiting: "Comparing…",
      },
    ],
    conclusion: (minutes) =>
      `Kiki missed about ${minutes} minutes of Bram's uptime, because the events that showed them were forgotten. A checkpoint preserves that history in a single event.`,
  },
  forgery: {
    title: "Catch a liar",
    steps: [
      {
        text: "Zuzu wants everybody to think that Lumi has left. He can write a goodbye in Lumi's name, but can sign it only with his own key.",
        button: "Forge a goodbye",
        waiting: "Waiting for the signature checks…",
      },
      {
        text: "All seven rejected it, because the signature didn't match Lumi's key. So Zuzu tries a lie in his own name: “Lumi has restarted 99 times.”",
        button: "Send the false report",
        waiting: "Waiting for everybody to read it…",
      },
    ],
    conclusion:
      "The signature was valid, so everybody stored the report, but no count changed: they had watched Lumi the whole time. Naras rely on reports for the time that they missed, so it could still fool a newcomer.",
  },
});
