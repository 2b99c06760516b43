/** What a village's link opens, and what an outsider sees of a private server. */

import { useLocation } from "@solidjs/router";
import { createSignal, Match, Show, Switch } from "solid-js";
import { findVillageCode } from "../../../shared/secret-reader.ts";
import { maxMessageLength } from "../../../shared/secret-search.ts";
import { Fold, TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog, Page } from "../../components/layout.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";

export const Join = () => {
  const texts = useViewTexts("closedVillage");
  const location = useLocation();
  const [pasted, setPasted] = createSignal("");
  const code = () => findVillageCode(pasted() || location.hash);
  return (
    <Dialog id="join" class="invitation" title={useTexts("titles").views.join()}>
      <Show when={findVillageCode(location.hash) === undefined}>
        <TextField
          label={texts.link}
          hint={texts.paste}
          maxLength={maxMessageLength}
          value={pasted()}
          onInput={setPasted}
        />
      </Show>
      <Show when={code()} keyed>
        {(code) => <Inspected code={code} />}
      </Show>
    </Dialog>
  );
};

const Inspected = (props: { readonly code: string }) => {
  const { view } = usePage().client;
  const texts = useViewTexts("closedVillage");
  const { replace } = useViews();
  const feedback = createFeedback();
  const { value, error, errorCode } = createQuery("inspectVillage", (): [string] => [props.code], {
    refetchOn: () => [view.plaza.state === "open", view.closedVillage.current?.number],
  });
  const isConnecting = (): boolean =>
    errorCode() === "village-unavailable" && view.plaza.state !== "open";
  return (
    <Switch fallback={<p role="status">{texts.opening}</p>}>
      <Match when={!isConnecting() && error()}>
        <p class="notice" role="alert">
          {error()}
        </p>
      </Match>
      <Match when={value()}>
        {(village) => (
          <>
            <div class="inviter">
              <Creature appearance={view.me} mood="happy" />
              <h3 translate="no" dir="auto">
                {village().name || location.host}
              </h3>
            </div>
            <Show
              when={!village().isHome}
              fallback={
                <>
                  <p>
                    {texts.welcome} {view.closedVillage.current?.code && texts.youAreKeeper}
                  </p>
                  {/* Replacing the history entry also removes the secret from the URL. */}
                  <button type="button" class="primary" onClick={() => replace("home")}>
                    {texts.enter}
                  </button>
                </>
              }
            >
              <p>{texts.invited(village().memberCount)}</p>
              <button
                type="button"
                class="primary"
                aria-disabled={feedback.busy()}
                onClick={() => feedback.request("joinVillage", [props.code], texts.moving)}
              >
                {texts.move}
              </button>
              <WhatMoves />
              <Feedback feedback={feedback} />
            </Show>
          </>
        )}
      </Match>
    </Switch>
  );
};

/** Says what a move keeps, and what it ends. */
export const WhatMoves = () => {
  const { view } = usePage().client;
  const texts = useViewTexts("closedVillage");
  return (
    <p class="help">
      <Show when={view.closedVillage.current}>
        {(home) =>
          `${texts.leaves(home().name)} ${home().memberCount === 1 ? texts.closesIt : ""} `
        }
      </Show>
      {texts.whatMoves}
    </p>
  );
};

export const AskForInvitation = () => {
  const texts = useViewTexts("closedVillage");
  return (
    <Page class="ask-invitation">
      <h1 id="page-title">{texts.askTitle}</h1>
      <p>{texts.ask}</p>
      <p class="buttons">
        <Link view="join" class="button primary">
          {texts.haveLink}
        </Link>
        <Link view="signIn" class="button">
          {useTexts("hasNara")}
        </Link>
      </p>
    </Page>
  );
};

/** Offers to move to the open village of a friend. */
export const MoveToFriend = (props: { readonly name: string }) => {
  const texts = useViewTexts("closedVillage");
  const feedback = createFeedback();
  return (
    <div class="group">
      <Fold title={texts.moveToFriend}>
        <WhatMoves />
        <p class="buttons">
          <button
            type="button"
            disabled={feedback.busy()}
            onClick={() => feedback.request("moveToOpenVillage", [props.name], texts.moving)}
          >
            {texts.move}
          </button>
        </p>
        <Feedback feedback={feedback} />
      </Fold>
    </div>
  );
};
