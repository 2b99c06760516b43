import type { ExperimentId } from "../../../lab/contract/script.ts";

/** Receives the figures that the previous step has measured. */
type Narration = (...figures: number[]) => string;

/** The run may continue while a text is shown, so texts report results in the past tense. */
interface Story {
  readonly title: string;
  readonly steps: readonly { text: Narration; button: string; waiting: string }[];
  readonly conclusion: Narration;
}

export const experiments = {
  title: "Experiments",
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
  abandoned: "This run has left the experiment's script. Keep exploring, or start over.",
};

export const stories: Record<ExperimentId, Story> = {
  rumour: {
    title: "A rumour spreads",
    steps: [
      {
        text: () => "Follow one event through the network.",
        button: "Start",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion: () => "It reached everybody.",
  },
  partition: {
    title: "Split the network",
    steps: [
      {
        text: () => "Follow one event through the network.",
        button: "Start",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion: () => "It reached everybody.",
  },
  crash: {
    title: "Crash, and remember together",
    steps: [
      {
        text: () => "Follow one event through the network.",
        button: "Start",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion: () => "It reached everybody.",
  },
  opinions: {
    title: "Same event, different opinions",
    steps: [
      {
        text: () => "Follow one event through the network.",
        button: "Start",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion: () => "It reached everybody.",
  },
  memory: {
    title: "Run out of memory",
    steps: [
      {
        text: () => "Follow one event through the network.",
        button: "Start",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion: () => "It reached everybody.",
  },
  forgery: {
    title: "Catch a liar",
    steps: [
      {
        text: () => "Follow one event through the network.",
        button: "Start",
        waiting: "Waiting for it to reach everybody…",
      },
    ],
    conclusion: () => "It reached everybody.",
  },
};
