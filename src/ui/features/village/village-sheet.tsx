/** The sheet about the user's village: founding one, or its members and what a keeper can do. */

import { createSignal, Show } from "solid-js";
import type { ClosedVillage } from "../../../app/base/village-api.ts";
import { isBlank } from "../../../nara/codec/written-text.ts";
import { addressOf } from "../../../shared/addresses.ts";
import { Fold, TextField, Toggle } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { useNicknameError } from "../../components/nickname.ts";
import { CopyButton, ShareLink } from "../../components/share.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, LinkButton } from "../../navigation/navigation.tsx";
import { linkTo } from "../../navigation/page-address.ts";
import { isOnLoopback, LoopbackNotice, QrCode } from "../devices/codes.tsx";
import { WhatMoves } from "./join.tsx";
import { Members, Reports } from "./members.tsx";
import "./village.css";

export const VillageSheet = () => {
  const { view } = usePage().client;
  const titles = useTexts("titles");
  const village = () => view.closedVillage.current;
  return (
    <Dialog
      id="village"
      class="invitation own-village"
      title={<bdi translate="no">{village()?.name || titles.views.village()}</bdi>}
    >
      <Show when={village()} fallback={<OpenVillage />}>
        {(closed) => <OwnVillage village={closed()} />}
      </Show>
    </Dialog>
  );
};

const OpenVillage = () => {
  const { client } = usePage();
  const texts = useViewTexts("closedVillage");
  return (
    <Show
      when={client.view.closedVillage.isInOpenVillage}
      fallback={<p role="status">{useTexts("inviting").connecting}</p>}
    >
      <p class="story-line">{texts.open}</p>
      <Show when={client.offers("founding")}>
        <h3>{texts.foundTitle}</h3>
        <p>{texts.foundReason}</p>
        <NameForm action={texts.found} />
        <p class="help">{texts.whatMoves}</p>
      </Show>
      <Link view="join" class="aside-link">
        {texts.haveLink}
      </Link>
    </Show>
  );
};

/** Founds a village, or renames the one that has `current` as its name. */
const NameForm = (props: { readonly action: string; readonly current?: string }) => {
  const { drafts } = usePage();
  const texts = useViewTexts("closedVillage");
  const feedback = createFeedback();
  const draft = drafts.open({ kind: "village" });
  const name = (): string => draft.text() ?? props.current ?? "";
  const error = useNicknameError(name);
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const typed = name();
    if (error() || isBlank(typed) || feedback.busy()) return;
    const result = await (props.current === undefined
      ? feedback.request("foundVillage", [typed], texts.moving)
      : feedback.request("manageVillage", [{ type: "rename", name: typed }]));
    if (result.ok) draft.settle(typed);
  };
  return (
    <form onSubmit={submit}>
      <TextField label={texts.name} value={name()} onInput={draft.set} error={error()} />
      <button type="submit" class="primary" aria-disabled={feedback.busy() || isBlank(name())}>
        {props.action}
      </button>
      <Feedback feedback={feedback} />
    </form>
  );
};

const OwnVillage = (props: { readonly village: ClosedVillage }) => {
  const texts = useViewTexts("closedVillage");
  const isKeeper = (): boolean => props.village.code !== null;
  return (
    <>
      <Show when={isKeeper() && props.village.name === ""}>
        <NameForm action={texts.rename} current="" />
      </Show>
      <Show when={props.village.code}>
        {(code) => <VillageLink code={code()} name={props.village.name} />}
      </Show>
      <Reports reports={props.village.reports} />
      <Members village={props.village} />
      <div class="group">
        <Show when={isKeeper() && props.village.name !== ""}>
          <Fold title={texts.rename}>
            <NameForm action={texts.rename} current={props.village.name} />
          </Fold>
        </Show>
        <Show when={!props.village.isPrivate}>
          <Fold title={texts.leave}>
            <Leave />
          </Fold>
          <Show when={isKeeper()}>
            <Fold title={texts.close}>
              <Close />
            </Fold>
          </Show>
        </Show>
      </div>
    </>
  );
};

const VillageLink = (props: { readonly code: string; readonly name: string }) => {
  const texts = useViewTexts("closedVillage");
  const feedback = createFeedback();
  const link = (): string => linkTo(`${addressOf("join")}#${props.code}`);
  const replace = () =>
    feedback.sendCommand("manageVillage", [{ type: "replace-link" }], () => texts.replaced);
  return (
    <>
      <ShareLink class="primary" url={link()} text={texts.message(props.name || location.host)}>
        {texts.share}
      </ShareLink>
      <Show when={!isOnLoopback()} fallback={<LoopbackNotice />}>
        <QrCode text={link()} label={texts.qrCode} />
      </Show>
      <div class="field-row">
        <input
          readonly
          dir="ltr"
          aria-label={texts.link}
          value={link()}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        <CopyButton text={link()} />
      </div>
      <p class="help">
        {texts.linkLetsIn} <LinkButton onClick={replace}>{texts.replace}</LinkButton>
      </p>
      <Feedback feedback={feedback} />
    </>
  );
};

const Leave = () => {
  const texts = useViewTexts("closedVillage");
  const feedback = createFeedback();
  return (
    <>
      <p>{texts.aboutLeaving}</p>
      <WhatMoves />
      <p class="buttons">
        <button
          type="button"
          class="danger"
          disabled={feedback.busy()}
          onClick={() => feedback.request("moveToOpenVillage", [undefined], texts.moving)}
        >
          {texts.leave}
        </button>
      </p>
      <Feedback feedback={feedback} />
    </>
  );
};

const Close = () => {
  const texts = useViewTexts("closedVillage");
  const feedback = createFeedback();
  const [isConfirmed, setConfirmed] = createSignal(false);
  return (
    <>
      <p>{texts.aboutClosing}</p>
      <Toggle label={texts.confirmClosing} isOn={isConfirmed()} onChange={setConfirmed} />
      <p class="buttons">
        <button
          type="button"
          class="danger"
          disabled={!isConfirmed() || feedback.busy()}
          onClick={() => feedback.request("manageVillage", [{ type: "close" }], texts.moving)}
        >
          {texts.close}
        </button>
      </p>
      <Feedback feedback={feedback} />
    </>
  );
};
