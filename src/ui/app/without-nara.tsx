/**
 * The screens that replace the app while no nara is running, one for each status of the host (the
 * worker that runs the nara).
 */

import {
  type ComponentProps,
  createResource,
  Match,
  onCleanup,
  type ParentProps,
  Show,
  Switch,
} from "solid-js";
import { errorText } from "../../nara/base/failure.ts";
import type { ShownName } from "../../shared/display-name.ts";
import type { HostState } from "../../worker/protocol.ts";
import { saveBackup } from "../components/backups.ts";
import { Fold } from "../components/controls.tsx";
import { createFeedback, Feedback } from "../components/feedback.tsx";
import { CardScreen } from "../components/layout.tsx";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";
import { useViewTexts } from "../context/view-texts.ts";
import { revokeCodes } from "../features/devices/link-code.ts";
import { UnsavedText } from "../features/notebook/data-loss-warnings.tsx";
import { ReplacedNaras } from "../features/settings/replaced-naras.tsx";
import { SignIn } from "../features/settings/sign-in.tsx";
import { SignOut } from "../features/settings/sign-out.tsx";
import { fetchReplacedNaras } from "../naras/replaced-nara-list.ts";
import {
  hasSecretInAddress,
  homeHref,
  isKeepAddress,
  isSignInAddress,
} from "../navigation/page-address.ts";

export const WithoutNara = () => {
  const { client } = usePage();
  const hostIf = <Status extends HostState["status"]>(status: Status) => {
    const host = client.host();
    return host.status === status ? (host as Extract<typeof host, { status: Status }>) : undefined;
  };
  return (
    <Switch>
      <Match when={hostIf("no-nara")}>{(host) => <NoNara reason={host().reason} />}</Match>
      <Match when={hostIf("soul-unreadable")?.error.code === "storage-newer"}>
        <NewerData />
      </Match>
      <Match when={hostIf("soul-unreadable")}>
        {(host) => <SoulUnreadable stored={host().stored} error={host().error} />}
      </Match>
      <Match when={hostIf("erased")}>{(host) => <Erased name={host().name} />}</Match>
      <Match when={hostIf("elsewhere")}>{(host) => <Elsewhere name={host().name} />}</Match>
      <Match when={hostIf("on-other-device")}>{(host) => <OnOtherDevice {...host()} />}</Match>
    </Switch>
  );
};

/**
 * Offers to sign in or to create a nara. Shown when this browser has no nara but the user may have
 * one elsewhere.
 */
const NoNara = (props: Pick<Extract<HostState, { status: "no-nara" }>, "reason">) => {
  const { noNara: texts } = useViewTexts("devices");
  const adoption = useTexts("adoption");
  const { views } = useTexts("titles");
  const replaced = fetchReplacedNaras(usePage().client);
  const reason = () =>
    (["erased", "by-other-device"] as const).find((it) => it === history.state?.reason) ??
    props.reason;
  const explanation = () => {
    const current = reason();
    return current === "requested" ? undefined : texts.reasons[current];
  };
  const title = isKeepAddress() ? adoption.title : views.signIn();
  return (
    <CardScreen title={reason() === "erased" ? "nara" : title}>
      <Show when={explanation()}>{(text) => <p role="status">{text()}</p>}</Show>
      <SignInToHome
        alternative={
          <>
            <p class="help">{texts.newHere}</p>
            <NewNara>{texts.startAnew}</NewNara>
          </>
        }
      />
      <ReplacedNaras list={replaced} />
    </CardScreen>
  );
};

/** Signs in while there is no router, and leads to the home page. */
const SignInToHome = (props: ComponentProps<typeof SignIn>) => {
  // Stay at the sign-in URL until a nara exists, because a reload at any other URL would create a
  // new nara.
  onCleanup(() => isSignInAddress() && history.replaceState({ sheets: 0 }, "", homeHref));
  return <SignIn {...props} />;
};

/**
 * Shown while the nara is running on another device. Offers to take it over. If a link code of this
 * page has been used, the takeover proves that linking has worked.
 */
const OnOtherDevice = (props: Extract<HostState, { status: "on-other-device" }>) => {
  const {
    names,
    sentCodes,
    lastSignIn: [, setLastSignIn],
  } = usePage();
  const { otherDevice: texts, signOut } = useViewTexts("devices");
  const feedback = createFeedback();
  const name = (): ShownName => names.shownName(props.name);
  const [isLinked] = createResource([...sentCodes], revokeCodes);
  sentCodes.clear();
  setLastSignIn(undefined);
  return (
    <CardScreen title={isLinked() ? texts.linkedTitle : texts.title} footer={<UnsavedText />}>
      <p role="status">{isLinked() ? texts.linked(name()) : texts.explanation(name())}</p>
      <Show when={props.unsent}>
        {(reason) => (
          <p class="notice" role="alert">
            {texts.unsent[reason()]}
          </p>
        )}
      </Show>
      <Show when={props.isSyncOff}>
        <p class="notice">{texts.syncOff}</p>
      </Show>
      <button
        type="button"
        classList={{ primary: !isLinked() }}
        disabled={feedback.busy()}
        onClick={() => void feedback.request("useHere", [])}
      >
        {texts.useHere}
      </button>
      <Feedback feedback={feedback} />
      <Fold title={signOut.title}>
        <SignOut />
      </Fold>
    </CardScreen>
  );
};

/**
 * Shown when the user has deleted the nara on another device, or has restored a backup of a deleted
 * nara.
 */
const Erased = (props: { readonly name: string }) => {
  const page = usePage();
  const { erased: texts, signIn } = useViewTexts("devices");
  const feedback = createFeedback();
  const replaced = fetchReplacedNaras(page.client);
  return (
    <CardScreen title={texts.title(page.names.shownName(props.name))} footer={<UnsavedText />}>
      <p role="status">{texts.explanation}</p>
      <p>{texts.stillHere}</p>
      <button type="button" class="primary" onClick={() => void saveBackup(page, feedback)}>
        {texts.save}
      </button>
      <button
        type="button"
        class="danger"
        disabled={feedback.busy()}
        onClick={() => void feedback.request("signOut", [])}
      >
        {texts.remove}
      </button>
      <Feedback feedback={feedback} />
      <ReplacedNaras list={replaced} />
      <Fold title={signIn.title} startsOpen={hasSecretInAddress()}>
        <SignInToHome />
      </Fold>
    </CardScreen>
  );
};

/** Shown while another tab or worker in this browser runs the nara. */
const Elsewhere = (props: { readonly name: string }) => {
  const { shownName } = usePage().names;
  const texts = useViewTexts("devices");
  return (
    <main class="splash">
      <h1>{texts.otherTab.title(shownName(props.name))}</h1>
      <p>{texts.otherTab.explanation}</p>
    </main>
  );
};

/**
 * Shown when the stored soul cannot be parsed. The stored value is not overwritten until the user
 * imports or creates a nara.
 */
const SoulUnreadable = (
  props: Omit<Extract<HostState, { status: "soul-unreadable" }>, "status">,
) => {
  const errors = useTexts("errors");
  const texts = useTexts("unreadable");
  return (
    <CardScreen title={texts.title}>
      <p>
        {errorText(errors, props.error)} {texts.nothingChanges}
      </p>
      <Show when={props.stored !== ""}>
        <label for="stored-soul">{texts.stored}</label>
        <textarea translate="no" id="stored-soul" readonly rows="3" value={props.stored} />
      </Show>
      <h2>{useTexts("titles").views.signIn()}</h2>
      <SignInToHome />
      <Fold title={texts.createTitle}>
        <p>{texts.warning}</p>
        <NewNara class="danger">{texts.confirm}</NewNara>
      </Fold>
    </CardScreen>
  );
};

/** Shown when a newer release has stored the nara. It offers nothing that would change the data. */
const NewerData = () => (
  <CardScreen title={useTexts("unreadable").title}>
    <p>{useTexts("errors")["storage-newer"]}</p>
    <div class="buttons">
      <button type="button" onClick={() => location.reload()}>
        {useTexts("broken").reload}
      </button>
    </div>
  </CardScreen>
);

/** A button that creates a new nara, for a user who has none on this device. */
const NewNara = (props: ParentProps<{ readonly class?: string }>) => {
  const { flags } = usePage();
  const feedback = createFeedback();
  const startAnew = async (): Promise<void> => {
    // Make the home page play the birth animation for the new nara.
    flags.set("birth-shown", false);
    await feedback.request("startAnew", []);
  };
  return (
    <div class="buttons">
      <button type="button" class={props.class} disabled={feedback.busy()} onClick={startAnew}>
        {props.children}
      </button>
      <Feedback feedback={feedback} />
    </div>
  );
};
