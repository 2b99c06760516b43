/** The actions that concern the whole network. */

import { For, Show } from "solid-js";
import { createStore } from "solid-js/store";
import { type CastName, labLimits, usualLatencyMs } from "../../../lab/contract/script.ts";
import { useDisplay } from "../../context/display-context.ts";
import { useLab } from "../base/lab-context.ts";
import { ActionButton, ActionMenu, ChoiceMenu } from "./action-menu.tsx";

export const NetworkControls = () => {
  const { frame, act } = useLab();
  const texts = useLab().texts.page;
  const { names } = useDisplay();
  const everybody = () => frame.naras.map(({ name }) => name);
  const secondHalf = () => everybody().slice(Math.ceil(frame.naras.length / 2));
  const isSplit = () => frame.network.separated.length > 0;
  const [isChosen, setChosen] = createStore<Partial<Record<CastName, boolean>>>({});
  const chosen = () => everybody().filter((name) => isChosen[name]);
  const togglePlaza = () => act({ type: "plaza", isOn: !frame.network.isPlazaOn });
  return (
    <fieldset class="lab-network" aria-label={texts.actions.network.label}>
      <ActionButton
        action={{ type: "chaos" }}
        isDisabled={frame.nowMs < (frame.chaos?.healsAtMs ?? 0)}
      />
      <ActionButton
        action={isSplit() ? { type: "heal" } : { type: "partition", naras: secondHalf() }}
      />
      <ActionMenu name="network">
        {() => (
          <>
            <ActionMenu name="sides">
              {(submit) => (
                <>
                  <For each={everybody()}>
                    {(name) => (
                      <label>
                        <input
                          type="checkbox"
                          checked={isChosen[name] ?? false}
                          onChange={() => setChosen(name, (was) => !was)}
                        />
                        {names.shownName(name)}
                      </label>
                    )}
                  </For>
                  <button
                    type="button"
                    class="primary"
                    disabled={[0, frame.naras.length].includes(chosen().length)}
                    onClick={() => submit({ type: "partition", naras: chosen() })}
                  >
                    {texts.cutOff}
                  </button>
                </>
              )}
            </ActionMenu>
            <button type="button" onClick={togglePlaza}>
              {frame.network.isPlazaOn ? texts.plaza.on : texts.plaza.off}
            </button>
            <ChoiceMenu
              name="loss"
              choices={[0, 5, 20, 50, 100]}
              current={frame.network.lossPercent}
              format={(percent) => `${percent} %`}
              toAction={(percent) => ({ type: "loss", percent })}
            />
            <ChoiceMenu
              name="latency"
              choices={[0, usualLatencyMs, 250, 1000, labLimits.maxLatencyMs]}
              current={frame.network.latencyMs}
              format={(ms) => `${ms / 1000} s`}
              toAction={(ms) => ({ type: "latency", ms })}
            />
            <Show when={frame.naras.length < labLimits.maxNaras}>
              <ActionButton action={{ type: "add" }} />
            </Show>
            <Show when={!frame.network.isPlazaOn}>
              <p class="soft">{texts.map.plazaOff}</p>
            </Show>
          </>
        )}
      </ActionMenu>
    </fieldset>
  );
};
