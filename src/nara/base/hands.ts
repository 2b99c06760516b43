/** The hands of rock-paper-scissors, and which one wins. */
export const hands = ["rock", "paper", "scissors"] as const;
export type Hand = (typeof hands)[number];

export const handIcons = { rock: "🪨", paper: "📄", scissors: "✂️" } as const;

const beats = { rock: "scissors", paper: "rock", scissors: "paper" } as const;

export const compareHands = (mine: Hand, theirs: Hand): "won" | "lost" | "drawn" =>
  mine === theirs ? "drawn" : beats[mine] === theirs ? "won" : "lost";
