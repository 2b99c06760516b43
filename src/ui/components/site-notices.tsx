/** Notices about problems between the browser and the server. */

import { createSignal, Match, Show, Switch } from "solid-js";
import { leaveForLogin } from "../connection/proxy-login.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { LinkButton } from "../navigation/navigation.tsx";
import { saveBackup } from "./backups.ts";
import { createFeedback, Feedback } from "./feedback.tsx";

/** Renders nothing unless a proxy demands a login, or redirects the app's requests. */
export const InterceptionNotice = () => {
  const { proxyProblem } = usePage();
  const texts = useTexts("notices");
  return (
    <Switch>
      <Match when={proxyProblem() === "login-required"}>
        <div class="notice" role="alert">
          <span>{texts.loginRequired}</span>{" "}
          <LinkButton onClick={leaveForLogin}>{texts.logIn}</LinkButton>
        </div>
      </Match>
      <Match when={proxyProblem() === "redirected"}>
        <RedirectNotice />
      </Match>
    </Switch>
  );
};

/** Offers a backup, because the redirect may lead to a new domain, which has its own storage. */
const RedirectNotice = () => {
  const page = usePage();
  const texts = useTexts("notices");
  const feedback = createFeedback();
  return (
    <div class="notice" role="alert">
      <span>{texts.redirected}</span>{" "}
      <Show when={page.client.host().status !== "no-nara"}>
        <span>{texts.backUpBeforeMove}</span>{" "}
        <LinkButton onClick={() => saveBackup(page, feedback)}>{texts.saveBackup}</LinkButton>{" "}
      </Show>
      <LinkButton onClick={leaveForLogin}>{texts.followRedirect}</LinkButton>
      <Show when={feedback.text()}>
        <Feedback feedback={feedback} />
      </Show>
    </div>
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
