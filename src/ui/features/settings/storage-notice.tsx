/**
 * A notice that explains why the browser cannot store the nara, and offers to save a backup or to
 * store the nara again. The storage states are defined in src/worker/storage/storage.ts.
 */

import { createSignal, Show } from "solid-js";
import { saveBackup } from "../../components/backups.ts";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { LinkButton } from "../../navigation/navigation.tsx";

export const StorageNotice = () => {
  const page = usePage();
  const { client } = page;
  const texts = useTexts("storage");
  const feedback = createFeedback();
  const [dismissed, setDismissed] = createSignal<string>();
  const errorState = () => {
    const state = client.storage();
    return state === "working" || state === dismissed() ? undefined : state;
  };
  const storeAgain = async (): Promise<void> => {
    page.pageStorage.storeAgain();
    await feedback.request("storeAgain", []);
  };
  return (
    <Show when={errorState()}>
      {(state) => (
        <div class="notice" role="alert">
          <span>{texts[state()]}</span>{" "}
          <Show when={state() === "cleared"}>
            <LinkButton onClick={storeAgain}>{texts.storeAgain}</LinkButton>{" "}
          </Show>
          <LinkButton onClick={() => saveBackup(page, feedback)}>{texts.save}</LinkButton>{" "}
          <Show when={state() !== "cleared"}>
            <LinkButton onClick={() => setDismissed(state())}>{texts.notNow}</LinkButton>
          </Show>
          <Show when={feedback.text()}>
            <Feedback feedback={feedback} />
          </Show>
        </div>
      )}
    </Show>
  );
};

const acknowledgedKey = "unreadable-records-seen";

/** Says how many stored records cannot be read. Once closed, it returns only for further records. */
export const UnreadableRecordsNotice = () => {
  const { client, pageStorage } = usePage();
  const texts = useTexts("storage");
  const { close } = useTexts("common");
  const [acknowledged, setAcknowledged] = createSignal(pageStorage.read(acknowledgedKey) ?? "");
  /** A line for each record. Two records can have the same name, so each is numbered. */
  const findings = (): string[] =>
    client.view.unreadableRecords.map((name, index, names) =>
      JSON.stringify([client.view.me.id, name, index - names.indexOf(name)]),
    );
  const unseen = (): string[] => findings().filter((line) => !acknowledged().includes(line));
  const dismiss = (): void =>
    void pageStorage.write(
      acknowledgedKey,
      setAcknowledged([acknowledged(), ...unseen()].join("\n")),
    );
  return (
    <Show when={unseen().length > 0}>
      <div class="notice" role="alert">
        <span>{texts.unreadableRecords(client.view.unreadableRecords.length)}</span>{" "}
        <LinkButton onClick={dismiss}>{close}</LinkButton>
      </div>
    </Show>
  );
};
