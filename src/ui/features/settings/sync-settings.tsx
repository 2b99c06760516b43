/** The state of the server's encrypted copy, and the switch that turns sync on or off for all devices. */
import { createSignal, onMount, Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Toggle } from "../../components/fields.tsx";

export const SyncSettings = () => {
  const { client, now } = usePage();
  const texts = useTexts("sync");
  const { timeAgo, cancel } = useTexts("common");
  const answer = createAnswer();
  const [isConfirming, setConfirming] = createSignal(false);
  let section!: HTMLElement;

  const status = (): string => {
    const { state, isEnabled, syncedAtMs = now() } = client.view.sync;
    if (state === "unsupported") return texts.states.unsupported;
    // The state lags behind the switch until the server has responded.
    if (!isEnabled) return state === "off" ? texts.states.off : texts.deleting;
    if (state === "synced") return texts.synced(timeAgo(now(), Math.min(now(), syncedAtMs)));
    return texts.states[state === "off" ? "syncing" : state];
  };
  const setEnabled = (isEnabled: boolean) =>
    answer.waitFor(client.ask("setSyncEnabled", [isEnabled]));
  const stopConfirming = (): void => {
    setConfirming(false);
    section.querySelector("input")?.focus();
  };

  return (
    <section class="group" aria-label={texts.title} ref={section}>
      <h3>{texts.title}</h3>
      <Show when={client.view.sync.state !== "unsupported"}>
        <Toggle
          {...texts.toggle}
          isOn={client.view.sync.isEnabled}
          onChange={(isOn) => (isOn ? setEnabled(true) : setConfirming(true))}
        />
      </Show>
      <div class="stack">
        <p class="help" classList={{ trouble: client.view.sync.state === "quota" }}>
          {status()}
        </p>
        <Show when={isConfirming()}>
          <div class="found" ref={(box) => onMount(() => box.scrollIntoView({ block: "nearest" }))}>
            <p role="alert">{texts.turnOffWarning}</p>
            <div class="buttons">
              <button type="button" onClick={stopConfirming}>
                {cancel}
              </button>
              <button
                type="button"
                class="danger"
                onClick={() => setEnabled(false).then(stopConfirming)}
              >
                {texts.turnOff}
              </button>
            </div>
          </div>
        </Show>
      </div>
      <Answer answer={answer} />
    </section>
  );
};
