/**
 * The tones and the vibration with which my nara answers, if the user has turned them on
 * (docs/explanation/living-scene.md).
 */

import type { Temper } from "../../../shared/creature/face.ts";
import type { PageFlags } from "../../base/page-context.ts";
import type { News } from "./scenes.ts";

/** What is used of the window. */
export interface Device {
  readonly document: Pick<Document, "visibilityState">;
  readonly navigator: {
    readonly userActivation?: Pick<UserActivation, "hasBeenActive">;
    vibrate?(pattern: number[]): boolean;
  };
  readonly AudioContext: new () => AudioContext;
  setTimeout(run: () => void, afterMs: number): unknown;
}

export type Voice = (cue: Cue, temper: Temper) => void;

/** From 0 to 1. */
const volume = 0.12;
const fadeInS = 0.02;
/** Time for the sound card to start, and to play the end of the last tone. */
const closingDelayMs = 700;

export const createVoice = (device: Device, flags: Pick<PageFlags, "has">): Voice => {
  /** A running audio context keeps the sound card awake, so it exists only while tones are played. */
  let audio: AudioContext | undefined;
  let tunesPlaying = 0;

  const play = (tones: readonly Tone[]): void => {
    audio ??= new device.AudioContext();
    tunesPlaying += 1;
    const nowS = audio.currentTime;
    let passedMs = 0;
    for (const tone of tones) {
      scheduleTone(audio, tone, nowS + passedMs / 1000);
      passedMs += tone.lastsMs;
    }
    // A timer, because tones never end if the browser does not allow sound.
    device.setTimeout(() => {
      tunesPlaying -= 1;
      if (tunesPlaying > 0) return;
      void audio?.close();
      audio = undefined;
    }, passedMs + closingDelayMs);
  };

  return (cue, temper) => {
    const { document, navigator } = device;
    // Browsers refuse both until the person has touched the page.
    const isUntouched = navigator.userActivation?.hasBeenActive === false;
    if (document.visibilityState === "hidden" || isUntouched) return;
    if (flags.has("vibration")) navigator.vibrate?.([...vibrationsMs[cue]]);
    if (flags.has("sound")) play(tonesOf(cue, temper));
  };
};

const scheduleTone = (audio: AudioContext, { fromHz, toHz, lastsMs }: Tone, atS: number): void => {
  const endS = atS + lastsMs / 1000;
  const oscillator = audio.createOscillator();
  oscillator.frequency.setValueAtTime(fromHz, atS);
  oscillator.frequency.exponentialRampToValueAtTime(toHz, endS);
  // A tone that begins or ends at once would click.
  const loudness = audio.createGain();
  loudness.gain.setValueAtTime(0, atS);
  loudness.gain.linearRampToValueAtTime(volume, atS + fadeInS);
  loudness.gain.linearRampToValueAtTime(0, endS);
  oscillator.connect(loudness).connect(audio.destination);
  oscillator.start(atS);
  oscillator.stop(endS);
};

/** What happens to my nara. */
export type Cue = "pat" | "stroke" | "carry" | "throw" | "teased" | "greeted";

/** One tone, which glides from one pitch to another. */
export interface Tone {
  readonly fromHz: number;
  readonly toHz: number;
  readonly lastsMs: number;
}

type Tune = readonly (readonly [fromSemitones: number, toSemitones: number, lastsMs: number])[];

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

/** The speaker of a phone can hardly play lower tones. */
const voiceHz: Readonly<Record<Temper, number>> = { calm: 330, proud: 392, lively: 523, shy: 659 };

/** The tones follow each other without a pause. */
export const tonesOf = (cue: Cue, temper: Temper): readonly Tone[] => {
  const pitchHz = (semitones: number): number => voiceHz[temper] * 2 ** (semitones / 12);
  return tunes[cue].map(([from, to, lastsMs]) => ({
    fromHz: pitchHz(from),
    toHz: pitchHz(to),
    lastsMs,
  }));
};

/** Times with and without vibration, in turns. */
const vibrationsMs: Readonly<Record<Cue, readonly number[]>> = {
  pat: [15],
  stroke: [10, 60, 10],
  carry: [20],
  throw: [45],
  teased: [30, 70, 30],
  greeted: [12, 90, 20],
};

/** Undefined unless a neighbour teases or greets my nara. */
export const cueOf = (
  { type, target, isMine }: Pick<News, "type" | "target" | "isMine">,
  myName: string,
): Cue | undefined => {
  if (type === "howdy" && isMine) return "greeted";
  if (target !== myName) return undefined;
  if (type === "tease") return "teased";
  return type === "wave" || type === "letter" ? "greeted" : undefined;
};
