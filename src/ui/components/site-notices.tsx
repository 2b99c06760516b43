/** Notices about problems between the browser and the server. */

import { createSignal, Show } from "solid-js";
import { useTexts } from "../base/display-context.ts";
import { LinkButton } from "../base/navigation.tsx";
import { usePage } from "../base/page-context.ts";
import { leaveForLogin } from "../base/proxy-login.ts";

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
