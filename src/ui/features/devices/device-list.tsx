/** The dialog that lists the nara's devices and the other ways back to it, and can end each of them. */

import { createSignal, For, Show } from "solid-js";
import type { DeviceView } from "../../../app/services/user-data/device-list.ts";
import { saveBackup } from "../../components/backups.ts";
import { Confirmation } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { hiddenWords } from "../../components/nara-name.tsx";
import { canSync } from "../../connection/nara-client.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { LinkButton } from "../../navigation/navigation.tsx";
import { RecoveryOptions } from "./recovery-options.tsx";

export const DevicesSheet = () => {
  const page = usePage();
  const { list: texts } = useViewTexts("devices");
  const offer = useTexts("recoveryOffer");
  const backup = createFeedback();
  return (
    <Dialog id="devices" title={useTexts("titles").views.devices()}>
      <Show when={canSync(page.client)} fallback={<p>{texts.needsSync}</p>}>
        <DeviceList />
        <section class="stack">
          <h3>{texts.otherWays}</h3>
          <RecoveryOptions />
          <p class="help">
            {texts.backup}{" "}
            <LinkButton onClick={() => saveBackup(page, backup)}>{offer.saveBackup}</LinkButton>
          </p>
          <Feedback feedback={backup} />
        </section>
      </Show>
    </Dialog>
  );
};

const DeviceList = () => {
  const { client, now } = usePage();
  const { list: texts, signOut } = useViewTexts("devices");
  const { timeAgo } = useTexts("common");
  const feedback = createFeedback();
  const [chosenId, setChosenId] = createSignal<string>();
  const kindOf = ({ browser, system }: DeviceView): string => texts.kind(browser, system);
  const useOf = ({ isThis, lastUsedAtMs }: DeviceView): string =>
    isThis ? texts.thisDevice : texts.lastUsed(timeAgo(now(), Math.min(now(), lastUsedAtMs)));
  let list!: HTMLElement;
  const close = (): void => {
    setChosenId(undefined);
    list.focus();
  };
  const confirm = async (id: string): Promise<void> => {
    close();
    if ((await feedback.request("signOutDevice", [id], texts.working)).ok)
      feedback.show(texts.done);
  };
  return (
    <div class="stack">
      <ul
        class="group ways-back"
        tabindex="-1"
        ref={(element) => {
          list = element;
        }}
      >
        <For each={client.view.devices}>
          {(device) => (
            <li>
              <div class="setting">
                <span>
                  {kindOf(device)} <small>{device.isLeaving ? texts.notYet : useOf(device)}</small>
                </span>
                <Show when={!device.isThis}>
                  <button
                    type="button"
                    disabled={feedback.busy()}
                    onClick={() => setChosenId(device.id)}
                  >
                    {signOut.title}
                    {hiddenWords(` ${kindOf(device)}, ${useOf(device)}`)}
                  </button>
                </Show>
              </div>
              <Show when={chosenId() === device.id}>
                <Confirmation
                  warning={texts.warning}
                  action={texts.confirm}
                  block="nearest"
                  onConfirm={() => confirm(device.id)}
                  onCancel={close}
                />
              </Show>
            </li>
          )}
        </For>
      </ul>
      <Feedback feedback={feedback} />
      <p class="help">{texts.limits}</p>
    </div>
  );
};
