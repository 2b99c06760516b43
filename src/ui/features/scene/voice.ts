/**
 * Sound and vibration feedback of the user's nara when it is touched, teased or greeted. Both are
 * off until the user enables them.
 */

import type { Temper } from "../../../shared/creature/face.ts";
import type { PageFlags } from "../../context/page-context.ts";
import type { News } from "./scenes.ts";

/** The subset of `window` that this module uses, so that tests can fake it. */
export interface Device {
  readonly document: Pick<Document, "visibilityState">;
  readonly navigator: {
    readonly userActivation: Pick<UserActivation, "hasBeenActive">;
    vibrate?(pattern: number[]): boolean;
  };
  readonly AudioContext: new () => AudioContext;
  setTimeout(run: () => void, afterMs: number): unknown;
}

export type Voice = (cue: Cue, temper: Temper) => void;

/** The peak gain of a tone, from 0 to 1. */
const volume = 0.12;
const fadeInS = 0.02;
/**
 * The extra time before the audio context is closed. It allows for the start-up and output latency
 * of the audio device.
 */
const closingDelayMs = 700;

export const createVoice = (device: Device, flags: Pick<PageFlags, "has">): Voice => {
  /**
   * Exists only while tones are playing, because a running audio context keeps the audio hardware
   * awake.
   */
  let audio: AudioContext | undefined;
  let tunesPlaying = 0;

  const play = (tones: readonly Tone[]): void => {
    audio ??= new device.AudioContext();
    tunesPlaying += 1;
    const nowS = audio.currentTime;
    let passedMs = 0;
    for (const tone of tones) {
      scheduleTone(audio, tone, nowS + passedMs / 1000);
      passedMs += tone.durationMs;
    }
    // Use a timer instead of the `ended` event, which never fires if the browser blocks audio.
    device.setTimeout(() => {
      tunesPlaying -= 1;
      if (tunesPlaying > 0) return;
      void audio?.close();
      audio = undefined;
    }, passedMs + closingDelayMs);
  };

  return (cue, temper) => {
    const { document, navigator } = device;
    // Browsers block sound and vibration until the user has interacted with the page (user
    // activation).
    if (document.visibilityState === "hidden" || !navigator.userActivation.hasBeenActive) return;
    if (flags.has("vibration")) navigator.vibrate?.([...vibrationsMs[cue]]);
    if (flags.has("sound")) play(tonesOf(cue, temper));
  };
};

const scheduleTone = (
  audio: AudioContext,
  { fromHz, toHz, durationMs }: Tone,
  atS: number,
): void => {
  const endS = atS + durationMs / 1000;
  const oscillator = audio.createOscillator();
  oscillator.frequency.setValueAtTime(fromHz, atS);
  oscillator.frequency.exponentialRampToValueAtTime(toHz, endS);
  // Fade the tone in and out, because an abrupt start or end causes an audible click.
  const loudness = audio.createGain();
  loudness.gain.setValueAtTime(0, atS);
  loudness.gain.linearRampToValueAtTime(volume, atS + fadeInS);
  loudness.gain.linearRampToValueAtTime(0, endS);
  oscillator.connect(loudness).connect(audio.destination);
  oscillator.start(atS);
  oscillator.stop(endS);
};

/** An occurrence that the user's nara responds to with a sound or a vibration. */
export type Cue = "pat" | "stroke" | "carry" | "throw" | "teased" | "greeted";

/** One tone, which glides from one pitch to another. */
export interface Tone {
  readonly fromHz: number;
  readonly toHz: number;
  readonly durationMs: number;
}

type Tune = readonly (readonly [fromSemitones: number, toSemitones: number, durationMs: number])[];

const tunes: Readonly<Record<Cue, Tune>> = {
  pat: [[0, 5, 130]],
  stroke: [
    [-3, 0, 170],
    [0, -3, 220],
  ],
  carry: [[2, -5, 160]],
  throw: [[0, 14, 380]],
  teased: [
    [3, 2, 130],
    [0, -3, 240],
  ],
  greeted: [
    [4, 4, 110],
    [7, 9, 200],
  ],
};

/**
 * The base pitch for each temper (type of personality). No pitch is lower, because phone speakers
 * reproduce low pitches poorly.
 */
const voiceHz: Readonly<Record<Temper, number>> = { calm: 330, proud: 392, lively: 523, shy: 659 };

/** Returns the tones for a cue, which are played back to back. */
export const tonesOf = (cue: Cue, temper: Temper): readonly Tone[] => {
  const pitchHz = (semitones: number): number => voiceHz[temper] * 2 ** (semitones / 12);
  return tunes[cue].map(([from, to, durationMs]) => ({
    fromHz: pitchHz(from),
    toHz: pitchHz(to),
    durationMs,
  }));
};

/** Patterns for `navigator.vibrate`: alternating durations of vibration and pause. */
const vibrationsMs: Readonly<Record<Cue, readonly number[]>> = {
  pat: [15],
  stroke: [10, 60, 10],
  carry: [20],
  throw: [45],
  teased: [30, 70, 30],
  greeted: [12, 90, 20],
};

/**
 * Returns the cue for an activity in which a neighbour teases or greets the user's nara, and
 * undefined for any other.
 */
export const cueOf = (
  { type, target, isMine }: Pick<News, "type" | "target" | "isMine">,
  myName: string,
): Cue | undefined => {
  if (type === "howdy" && isMine) return "greeted";
  if (target !== myName) return undefined;
  if (type === "tease") return "teased";
  return type === "wave" || type === "letter" ? "greeted" : undefined;
};
