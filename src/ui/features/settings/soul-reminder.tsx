/** Reminds once to save the soul. */

import { useViews } from "../../base/navigation.tsx";
import { useTexts } from "../../base/page-context.ts";

export const SoulReminder = (props: { readonly onClose: () => void }) => {
  const { open } = useViews();
  const texts = useTexts("soulReminder");
  const save = (): void => {
    open("settings", "", "?backup");
    props.onClose();
  };
  return (
    <p class="notice">
      {texts.warning}{" "}
      <button type="button" class="link" onClick={save}>
        {texts.save}
      </button>{" "}
      <button type="button" class="link" onClick={props.onClose}>
        {texts.notNow}
      </button>
    </p>
  );
};
