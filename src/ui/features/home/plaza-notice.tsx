/** Warns about a lost connection, a note that nobody keeps, and a wrong clock. */
import { createMemo, Show } from "solid-js";
import { HoodLink } from "../../app/navigation.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { isLeftOnPurpose } from "../../components/left-on-purpose.ts";
import { NoteNotice } from "./note-notice.tsx";
import { clockSkewText, offlineText } from "./plaza-warnings.ts";

export const PlazaNotice = () => {
  const { client, now } = usePage();
  const texts = useTexts("notices");
  const offline = createMemo(() => {
    const { plaza } = client.view;
    return plaza.state === "offline" ? plaza : undefined;
  });
  const skew = (): string | undefined => clockSkewText(texts, client.view.clockSkewMs);
  return (
    <>
      <div role="status">
        <NoteNotice />
        <Show when={client.trouble()}>
          {(why) => <p class="notice">{texts.notUpToDate(why())}</p>}
        </Show>
        <Show when={offline()}>
          <p class="notice">
            {isLeftOnPurpose(offline()) ? texts.switchedOff : texts.noConnection}
          </p>
        </Show>
        <Show when={skew()}>{(line) => <p class="notice">{line()}</p>}</Show>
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
