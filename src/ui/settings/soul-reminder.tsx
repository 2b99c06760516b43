/** Reminds once to save the soul. */
import { Notice } from "../notice.tsx";
import { useTexts } from "../page-context.ts";
import { soulReminderTexts } from "../texts/en/soul-reminder.ts";
import { useViews } from "../views/navigation.tsx";

export const SoulReminder = (props: { readonly onClose: () => void }) => {
  const { open } = useViews();
  const texts = useTexts(soulReminderTexts);
  const save = (): void => {
    open("settings", "soul");
    props.onClose();
  };
  return (
    <Notice icon="🗝️">
      {texts.warning}{" "}
      <button type="button" class="link" onClick={save}>
        {texts.save}
      </button>{" "}
      <button type="button" class="link" onClick={props.onClose}>
        {texts.notNow}
      </button>
    </Notice>
  );
};
