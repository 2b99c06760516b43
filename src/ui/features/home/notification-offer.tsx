/** Offers notifications after the first friend, until the person has answered. */
import { Match, Show, Switch } from "solid-js";
import { Link } from "../../base/navigation.tsx";
import { useNotifications } from "../../base/notifications.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { createAnswer } from "../../components/answer.tsx";

export const NotificationOffer = () => {
  const { client, flags } = usePage();
  const texts = useTexts("notifications");
  const { showHow } = useTexts("install");
  const { isOn, obstacle, turnOn } = useNotifications();
  const answer = createAnswer();
  const isOffered = (): boolean =>
    client.view.friends.all.length > 0 &&
    client.view.notifications.serverKey !== undefined &&
    !flags.has("notifications-offered") &&
    !isOn() &&
    (obstacle() === undefined || obstacle() === "not-installed" || answer.refused());
  return (
    <Show when={isOffered()}>
      <p class="notice">
        <Switch>
          <Match when={obstacle() === "not-installed"}>
            {texts.obstacles["not-installed"]}{" "}
            <Link view="me" class="link">
              {showHow}
            </Link>
          </Match>
          <Match when={obstacle() === "denied"}>
            <span role="alert">{texts.obstacles.denied}</span>
          </Match>
          <Match when={obstacle() === undefined}>
            <span aria-live="polite">{answer.text() || texts.offer}</span>{" "}
            <button
              type="button"
              class="link"
              aria-busy={answer.busy()}
              onClick={() => void answer.send(turnOn, () => "")}
            >
              {texts.turnOn}
            </button>
          </Match>
        </Switch>{" "}
        <button type="button" class="link" onClick={() => flags.set("notifications-offered", true)}>
          {obstacle() === "denied" ? texts.close : texts.decline}
        </button>
      </p>
    </Show>
  );
};
