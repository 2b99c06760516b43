/** The form for how this nara behaves towards others. */
import { createSignal, For, Show } from "solid-js";
import { createStore } from "solid-js/store";
import type { Manners as Chosen } from "../../../nara/identity/manners.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import { createAnswer, SaveButton } from "../../components/answer.tsx";
import { Choice } from "./choice.tsx";
import { formatMinute, parseMinute } from "./clock-time.ts";
import { FieldHelp } from "./field-help.tsx";

/** The manners that are either on or off. */
const switches = [
  "readOnly",
  "stealth",
  "teasesOthers",
  "followsTrends",
] as const satisfies readonly (keyof Chosen)[];

/** The first suggestion for quiet hours. */
const night = { fromMinute: 22 * 60, toMinute: 7 * 60 };

export const Manners = () => {
  const { client } = usePage();
  const texts = useTexts("manners");
  const settings = useTexts("settings");
  const { quietHours: hoursBefore, ...before } = client.settings().manners;
  const [manners, setManners] = createStore(before);
  const [hasQuietHours, setHasQuietHours] = createSignal(hoursBefore !== null);
  const [from, setFrom] = createSignal(formatMinute((hoursBefore ?? night).fromMinute));
  const [to, setTo] = createSignal(formatMinute((hoursBefore ?? night).toMinute));
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const answer = createAnswer();

  /** Undefined if the two times are equal or invalid. */
  const quietHours = (): Chosen["quietHours"] | undefined => {
    if (!hasQuietHours()) return null;
    const [fromMinute, toMinute] = [parseMinute(from()), parseMinute(to())];
    if (fromMinute === undefined || toMinute === undefined || fromMinute === toMinute) {
      return undefined;
    }
    return { fromMinute, toMinute };
  };
  const trouble = (): boolean => hasTriedToSend() && quietHours() === undefined;

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    const hours = quietHours();
    if (hours === undefined) return;
    const value = { ...manners, quietHours: hours };
    const saved = await answer.waitFor(client.ask("change-setting", { setting: "manners", value }));
    if (saved.ok) answer.show(settings.saved);
  };

  return (
    <form onSubmit={submit} novalidate>
      <fieldset>
        <legend>{texts.title}</legend>
        <For each={switches}>
          {(name) => (
            <Choice chosen={manners[name]} onChoose={(isOn) => setManners(name, isOn)}>
              {texts.switches[name].label}
              <span class="soft">: {texts.switches[name].meaning}</span>
            </Choice>
          )}
        </For>
        <Choice chosen={hasQuietHours()} onChoose={setHasQuietHours}>
          {texts.quietHours.label}
          <span class="soft">: {texts.quietHours.meaning}</span>
        </Choice>
      </fieldset>
      <Show when={hasQuietHours()}>
        <div class="field-row quiet-hours">
          <label>
            {texts.from}
            <input
              type="time"
              value={from()}
              aria-invalid={trouble()}
              aria-describedby="quiet-help"
              onInput={({ currentTarget }) => setFrom(currentTarget.value)}
            />
          </label>
          <label>
            {texts.to}
            <input
              type="time"
              value={to()}
              aria-invalid={trouble()}
              aria-describedby="quiet-help"
              onInput={({ currentTarget }) => setTo(currentTarget.value)}
            />
          </label>
        </div>
        <FieldHelp
          id="quiet-help"
          trouble={trouble() ? texts.sameTimes : undefined}
          hint={texts.timesHint}
        />
      </Show>
      <SaveButton answer={answer} />
    </form>
  );
};
