/** Lets the person install the page as an app, or says how. Empty if the browser cannot do it. */
import { Match, Switch } from "solid-js";
import { usePage, useTexts } from "../../../base/page-context.ts";

export const HowToInstall = () => {
  const { installer } = usePage();
  const texts = useTexts("install");
  return (
    <Switch>
      <Match when={installer.way() === "button"}>
        {texts.offer}{" "}
        <button type="button" class="link" onClick={() => void installer.install()}>
          {texts.install}
        </button>
      </Match>
      <Match when={installer.way() === "ios"}>{texts.howToOnIos}</Match>
    </Switch>
  );
};
