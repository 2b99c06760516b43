/** The actions of the selected nara, beside it on a wide map, or else in its sheet. */

import { createEffect, createMemo, createSignal, on, Show } from "solid-js";
import { labLimits } from "../../../lab/contract/script.ts";
import type { NaraTruth } from "../../../lab/contract/snapshot.ts";
import { useDisplay } from "../../context/display-context.ts";
import type { Slot } from "../../features/network/map/sky/layout.ts";
import { useLab } from "../base/lab-context.ts";
import { ActionButton, ActionMenu, ChoiceMenu } from "./action-menu.tsx";
import { CheckpointButton } from "./checkpoint-button.tsx";

export const NaraControls = (props: {
  readonly nara: NaraTruth;
  /** Its place on the map, if the actions are there. */
  readonly slot?: Slot | undefined;
}) => {
  const { frame } = useLab();
  const texts = useLab().texts.page;
  const { names, catalogue } = useDisplay();
  const nara = props.nara.name;
  const isRunning = createMemo(() => props.nara.state === "running");
  const [note, setNote] = createSignal(props.nara.note || texts.sampleNote);
  const noteAction = () => ({ type: "note", nara, text: note() }) as const;
  const targetMenu = (type: "tease" | "forge" | "lie") => (
    <ChoiceMenu
      name={type}
      choices={frame.naras.map(({ name }) => name).filter((name) => name !== nara)}
      format={names.shownName}
      toAction={(target) => ({ type, nara, target })}
    />
  );

  let controls!: HTMLFieldSetElement;
  // Stopping the nara removes the button that has the focus.
  const restoreFocus = (): void => {
    if (document.activeElement === document.body) controls.querySelector("button")?.focus();
  };
  createEffect(on(isRunning, restoreFocus, { defer: true }));

  return (
    <fieldset
      class="lab-nara"
      aria-label={names.shownName(nara)}
      ref={controls}
      data-side={(props.slot?.x ?? 0) > 0 ? "left" : "right"}
      style={
        props.slot && {
          "--slot-x": `${props.slot.x}px`,
          "--slot-y": `${props.slot.y}px`,
          "--slot-width": `${props.slot.width}px`,
        }
      }
    >
      <b aria-hidden="true">{names.shownName(nara)}</b>
      <ActionButton action={{ type: isRunning() ? "crash" : "restart", nara }} />
      <Show when={isRunning()}>
        {targetMenu("tease")}
        <ActionMenu name="more">
          {() => (
            <>
              <ActionButton action={{ type: "stop", nara }} />
              <ActionButton action={{ type: "postcard", nara }} />
              <ActionMenu name="note">
                {(submit) => (
                  <>
                    <input
                      aria-label={texts.actions.note.label}
                      maxlength={labLimits.maxTextLength}
                      value={note()}
                      onInput={({ target }) => setNote(target.value)}
                      onKeyUp={({ key }) => key === "Enter" && note() && submit(noteAction())}
                    />
                    <button type="button" disabled={!note()} onClick={() => submit(noteAction())}>
                      {catalogue.common.save}
                    </button>
                  </>
                )}
              </ActionMenu>
              <ChoiceMenu
                name="resize"
                choices={[labLimits.minLedgerEvents, 100, 250, 1000, labLimits.maxLedgerEvents]}
                current={props.nara.maxEvents}
                format={catalogue.common.count}
                toAction={(maxEvents) => ({ type: "resize", nara, maxEvents })}
              />
              {targetMenu("forge")}
              {targetMenu("lie")}
              <CheckpointButton nara={nara} />
            </>
          )}
        </ActionMenu>
      </Show>
    </fieldset>
  );
};
