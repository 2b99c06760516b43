/** Warns about a lost connection, a failed postcard, and a wrong clock. */
import { createMemo, For, Show } from "solid-js";
import { parseBlockedReason } from "../../../shared/operator.ts";
import { HoodLink, Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { isLeftOnPurpose } from "../../components/left-on-purpose.ts";
import { offlineText, troublesOf } from "./plaza-warnings.ts";

export const PlazaNotice = () => {
  const { client, now } = usePage();
  const texts = useTexts("notices");
  const offline = createMemo(() => {
    const { plaza } = client.view;
    // Retrying does not help a blocked user, so only the block is shown.
    return plaza.state === "offline" && !parseBlockedReason(plaza.reason) ? plaza : undefined;
  });
  return (
    <>
      <div role="status">
        <For each={troublesOf(texts, client)}>{(line) => <p class="notice">{line}</p>}</For>
        <Show when={client.outbox.some(({ state }) => state === "failed")}>
          <p class="notice">
            <Link view="post">{texts.failedPostcard}</Link>
          </p>
        </Show>
      </div>
      <Show when={offline()}>
        {(plaza) => (
          <p class="notice-more">
            {offlineText(texts, now(), plaza())}{" "}
            <Show when={isLeftOnPurpose(offline()) || client.settings().plazaUrl !== ""}>
              <HoodLink tab="connection" class="link">
                {texts.checkConnection}
              </HoodLink>
            </Show>
          </p>
        )}
      </Show>
    </>
  );
};
