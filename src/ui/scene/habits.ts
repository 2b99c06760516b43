/**
 * What my nara does while nothing happens. Habits show its mood and the time of day, and never claim that
 * something happened. They are rare and short, which saves the battery.
 */
import type { MoodName } from "./mood.ts";
import type { Spoken, Temper } from "./scenes.ts";
import type { Stage } from "./stage.ts";

export type Habit = "notice-person" | "doze" | "look-at-the-moon" | "stretch" | "hum" | "turn-away";

/** Time between two habits. */
export const habitPauseMs = 75_000;
export const habitLastsMs = 3600;

/** @param hour of the person's clock  @param count how many habits came before */
export const habitAt = (mood: MoodName, hour: number, count: number): Habit => {
  const isNight = hour >= 22 || hour < 6;
  const choices: readonly Habit[] = [
    ...(mood === "low" ? (["turn-away"] as const) : []),
    ...(mood === "happy" ? (["hum"] as const) : []),
    "look-at-the-moon",
    isNight ? "doze" : "stretch",
  ];
  return choices[count % choices.length] ?? "stretch";
};

export const playHabit = (
  stage: Stage,
  body: HTMLElement,
  habit: Habit,
  temper: Temper,
  spoken: Spoken,
): void => {
  const { x, y } = stage.centreOf(body);
  const high = body.offsetHeight;
  const rise = (text: string, atMs: number): void => {
    const from = { x: x + high * 0.18, y: y - high * 0.34 };
    stage.add(
      "sign",
      text,
      [
        { translate: `${from.x}px ${from.y}px`, opacity: 0 },
        { translate: `${from.x + 18}px ${from.y - 26}px`, opacity: 1 },
        { translate: `${from.x + 8}px ${from.y - 60}px`, opacity: 0 },
      ],
      { atMs, lastsMs: 1900 },
    );
  };
  switch (habit) {
    case "notice-person":
      stage.move(body, closer, { atMs: 200, lastsMs: 3200 });
      stage.say(body, spoken.return[temper], { atMs: 900, lastsMs: 2500 });
      return;
    case "doze":
      stage.move(body, [{ scale: 1 }, { scale: "1.05 0.9" }, { scale: "1.05 0.9" }, { scale: 1 }], {
        atMs: 0,
        lastsMs: 3600,
      });
      rise("z", 500);
      rise("Z", 1400);
      return;
    case "hum":
      stage.move(body, swing, { atMs: 0, lastsMs: 3200 });
      rise("♪", 300);
      rise("♫", 1200);
      return;
    case "look-at-the-moon":
      stage.move(body, lean, { atMs: 0, lastsMs: 3400 });
      return;
    case "stretch":
      stage.move(
        body,
        [{ scale: 1 }, { scale: "1.12 0.82" }, { scale: "0.88 1.18" }, { scale: 1 }],
        { atMs: 0, lastsMs: 2400 },
      );
      return;
    case "turn-away":
      stage.move(body, away, { atMs: 0, lastsMs: 3400 });
  }
};

const closer: Keyframe[] = [
  { scale: 1 },
  { scale: "1.2 1.08", offset: 0.2 },
  { scale: "1.1 1.2", offset: 0.3 },
  { scale: 1.15, offset: 0.8 },
  { scale: 1 },
];
const swing: Keyframe[] = [0, 6, -6, 6, -6, 0].map((angle) => ({ rotate: `${angle}deg` }));
/** The moon stands at the upper right. */
const lean: Keyframe[] = [
  { rotate: "0deg", translate: "0 0" },
  { rotate: "11deg", translate: "5% -3%", offset: 0.25 },
  { rotate: "11deg", translate: "5% -3%", offset: 0.8 },
  { rotate: "0deg", translate: "0 0" },
];
const away: Keyframe[] = [
  { transform: "none" },
  { transform: "scale(-0.9, 0.86)", offset: 0.2 },
  { transform: "scale(-0.9, 0.86)", offset: 0.85 },
  { transform: "none" },
];
