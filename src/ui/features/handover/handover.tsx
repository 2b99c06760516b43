/**
 * What users see of a change of domain: the page that runs each step of the handover
 * (src/worker/handover/handover.ts), and what follows at the current origin. This file and its texts are
 * loaded on demand.
 */

import { For, type JSX } from "solid-js";
import { render } from "solid-js/web";
import { handover as en } from "../../../locales/en/handover.ts";
import { handover as es } from "../../../locales/es/handover.ts";
import type { Language } from "../../../locales/languages.ts";
import { handoverUrl, parseHandoverFragment } from "../../../shared/server-contract.ts";
import { shortName } from "../../../shared/short-name.ts";
import { type HandoverStep, runHandoverStep } from "../../../worker/handover/run-step.ts";
import { isIosApp } from "../../base/installer.ts";
import { LinkButton } from "../../base/navigation.tsx";
import { unsubscribeBrowser } from "../../base/notifications.ts";
import { type PageFlag, usePage } from "../../base/page-context.ts";
import { createPageValues, createSessionValues, type PageValues } from "../../base/page-values.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature } from "../../components/creature.tsx";
import { CardScreen } from "../../components/layout.tsx";
import { fetchReplacedNaras } from "../settings/backups.ts";
import { conflictValue, noticeValue, readDomainChange, stayValue } from "./handover-state.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;
const secretValue = "handover-secret";
/** These stay at their origin. So Home offers notifications and the installation again. */
const originFlags: readonly string[] = [
  "notifications-offered",
  "install-offer-closed",
  "guest-kept",
] satisfies PageFlag[];

/** Runs the step in the address, and navigates to the next one. */
export async function runHandoverPage(root: HTMLElement, language: Language): Promise<void> {
  const texts = textsIn[language];
  const change = readDomainChange();
  const { path, from, failed } = parseHandoverFragment(location.hash);
  if (change === undefined) return location.replace(location.origin + path);
  const [values, session] = [createPageValues(window), createSessionValues()];
  const { host } = new URL(change.current);
  const isRetired = change.retired.includes(location.origin);
  let dispose: (() => void) | undefined;
  const show = (content: () => JSX.Element): void => {
    dispose?.();
    root.replaceChildren();
    dispose = render(() => <CardScreen title={texts.title}>{content()}</CardScreen>, root);
  };
  const startAgain = (): void => location.replace(location.origin + path);
  const stay = (): void => {
    session.write(stayValue, "yes");
    startAgain();
  };
  const StayButton = () => (
    <button type="button" onClick={stay}>
      {texts.continueAt(location.host)}
    </button>
  );
  const Failure = () => (
    <>
      <p role="alert">{texts.failed(host)}</p>
      <p class="buttons">
        <button type="button" class="primary" onClick={startAgain}>
          {texts.tryAgain}
        </button>
        <StayButton />
      </p>
    </>
  );
  const IosInstructions = () => (
    <>
      <p>{texts.iosApp(host)}</p>
      <p>{texts.iosData}</p>
      <StayButton />
    </>
  );

  // An app on iOS has its own storage, which neither Safari nor an app of the new domain can read.
  if (isRetired && isIosApp(window)) return show(IosInstructions);
  if (isRetired && failed !== undefined) return show(Failure);
  show(() => <p role="status">{texts.moving(host)}</p>);
  const step = await runHandoverStep({
    change,
    origin: location.origin,
    fragment: location.hash,
    secret: session.read(secretValue),
    pageValues: values.readAll(),
  });
  if (step.ok) {
    await applyEffect(step.value, values, session);
    return location.replace(step.value.url);
  }
  console.error(`handover: ${step.refusal}`);
  session.write(secretValue, undefined);
  if (isRetired) return show(Failure);
  // The nara is still at the retired origin, so the user decides there how to continue.
  const sender = change.retired.find((origin) => origin === from);
  if (sender === undefined) startAgain();
  else location.replace(handoverUrl(sender, { path, failed: "yes" }));
}

async function applyEffect(
  step: HandoverStep,
  values: PageValues,
  session: PageValues,
): Promise<void> {
  if (step.effect === "store-secret") session.write(secretValue, step.secret);
  if (step.effect === "received") {
    session.write(secretValue, undefined);
    const skipsBirth = { "birth-shown": "yes" } satisfies Partial<Record<PageFlag, string>>;
    for (const [name, text] of Object.entries({ ...step.pageValues, ...skipsBirth })) {
      if (!originFlags.includes(name)) values.write(name, values.read(name) ?? text);
    }
    values.write(conflictValue, step.conflictId);
    values.write(noticeValue, "yes");
  }
  if (step.effect === "cleared") {
    values.clearExcept(["language", "guest-kept"]);
    await unsubscribeBrowser();
  }
}

/** Asks which nara to use, if the user had one at each origin. The other one stays in Settings. */
export const ChooseNara = (props: { readonly arrivedId: string; onDone(): void }) => {
  const { client, catalogue } = usePage();
  const texts = textsIn[catalogue.language];
  const replaced = fetchReplacedNaras(client);
  const answer = createAnswer();
  const arrived = () => replaced()?.filter(({ id }) => id === props.arrivedId);
  const useArrived = async (): Promise<void> => {
    const result = await answer.ask("bringBackReplaced", [props.arrivedId]);
    if (result.ok) props.onDone();
  };
  return (
    <CardScreen title={texts.twoNaras}>
      <p>{texts.whichOne(location.host)}</p>
      <For each={arrived()}>
        {(nara) => (
          <div class="found">
            <Creature looks={nara} />
            <p>
              {texts.arrived} · {texts.friends(nara.friendCount)}
            </p>
            <button type="button" class="primary" disabled={answer.busy()} onClick={useArrived}>
              {texts.use(nara.nickname || shortName(nara.name))}
            </button>
          </div>
        )}
      </For>
      <div class="found">
        <Creature looks={client.view.me} />
        <p>
          {texts.wasHere} · {texts.friends(client.view.friends.all.length)}
        </p>
        <button type="button" disabled={answer.busy()} onClick={() => props.onDone()}>
          {texts.use(client.view.preferences.nickname || shortName(client.view.me.name))}
        </button>
      </div>
      <Answer answer={answer} />
    </CardScreen>
  );
};

/** Says what did not move. */
export const MovedNotice = (props: { onDone(): void }) => {
  const { catalogue } = usePage();
  return (
    <p class="notice">
      {textsIn[catalogue.language].moved(location.host)}{" "}
      <LinkButton onClick={() => props.onDone()}>{catalogue.notices.dismiss}</LinkButton>
    </p>
  );
};
