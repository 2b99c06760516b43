/** The screens that are shown instead of the page while no nara runs in it. */

import { Match, onCleanup, type ParentProps, Show, Switch } from "solid-js";
import { shortName } from "../../shared/short-name.ts";
import type { HostState } from "../../worker/protocol.ts";
import { isIosApp } from "../base/installer.ts";
import { homeHref, isKeepAddress, isSignInAddress } from "../base/navigation.tsx";
import { usePage, useTexts } from "../base/page-context.ts";
import { Answer, createAnswer } from "../components/answer.tsx";
import { Fold } from "../components/controls.tsx";
import { CardScreen } from "../components/layout.tsx";
import { UnsavedText } from "../features/notebook/data-loss-warnings.tsx";
import { fetchReplacedNaras } from "../features/settings/backups.ts";
import { ImportSoul, ReplacedNaras } from "../features/settings/replace-nara.tsx";
import { SignIn } from "../features/settings/sign-in.tsx";
import { SignOut } from "../features/settings/sign-out.tsx";

export const WithoutNara = () => {
  const { client } = usePage();
  const hostIf = <Status extends HostState["status"]>(status: Status) => {
    const host = client.host();
    return host.status === status ? (host as Extract<typeof host, { status: Status }>) : undefined;
  };
  return (
    <Switch>
      <Match when={hostIf("no-nara")}>{(host) => <NoNara reason={host().reason} />}</Match>
      <Match when={hostIf("soul-unreadable")}>
        {(host) => <SoulUnreadable stored={host().stored} why={host().why} />}
      </Match>
      <Match when={hostIf("erased")}>{(host) => <Erased name={host().name} />}</Match>
      <Match when={hostIf("elsewhere")}>{(host) => <Elsewhere name={host().name} />}</Match>
      <Match when={hostIf("on-other-device")}>
        {(host) => <OnOtherDevice name={host().name} isSyncOff={host().isSyncOff} />}
      </Match>
    </Switch>
  );
};

/** Shown in a browser without a nara if the user may have one already. */
const NoNara = (props: Pick<Extract<HostState, { status: "no-nara" }>, "reason">) => {
  const { noNara: texts, kept, signIn } = useTexts("devices");
  // The address stays until there is a nara, so that a reload does not create one.
  onCleanup(() => isSignInAddress() && history.replaceState({ sheets: 0 }, "", homeHref));
  return (
    <CardScreen title={isKeepAddress() ? kept.title : "nara"}>
      <p role="status">{texts.reasons[history.state?.isErased ? "erased" : props.reason]}</p>
      <NewNara>{texts.startAnew}</NewNara>
      <Show when={!isKeepAddress()}>
        <h2>{signIn.title}</h2>
      </Show>
      <SignIn isOnSameDevice={isIosApp(window)} />
    </CardScreen>
  );
};

/** Shown instead of the nara while it runs on another device. */
const OnOtherDevice = (props: { readonly name: string; readonly isSyncOff: boolean }) => {
  const { otherDevice: texts, signOut } = useTexts("devices");
  const answer = createAnswer();
  return (
    <CardScreen title={texts.title} footer={<UnsavedText />}>
      <p>{texts.explanation(shortName(props.name))}</p>
      <Show when={props.isSyncOff}>
        <p class="notice">{texts.syncOff}</p>
      </Show>
      <button
        type="button"
        class="primary"
        disabled={answer.busy()}
        onClick={() => void answer.ask("useHere", [])}
      >
        {texts.useHere}
      </button>
      <Answer answer={answer} />
      <Fold title={signOut.title}>
        <SignOut />
      </Fold>
    </CardScreen>
  );
};

/** Shown on the other devices of an erased nara, and after one of its backup files was restored. */
const Erased = (props: { readonly name: string }) => {
  const { client } = usePage();
  const { erased: texts } = useTexts("devices");
  const answer = createAnswer();
  const replaced = fetchReplacedNaras(client);
  return (
    <CardScreen title={texts.title(shortName(props.name))}>
      <p role="status">{texts.explanation}</p>
      <ReplacedNaras />
      {/* Signing out would delete the replaced naras too. Bringing one back removes only the erased one. */}
      <Show when={replaced()?.length === 0}>
        <button
          type="button"
          class="danger"
          disabled={answer.busy()}
          onClick={() => void answer.ask("signOut", [])}
        >
          {texts.remove}
        </button>
      </Show>
      <Answer answer={answer} />
    </CardScreen>
  );
};

/** Shown while another tab or worker in this browser runs the nara. */
const Elsewhere = (props: { readonly name: string }) => {
  const texts = useTexts("devices");
  return (
    <main class="waking">
      <h1>{texts.otherTab.title(shortName(props.name))}</h1>
      <p>{texts.otherTab.explanation}</p>
    </main>
  );
};

/** Shown when the stored soul cannot be read. Nothing is overwritten until the person decides. */
const SoulUnreadable = (props: { readonly stored: string; readonly why: string }) => {
  const texts = useTexts("unreadable");
  return (
    <CardScreen title={texts.title}>
      <p>
        {props.why} {texts.nothingChanges}
      </p>
      <Show when={props.stored !== ""}>
        <label for="stored-soul">{texts.stored}</label>
        <textarea translate="no" id="stored-soul" readonly rows="3" value={props.stored} />
      </Show>
      <h2>{texts.importTitle}</h2>
      <ImportSoul presentName="" />
      <Fold title={texts.createTitle}>
        <p>{texts.warning}</p>
        <NewNara class="danger">{texts.confirm}</NewNara>
      </Fold>
    </CardScreen>
  );
};

/** Lets a person who has no nara on this device begin with a new one. */
const NewNara = (props: ParentProps<{ readonly class?: string }>) => {
  const { flags } = usePage();
  const answer = createAnswer();
  const startAnew = async (): Promise<void> => {
    // The home page shows its birth.
    flags.set("birth-shown", false);
    await answer.ask("startAnew", []);
  };
  return (
    <div class="buttons">
      <button type="button" class={props.class} disabled={answer.busy()} onClick={startAnew}>
        {props.children}
      </button>
      <Answer answer={answer} />
    </div>
  );
};
