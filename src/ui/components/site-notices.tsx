/** Notices about problems between the browser and the server. */

import { createSignal, Show } from "solid-js";
import { leaveForLogin } from "../connection/proxy-login.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { LinkButton } from "../navigation/navigation.tsx";

/** Renders nothing unless a proxy demands a login. */
export const LoginNotice = () => {
  const { proxyProblem } = usePage();
  const texts = useTexts("notices");
  return (
    <Show when={proxyProblem() === "login-required"}>
      <div class="notice" role="alert">
        <span>{texts.loginRequired}</span>{" "}
        <LinkButton onClick={leaveForLogin}>{texts.logIn}</LinkButton>
      </div>
    </Show>
  );
};

/** Renders nothing unless an update of the app keeps failing. */
export const UpdateNotice = () => {
  const [isFailing] = usePage().isUpdateFailing;
  const texts = useTexts("notices");
  const [isDismissed, setDismissed] = createSignal(false);
  return (
    <Show when={isFailing() && !isDismissed()}>
      <div class="notice" role="alert">
        <span>{texts.updateFailing}</span>{" "}
        <LinkButton onClick={() => setDismissed(true)}>{texts.dismiss}</LinkButton>
      </div>
    </Show>
  );
};
