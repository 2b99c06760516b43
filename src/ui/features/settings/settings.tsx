/** The Settings dialog. Rarely used actions and technical settings are in collapsed sections. */

import { useSearchParams } from "@solidjs/router";
import { createMemo, createResource, createSignal, For, Show } from "solid-js";
import { languages } from "../../../locales/catalogue.ts";
import type { Language } from "../../../locales/languages.ts";
import { addressOf } from "../../../shared/addresses.ts";
import { saveBackup } from "../../components/backups.ts";
import {
  Confirmation,
  createSettingChanges,
  Fold,
  Select,
  TextField,
  Toggle,
} from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { type CommandFeedback, createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { hiddenWords } from "../../components/nara-name.tsx";
import { useNicknameError } from "../../components/nickname.ts";
import { canSync, syncStateOf } from "../../connection/nara-client.ts";
import { fetchOperatorInfo, findMainOrigin } from "../../connection/operator-info.ts";
import { blockedName } from "../../contacts/friend-names.ts";
import { useNotifications } from "../../contacts/notifications.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { fetchReplacedNaras } from "../../naras/replaced-nara-list.ts";
import { useViews } from "../../navigation/navigation.tsx";
import { AddDevice, RecoveryOptions } from "../devices/recovery-options.tsx";
import { AbuseReportProfileLink } from "../moderation/report-links.tsx";
import { NetworkSettings } from "./network-settings.tsx";
import { ReplacedNaras } from "./replaced-naras.tsx";
import { formatMinute, parseMinute } from "./settings-input.ts";
import { SignIn } from "./sign-in.tsx";
import { DeleteNara, SignOut } from "./sign-out.tsx";
import { StartOver } from "./start-over.tsx";
import { StorageNotice, UnreadableRecordsNotice } from "./storage-notice.tsx";
import "../moderation/moderation.css";
import { storeLanguage } from "../../browser/page-language.ts";

/**
 * Renders the dialog. If the URL has the query parameter `backup`, the backup button gets the
 * focus. With `network`, the technical section is open.
 */
export const Settings = () => {
  const page = usePage();
  const texts = useViewTexts("settings");
  const devices = useViewTexts("devices");
  const { open } = useViews();
  const [search] = useSearchParams();
  const replaced = fetchReplacedNaras(page.client);
  const backup = createFeedback();
  const [mainOrigin] = createResource(() => fetchOperatorInfo().then(findMainOrigin));
  return (
    <Dialog id="settings" class="settings" title={texts.title}>
      <StorageNotice />
      <UnreadableRecordsNotice />
      <ReplacedNaras list={replaced} onRestored={() => open("home")} />
      <Show when={mainOrigin()}>{(origin) => <MainDomain origin={origin()} />}</Show>
      <Nickname />
      <Preferences />
      <BlockedNaras />
      <ThisDevice />
      <SyncSettings />
      <section class="group">
        <h3>{texts.backupAndDevices}</h3>
        <div class="stack">
          <p class="help">{texts.backupWarning}</p>
          <div class="buttons">
            <button
              type="button"
              class="primary"
              autofocus={search.backup !== undefined}
              onClick={() => void saveBackup(page, backup)}
            >
              {texts.saveBackup}
            </button>
            <Feedback feedback={backup} />
          </div>
        </div>
        <Show when={syncStateOf(page.client) !== "unsupported"}>
          <Fold title={useTexts("titles").views.recovery()}>
            <RecoveryOptions />
          </Fold>
        </Show>
        <Show when={!page.client.lacks("linking") && !(mainOrigin() && canSync(page.client))}>
          <Fold title={devices.add.title}>
            <AddDevice />
          </Fold>
        </Show>
        <Fold title={devices.signIn.title}>
          <SignIn onDone={() => open("home")} />
        </Fold>
        <Fold title={texts.startOver}>
          <StartOver />
        </Fold>
        <Fold title={devices.signOut.title}>
          <SignOut />
        </Fold>
        <Fold title={devices.erase.title}>
          <DeleteNara />
        </Fold>
      </section>
      <NetworkSettings isRequested={search.network !== undefined} />
    </Dialog>
  );
};

/** On a secondary domain, names the main domain and offers a way to take the nara there. */
const MainDomain = (props: { readonly origin: string }) => {
  const page = usePage();
  const { mainDomain: texts, add } = useViewTexts("devices");
  const offer = useTexts("recoveryOffer");
  const feedback = createFeedback();
  // The main domain's home page would create a new nara.
  const signInLink = (
    <a href={props.origin + addressOf("signIn")} target="_blank" rel="noopener" translate="no">
      {props.origin}
    </a>
  );
  return (
    <section class="group" aria-label={texts.title}>
      <h3>{texts.title}</h3>
      <div class="stack">
        <p>
          {texts.address(signInLink)} {canSync(page.client) ? texts.withSync : texts.withoutSync}
        </p>
        <Show when={!canSync(page.client)}>
          <div class="buttons">
            <button type="button" onClick={() => void saveBackup(page, feedback)}>
              {offer.saveBackup}
            </button>
            <Feedback feedback={feedback} />
          </div>
        </Show>
      </div>
      <Show when={canSync(page.client)}>
        <Fold title={add.title}>
          <AddDevice />
        </Fold>
      </Show>
    </section>
  );
};

const Nickname = () => {
  const { client, drafts } = usePage();
  const texts = useViewTexts("settings");
  const { feedback, setPreferences } = createSettingChanges();
  const { notSaved } = useViewTexts("notebook");
  const saved = createMemo(() => client.view.preferences.nickname);
  // A draft belongs to the nickname that it edits, so it never hides a newer one.
  const draft = createMemo(() =>
    drafts.open({ kind: "nickname", subject: encodeURIComponent(saved()) }),
  );
  const typed = (): string => draft().text() ?? saved();
  const error = useNicknameError(typed);
  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    feedback.show("");
    const [nickname, submitted] = [typed(), draft()];
    if (error() || !(await setPreferences({ nickname }))) return;
    submitted.settle(nickname);
    feedback.show(client.storage() === "working" ? texts.saved : texts.notSaved);
  };
  return (
    <form onSubmit={submit}>
      <TextField
        label={texts.nickname}
        value={typed()}
        onInput={(text) => {
          draft().set(text === saved() ? undefined : text);
          feedback.show("");
        }}
        hint={typed() === saved() ? texts.nicknameHint : notSaved}
        error={error()}
      >
        <button type="submit">{useTexts("common").save}</button>
      </TextField>
      <Feedback feedback={feedback} />
    </form>
  );
};

/** The default for quiet hours, in minutes since midnight. */
const night = { fromMinute: 22 * 60, toMinute: 7 * 60 };

const Preferences = () => {
  const { client } = usePage();
  const texts = useViewTexts("settings");
  const { feedback, setPreferences } = createSettingChanges();
  const preferences = () => client.view.preferences;
  // The entered hours take precedence until they are saved, so that neither an invalid entry nor
  // the latest one is overwritten when an earlier save completes.
  const [draft, setDraft] = createSignal<typeof night>();
  const hours = () => draft() ?? preferences().quietHours ?? night;
  const hasSameTimes = () => hours().fromMinute === hours().toMinute;
  const changeTime = async (end: keyof typeof night, typed: string): Promise<void> => {
    const quietHours = setDraft({ ...hours(), [end]: parseMinute(typed) ?? hours()[end] });
    if (hasSameTimes()) return;
    await setPreferences({ quietHours });
    if (draft() === quietHours) setDraft(undefined);
  };
  const toggleQuietHours = (isOn: boolean) => {
    setDraft(undefined);
    return setPreferences({ quietHours: isOn ? night : null });
  };
  return (
    <section class="group">
      <h3>{texts.preferences}</h3>
      <For each={["teasesOthers", "followsTrends"] as const}>
        {(preference) => (
          <Toggle
            {...texts[preference]}
            isOn={preferences()[preference]}
            onChange={(isOn) => setPreferences({ [preference]: isOn })}
          />
        )}
      </For>
      <Toggle
        label={texts.quietHours.label}
        meaning={
          client.lacks("push") ? texts.quietHours.meaningWithoutPush : texts.quietHours.meaning
        }
        isOn={preferences().quietHours !== null}
        onChange={toggleQuietHours}
      />
      <Show when={preferences().quietHours !== null}>
        <For each={["fromMinute", "toMinute"] as const}>
          {(end) => (
            <label class="setting">
              <span>{texts[end]}</span>
              <input
                type="time"
                value={formatMinute(hours()[end])}
                onChange={({ currentTarget }) => void changeTime(end, currentTarget.value)}
              />
            </label>
          )}
        </For>
        <p class="feedback" role="status">
          {hasSameTimes() && texts.sameTimes}
        </p>
      </Show>
      <Feedback feedback={feedback} />
    </section>
  );
};

/** The settings that are stored only in this browser, and are not synced. */
const ThisDevice = () => {
  const { flags, catalogue, pageStorage } = usePage();
  const texts = useViewTexts("settings");
  const feedback = createFeedback();
  const offered = (["without-eyes", "sound", "vibration"] as const).filter(
    (flag) => flag !== "vibration" || "vibrate" in navigator,
  );
  /** Stores the language and reloads, because the language is fixed for the lifetime of a page. */
  const chooseLanguage = (chosen: Language): void => {
    if (storeLanguage(pageStorage, chosen)) location.reload();
    else feedback.show(texts.languageNotStored);
  };
  return (
    <section class="group">
      <h3>{texts.thisDevice}</h3>
      <Select
        label={texts.language}
        values={Object.keys(languages) as Language[]}
        labelOf={(language) => languages[language].name}
        chosen={catalogue.language}
        onChoose={chooseLanguage}
      />
      <NotificationSwitch feedback={feedback} />
      <For each={offered}>
        {(flag) => (
          <Toggle
            {...texts[flag]}
            isOn={flags.has(flag)}
            onChange={(on) => feedback.show(flags.set(flag, on) ? "" : texts.notSaved)}
          />
        )}
      </For>
      <Feedback feedback={feedback} />
    </section>
  );
};

/** The toggle for push notifications, or the reason why they are unavailable. */
const NotificationSwitch = (props: { readonly feedback: CommandFeedback }) => {
  const texts = useTexts("notifications");
  const { isOn, meaning, obstacle, turnOn, turnOff } = useNotifications();
  return (
    <Show
      when={!isOn() && obstacle()}
      fallback={
        <Toggle
          label={texts.label}
          meaning={meaning()}
          isOn={isOn()}
          onChange={(on) => props.feedback.waitFor(on ? turnOn() : turnOff())}
        />
      }
    >
      {(found) => (
        <p class="setting">
          <span>
            {texts.label} <small>{texts.obstacles[found()]}</small>
          </span>
        </p>
      )}
    </Show>
  );
};

/**
 * Shows the status of sync, which stores an encrypted copy of the user data on the server. The
 * toggle turns sync on or off for all of the user's devices.
 */
const SyncSettings = () => {
  const { client, now } = usePage();
  const texts = useTexts("sync");
  const { timeAgo } = useTexts("common");
  const feedback = createFeedback();
  const [isConfirming, setConfirming] = createSignal(false);
  let section!: HTMLElement;

  const status = (): string => {
    const state = syncStateOf(client);
    const { isEnabled, syncedAtMs = now() } = client.view.sync;
    if (state === "unsupported") return texts.states.unsupported;
    // `state` lags behind `isEnabled` until the server has responded.
    if (!isEnabled) return state === "off" ? texts.states.off : texts.deleting;
    if (state === "synced") return texts.synced(timeAgo(now(), Math.min(now(), syncedAtMs)));
    return texts.states[state === "off" ? "syncing" : state];
  };
  const setEnabled = (isEnabled: boolean) => feedback.request("setSyncEnabled", [isEnabled]);
  const stopConfirming = (): void => {
    setConfirming(false);
    section.querySelector("input")?.focus();
  };

  return (
    <section class="group" aria-label={texts.title} ref={section}>
      <h3>{texts.title}</h3>
      <Show when={syncStateOf(client) !== "unsupported"}>
        <Toggle
          {...texts.toggle}
          isOn={client.view.sync.isEnabled}
          onChange={(isOn) => (isOn ? setEnabled(true) : setConfirming(true))}
        />
      </Show>
      <div class="stack">
        <p
          class="help"
          classList={{ error: ["quota", "incomplete"].includes(syncStateOf(client)) }}
        >
          {status()}
        </p>
        <Show when={isConfirming()}>
          <Confirmation
            warning={texts.turnOffWarning}
            action={texts.turnOff}
            block="nearest"
            onConfirm={() => setEnabled(false).then(stopConfirming)}
            onCancel={stopConfirming}
          />
        </Show>
      </div>
      <Feedback feedback={feedback} />
    </section>
  );
};

/** Lists all blocked naras, including those that are no longer neighbours. */
const BlockedNaras = () => {
  const { client, names } = usePage();
  const texts = useTexts("friendship");
  const feedback = createFeedback();
  return (
    <Show when={client.view.friends.blocked.length > 0}>
      <section class="group" aria-label={texts.blocked}>
        <h3>{texts.blocked}</h3>
        <For each={client.view.friends.blocked}>
          {(nara) => (
            <div class="setting blocked-nara">
              <Face name={nara.name} appearance={nara.card} size={36} />
              <span translate="no">{blockedName(names, nara)}</span>
              <Show
                when={!nara.isByOperator}
                fallback={<small class="soft">{texts.byOperator}</small>}
              >
                <div class="buttons">
                  <AbuseReportProfileLink nara={nara} />
                  <button
                    type="button"
                    onClick={() => void feedback.request("block", [nara.key, nara.name, false])}
                  >
                    {texts.unblock}
                    {hiddenWords(` ${blockedName(names, nara)}`)}
                  </button>
                </div>
              </Show>
            </div>
          )}
        </For>
        <Feedback feedback={feedback} />
      </section>
    </Show>
  );
};
