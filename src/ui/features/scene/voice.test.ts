import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { PageFlag } from "../../context/page-context.ts";
import { createVoice, cueOf, tonesOf } from "./voice.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const setUp = (...turnedOn: PageFlag[]) => {
  const heard = { opened: 0, running: 0, pitchesHz: [] as number[] };
  const ramps = { linearRampToValueAtTime() {}, exponentialRampToValueAtTime() {} };
  const node = { connect: (next: unknown) => next, start() {}, stop() {} };
  class FakeAudio {
    currentTime = 0;
    constructor() {
      heard.opened += 1;
      heard.running += 1;
    }
    createOscillator = () => ({
      ...node,
      frequency: { ...ramps, setValueAtTime: (hz: number) => heard.pitchesHz.push(hz) },
    });
    createGain = () => ({ ...node, gain: { ...ramps, setValueAtTime() {} } });
    close() {
      heard.running -= 1;
    }
  }
  const device = {
    document: { visibilityState: "visible" as DocumentVisibilityState },
    navigator: { userActivation: { hasBeenActive: true }, vibrate: vi.fn(() => true) },
    AudioContext: FakeAudio as unknown as typeof AudioContext,
    setTimeout,
  };
  const flags = new Set(turnedOn);
  return { heard, device, flags, voice: createVoice(device, flags) };
};

test("sound and vibration are off by default, and can be enabled independently", () => {
  const { heard, device, flags, voice } = setUp();
  voice("pat", "calm");
  expect([heard.opened, device.navigator.vibrate.mock.calls.length]).toEqual([0, 0]);
  flags.add("vibration");
  voice("pat", "calm");
  expect([heard.opened, device.navigator.vibrate.mock.calls.length]).toEqual([0, 1]);
  flags.delete("vibration");
  flags.add("sound");
  voice("pat", "calm");
  expect([heard.opened, device.navigator.vibrate.mock.calls.length]).toEqual([1, 1]);
});

test("overlapping tunes share an audio context, which is closed after the last one", () => {
  const { heard, voice } = setUp("sound");
  voice("pat", "calm");
  vi.advanceTimersByTime(800);
  voice("throw", "calm");
  vi.advanceTimersByTime(tonesOf("throw", "calm")[0]!.durationMs);
  expect(heard).toMatchObject({ opened: 1, running: 1 });
  vi.advanceTimersByTime(1000);
  expect(heard.running).toBe(0);
  voice("pat", "calm");
  expect(heard).toMatchObject({ opened: 2, running: 1 });
});

test("neither plays nor vibrates while the page is hidden or has no user activation", () => {
  const { heard, device, voice } = setUp("sound", "vibration");
  device.document.visibilityState = "hidden";
  voice("teased", "shy");
  device.document.visibilityState = "visible";
  device.navigator.userActivation.hasBeenActive = false;
  voice("teased", "shy");
  expect(heard.opened).toBe(0);
  expect(device.navigator.vibrate).not.toHaveBeenCalled();
});

test("a browser without vibration still plays tones, and each temper has its own pitch", () => {
  const { heard, device, flags } = setUp("sound", "vibration");
  const { userActivation } = device.navigator;
  const voice = createVoice({ ...device, navigator: { userActivation } }, flags);
  for (const temper of ["calm", "shy", "proud", "lively"] as const) voice("pat", temper);
  expect(new Set(heard.pitchesHz).size).toBe(4);
});

test("only teases and greetings for the user's nara have a cue", () => {
  const mine = { isMine: true, target: "me" };
  expect(cueOf({ ...mine, type: "tease" }, "me")).toBe("teased");
  expect(cueOf({ ...mine, type: "wave" }, "me")).toBe("greeted");
  expect(cueOf({ ...mine, type: "howdy", target: "" }, "me")).toBe("greeted");
  expect(cueOf({ ...mine, type: "tease", target: "other" }, "me")).toBeUndefined();
  expect(cueOf({ ...mine, type: "stamp" }, "me")).toBeUndefined();
});
