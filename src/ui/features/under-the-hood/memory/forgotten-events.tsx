/** How many events of each kind are kept and forgotten, and why. */
import { For, Show } from "solid-js";
import type { LossReason, MemoryOfKind } from "../../../../nara/view/view.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { forgottenEvents, sumOf } from "./forgotten-counts.ts";

export const ForgottenEvents = () => {
  const { client } = usePage();
  const texts = useTexts("memory");
  const memory = () => client.view.memory;
  return (
    <section class="forgotten" aria-labelledby="forgotten-title">
      <h3 id="forgotten-title">{texts.forgotten.title}</h3>
      <p class="soft">
        <Show when={forgottenEvents(memory()) > 0} fallback={texts.forgotten.none}>
          {texts.forgotten.total(forgottenEvents(memory()))}
        </Show>
      </p>
      <Show when={memory().kinds.length > 0}>
        <table class="count-table">
          <thead>
            <tr>
              <th scope="col">{texts.forgotten.kindColumn}</th>
              <th scope="col" class="number">
                {texts.forgotten.keptColumn}
              </th>
              <th scope="col" class="number">
                {texts.forgotten.forgottenColumn}
              </th>
            </tr>
          </thead>
          <tbody>
            <For each={memory().kinds}>{(kind) => <Row kind={kind} />}</For>
          </tbody>
        </table>
      </Show>
    </section>
  );
};

const Row = (props: { readonly kind: MemoryOfKind }) => {
  const texts = useTexts("memory");
  const common = useTexts("common");
  return (
    <tr>
      <th scope="row">
        {texts.kind(props.kind.kind)}
        <For each={Object.keys(texts.forgotten.reasons) as LossReason[]}>
          {(reason) => (
            <Show when={props.kind.forgotten[reason]}>
              {(count) => (
                <span class="why-gone">
                  {common.count(count())}: {texts.forgotten.reasons[reason]}
                </span>
              )}
            </Show>
          )}
        </For>
      </th>
      <td class="number">{common.count(props.kind.held)}</td>
      <td class="number">{common.count(sumOf(props.kind.forgotten))}</td>
    </tr>
  );
};
