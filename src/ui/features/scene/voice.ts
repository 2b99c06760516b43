/** Lets my nara be heard and felt, if the person has turned that on. */

import type { Temper } from "../../../shared/creature/face.ts";
import type { PageFlags } from "../../base/page-context.ts";
import { type Cue, type Tone, tonesOf, vibrationsMs } from "./tunes.ts";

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
