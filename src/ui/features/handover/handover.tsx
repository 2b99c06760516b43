/**
 * The user interface of a handover, which moves the user's nara from a retired origin to the
 * current one after the server's domain has changed. It consists of the page that runs each step of
 * the protocol (src/worker/handover/handover.ts), and the prompts that follow at the current
 * origin. This module and its texts are loaded on demand.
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
import {
  createPageStorage,
  createSessionStorage,
  type PageStorage,
} from "../../base/page-storage.ts";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { CardScreen } from "../../components/layout.tsx";
import { fetchReplacedNaras } from "../settings/backups.ts";
import {
  handoverConflictKey,
  handoverNoticeKey,
  handoverPostponedKey,
  readDomainChange,
} from "./handover-state.ts";

const textsIn = { en, es } satisfies Record<Language, typeof en>;
const handoverSecretKey = "handover-secret";
/**
 * Local storage flags that are not transferred, because they apply only to the origin that set
 * them. As a result, the home page offers notifications and installation again after a handover.
 */
const originFlags: readonly string[] = [
  "notifications-offered",
  "install-offer-closed",
  "guest-kept",
] satisfies PageFlag[];

/** Runs the handover step that the URL fragment specifies, and navigates to the next step. */
export async function runHandoverPage(root: HTMLElement, language: Language): Promise<void> {
  const texts = textsIn[language];
  const change = readDomainChange();
  const { path, from, failed } = parseHandoverFragment(location.hash);
  if (change === undefined) return location.replace(location.origin + path);
  const [pageStorage, session] = [createPageStorage(window), createSessionStorage()];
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
    session.write(handoverPostponedKey, "yes");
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

  // An installed app on iOS has separate storage, which neither Safari nor an app of the new domain
  // can read, so show manual instructions.
  if (isRetired && isIosApp(window)) return show(IosInstructions);
  if (isRetired && failed !== undefined) return show(Failure);
  show(() => <p role="status">{texts.moving(host)}</p>);
  const step = await runHandoverStep({
    change,
    origin: location.origin,
    fragment: location.hash,
    secret: session.read(handoverSecretKey),
    pageValues: pageStorage.readAll(),
  });
  if (step.ok) {
    await applyEffect(step.value, pageStorage, session);
    return location.replace(step.value.url);
  }
  console.error(`handover: ${step.error}`);
  session.write(handoverSecretKey, undefined);
  if (isRetired) return show(Failure);
  // The nara is still at the retired origin, so return there and let the user decide how to
  // continue.
  const sender = change.retired.find((origin) => origin === from);
  if (sender === undefined) startAgain();
  else location.replace(handoverUrl(sender, { path, failed: "yes" }));
}

async function applyEffect(
  step: HandoverStep,
  pageStorage: PageStorage,
  session: PageStorage,
): Promise<void> {
  if (step.effect === "store-secret") session.write(handoverSecretKey, step.secret);
  if (step.effect === "received") {
    session.write(handoverSecretKey, undefined);
    const skipsBirth = { "birth-shown": "yes" } satisfies Partial<Record<PageFlag, string>>;
    for (const [name, text] of Object.entries({ ...step.pageValues, ...skipsBirth })) {
      if (!originFlags.includes(name)) pageStorage.write(name, pageStorage.read(name) ?? text);
    }
    pageStorage.write(handoverConflictKey, step.conflictId);
    pageStorage.write(handoverNoticeKey, "yes");
  }
  if (step.effect === "cleared") {
    pageStorage.clearExcept(["language", "guest-kept"]);
    await unsubscribeBrowser();
  }
}

/**
 * Asks which nara to use, if the user had a different nara at each origin. The nara that is not
 * chosen remains available in Settings.
 */
export const ChooseNara = (props: { readonly arrivedId: string; onDone(): void }) => {
  const { client, catalogue } = usePage();
  const texts = textsIn[catalogue.language];
  const replaced = fetchReplacedNaras(client);
  const feedback = createFeedback();
  const arrived = () => replaced()?.filter(({ id }) => id === props.arrivedId);
  const useArrived = async (): Promise<void> => {
    const result = await feedback.request("bringBackReplaced", [props.arrivedId]);
    if (result.ok) props.onDone();
  };
  return (
    <CardScreen title={texts.twoNaras}>
      <p>{texts.whichOne(location.host)}</p>
      <For each={arrived()}>
        {(nara) => (
          <div class="found">
            <Creature appearance={nara} />
            <p>
              {texts.arrived} · {texts.friends(nara.friendCount)}
            </p>
            <button type="button" class="primary" disabled={feedback.busy()} onClick={useArrived}>
              {texts.use(nara.nickname || shortName(nara.name))}
            </button>
          </div>
        )}
      </For>
      <div class="found">
        <Creature appearance={client.view.me} />
        <p>
          {texts.wasHere} · {texts.friends(client.view.friends.all.length)}
        </p>
        <button type="button" disabled={feedback.busy()} onClick={() => props.onDone()}>
          {texts.use(client.view.preferences.nickname || shortName(client.view.me.name))}
        </button>
      </div>
      <Feedback feedback={feedback} />
    </CardScreen>
  );
};

/** Tells the user that the nara has moved to this domain, and what was not transferred. */
export const MovedNotice = (props: { onDone(): void }) => {
  const { catalogue } = usePage();
  return (
    <p class="notice">
      {textsIn[catalogue.language].moved(location.host)}{" "}
      <LinkButton onClick={() => props.onDone()}>{catalogue.notices.dismiss}</LinkButton>
    </p>
  );
};
