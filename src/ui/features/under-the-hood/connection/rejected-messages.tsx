/** How many messages were rejected, for each reason. */
import { For, Show } from "solid-js";
import { usePage, useTexts } from "../../../app/page-context.ts";

export const RejectedMessages = () => {
  const { client } = usePage();
  const texts = useTexts("connection");
  const { meanings } = useTexts("drops");
  const reasons = () => [...client.view.drops].sort((a, b) => b.count - a.count);
  return (
    <>
      <h3>{texts.rejected.title}</h3>
      <p>{texts.rejected.introduction}</p>
      <Show
        when={reasons().length > 0}
        fallback={
          <p class="empty">
            <span aria-hidden="true">🚪</span>
            {texts.rejected.none}
          </p>
        }
      >
        <table class="count-table">
          <thead>
            <tr>
              <th scope="col">{texts.rejected.reason}</th>
              <th scope="col">{texts.rejected.messages}</th>
            </tr>
          </thead>
          <tbody>
            <For each={reasons()}>
              {(drop) => (
                <tr>
                  <td>
                    {meanings[drop.reason]}
                    <br />
                    <code>{drop.reason}</code>
                  </td>
                  <td class="number">{drop.count}</td>
                </tr>
              )}
            </For>
          </tbody>
        </table>
      </Show>
    </>
  );
};
