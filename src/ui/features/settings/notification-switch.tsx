/** The switch for notifications, or the reason why there are none. */
import { Show } from "solid-js";
import { useNotifications } from "../../base/notifications.ts";
import { useTexts } from "../../base/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { Toggle } from "../../components/fields.tsx";

export const NotificationSwitch = (props: { readonly answer: CommandAnswer }) => {
  const texts = useTexts("notifications");
  const { isOn, isOverQuota, obstacle, turnOn, turnOff } = useNotifications();
  return (
    <Show
      when={!isOn() && obstacle()}
      fallback={
        <Toggle
          label={texts.label}
          meaning={isOverQuota() ? texts.overQuota : texts.meaning}
          isOn={isOn()}
          onChange={(on) => props.answer.waitFor(on ? turnOn() : turnOff())}
        />
      }
    >
      {(found) => (
        <p class="setting">
          <span>
            {texts.label} <small>{texts.obstacles[found()]}</small>
          </span>
        </p>
      )}
    </Show>
  );
};
