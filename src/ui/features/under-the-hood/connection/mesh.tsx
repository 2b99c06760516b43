/** Shows how the nara uses the mesh, and lets the person choose the transport mode. */
import { createSignal, For, Show } from "solid-js";
import type { TransportChoice } from "../../../../nara/view/view.ts";
import { transportChoices } from "../../../../worker/protocol.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { createAnswer, SaveButton } from "../../../components/answer.tsx";
import { strong } from "../../../components/emphasis.tsx";
import { Choice } from "../../settings/choice.tsx";
import { lastRecoveryText, recoveryProgressText } from "../memory/recovery-status.ts";

export const Mesh = () => {
  const { client, now } = usePage();
  const texts = useTexts("connection");
  const settings = useTexts("settings");
  const recovery = useTexts("recovery");
  const common = useTexts("common");
  const mesh = () => client.view.mesh;
  const [choice, setChoice] = createSignal<TransportChoice>(client.settings().transport);
  const answer = createAnswer();
  const when = (atMs: number): string =>
    atMs === 0 ? "" : texts.mesh.lastNews(common.timeAgo(now(), atMs));

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const chosen = choice();
    const result = await answer.waitFor(
      client.ask("change-setting", { setting: "transport", value: chosen }),
    );
    if (result.ok) answer.show(settings.saved);
  };

  return (
    <form onSubmit={submit} aria-label={texts.mesh.title}>
      <p>{texts.mesh.introduction(strong)}</p>
      <dl class="facts">
        <div>
          <dt>{texts.address}</dt>
          <dd>
            <Show when={mesh().address !== ""} fallback={texts.mesh.noAddress}>
              <code>{mesh().address}</code>
            </Show>
            <Show when={mesh().trouble !== ""}>
              <span class="soft"> {mesh().trouble}</span>
            </Show>
          </dd>
        </div>
        <div>
          <dt>{texts.mesh.canCall}</dt>
          <dd>{texts.mesh.neighbours(mesh().peers)}</dd>
        </div>
        <div>
          <dt>{texts.mesh.newsSent}</dt>
          <dd data-zines-sent={mesh().zines.sent}>
            {common.count(mesh().zines.sent)}
            <span class="soft">{when(mesh().zines.lastSentAtMs)}</span>
          </dd>
        </div>
        <div>
          <dt>{texts.mesh.newsReceived}</dt>
          <dd data-zines-received={mesh().zines.received}>
            {common.count(mesh().zines.received)}
            <span class="soft">{when(mesh().zines.lastReceivedAtMs)}</span>
          </dd>
        </div>
      </dl>
      <Show when={recoveryProgressText(recovery, mesh()) ?? lastRecoveryText(recovery, mesh())}>
        {(line) => <p class="soft">{line()}</p>}
      </Show>
      <Show when={mesh().missing.length > 0}>
        <p>{texts.mesh.missingTitle}</p>
        <ul>
          <For each={mesh().missing}>{(ability) => <li>{texts.mesh.missing[ability]}</li>}</For>
        </ul>
      </Show>
      <fieldset>
        <legend>{texts.mesh.transportsTitle}</legend>
        <For each={transportChoices}>
          {(option) => (
            <Choice
              group="transport"
              chosen={choice() === option}
              onChoose={() => setChoice(option)}
            >
              {texts.mesh.transports[option]}
            </Choice>
          )}
        </For>
      </fieldset>
      <SaveButton answer={answer} />
    </form>
  );
};
