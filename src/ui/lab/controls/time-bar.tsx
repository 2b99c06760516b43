/** The controls of time. The clock shows the time of the frame, and only the thumb runs ahead. */
import { createEffect, createSignal, For, Index } from "solid-js";
import { speeds } from "../../../lab/contract/player-api.ts";
import { useLab } from "../base/lab-context.ts";
import { formatRunTime } from "../base/run-time.ts";

export const TimeBar = () => {
  const { frame, player } = useLab();
  const texts = useLab().texts.page.time;
  const isMoving = () => ["playing", "replaying"].includes(frame.playback.state);
  const toggle = () => void (isMoving() ? player.pause() : player.play());
  const targetMs = () => (frame.playback.state === "replaying" ? frame.playback.toMs : undefined);
  // Going back replays the whole run, so the player seeks only when the thumb is released.
  const [draggedMs, setDraggedMs] = createSignal<number>();
  const release = async (): Promise<void> => {
    const toMs = draggedMs();
    if (toMs !== undefined) await player.seek(toMs);
    if (toMs === draggedMs()) setDraggedMs(undefined);
  };
  const shownMs = () => draggedMs() ?? targetMs() ?? frame.nowMs;
  const percentOf = (ms: number) => (100 * ms) / Math.max(1, frame.endMs);
  // A slider clamps its value, so its maximum must be set first.
  const bindSlider = (slider: HTMLInputElement): void =>
    createEffect(() => {
      slider.max = String(Math.ceil(frame.endMs / 1000));
      slider.valueAsNumber = Math.ceil(shownMs() / 1000);
    });
  return (
    <fieldset class="lab-time" aria-label={texts.title}>
      <button type="button" class="primary" onClick={toggle}>
        {isMoving() ? texts.pause : texts.play}
      </button>
      <button type="button" title={texts.stepHelp} data-repeats onClick={() => void player.step()}>
        {texts.step}
      </button>
      <select
        aria-label={texts.speed}
        onChange={({ target }) => void player.setSpeed(Number(target.value))}
      >
        <For each={[...new Set([...speeds, frame.speed])].sort((a, b) => a - b)}>
          {(speed) => (
            <option value={speed} selected={speed === frame.speed}>
              {Number.isFinite(speed) ? `${speed}×` : texts.fastest}
            </option>
          )}
        </For>
      </select>
      <div class="lab-slider">
        <div style={{ "--reached": `${percentOf(frame.nowMs)}%` }}>
          <Index each={frame.script.actions}>
            {(entry) => <i style={{ left: `${percentOf(entry().atMs)}%` }} />}
          </Index>
        </div>
        <input
          type="range"
          aria-label={texts.slider}
          aria-valuetext={formatRunTime(shownMs())}
          ref={bindSlider}
          onInput={({ target }) => setDraggedMs(Math.min(frame.endMs, 1000 * target.valueAsNumber))}
          onChange={release}
          onPointerUp={release}
          onPointerCancel={() => setDraggedMs(undefined)}
        />
      </div>
      <code role="timer">{formatRunTime(frame.nowMs)}</code>
      <p class="notice" hidden={(draggedMs() ?? targetMs()) === undefined}>
        {texts.goingTo(formatRunTime(shownMs()))}
      </p>
    </fieldset>
  );
};
