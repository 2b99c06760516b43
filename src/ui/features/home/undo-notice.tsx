/** For some minutes after a nara was replaced, shows the way back to it. */
import { createSignal, Show } from "solid-js";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { fetchReplacedNaras } from "../settings/fetch-replaced-naras.ts";

/** After this time, the way back is only in the settings. */
const shownForMs = 600_000;

export const UndoNotice = () => {
  const { client, flags, names, now } = usePage();
  const texts = useTexts("notices");
  const replaced = fetchReplacedNaras(client);
  const [isClosed, setClosed] = createSignal(false);
  const recent = () => {
    const nara = replaced()?.[0];
    // The user has just chosen between a pinned nara and the current one (handover.tsx).
    if (nara === undefined || nara.isPinned || now() - nara.replacedAtMs >= shownForMs)
      return undefined;
    return isClosed() || flags.has(`undo-notice-closed-${nara.replacedAtMs}`) ? undefined : nara;
  };
  const close = (replacedAtMs: number): void => {
    flags.set(`undo-notice-closed-${replacedAtMs}`, true);
    setClosed(true);
  };
  return (
    <Show when={recent()}>
      {(nara) => (
        <p class="notice">
          {texts.replaced(
            <bdi translate="no">{names.plainName(client.view.me.name)}</bdi>,
            <bdi translate="no">{names.plainName(nara().name)}</bdi>,
          )}{" "}
          <Link view="settings" class="link">
            {texts.bringBack(<bdi translate="no">{names.plainName(nara().name)}</bdi>)}
          </Link>{" "}
          <button type="button" onClick={() => close(nara().replacedAtMs)}>
            {texts.dismiss}
          </button>
        </p>
      )}
    </Show>
  );
};
