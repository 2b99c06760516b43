/** The naras that the user has replaced on this device. Each stays until the user removes it. */

import { createSignal, For, Show } from "solid-js";
import { errorText } from "../../../nara/base/failure.ts";
import type { ReplacedNara } from "../../../worker/protocol.ts";
import { saveBackup } from "../../components/backups.ts";
import { Confirmation, Fold } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import {
  fetchReplacedNaras,
  type ReplacedNaraList,
  replacedName,
} from "../../naras/replaced-nara-list.ts";
import { NoteLossWarning } from "../notebook/data-loss-warnings.tsx";
import { erasureScope, useErasureText } from "./erasure-text.ts";

/** How long after a replacement the list starts expanded. */
const expandedForMs = 86_400_000;

interface ReplacedNarasProps {
  readonly list: ReplacedNaraList;
  readonly onRestored?: () => void;
}

/** Lets the user restore, save, remove or delete each replaced nara. Renders nothing if there are none. */
export const ReplacedNaras = (props: ReplacedNarasProps) => {
  const { client, now } = usePage();
  const texts = useTexts("name");
  const startsOpen = ({ replacedAtMs }: ReplacedNara): boolean =>
    client.host().status !== "running" || now() - replacedAtMs < expandedForMs;
  return (
    <>
      <Show when={props.list.error()}>
        {(error) => <p class="notice">{`${texts.replacedNaras}: ${error()}`}</p>}
      </Show>
      <Show when={props.list.naras()?.[0]}>
        {(newest) => (
          <Fold title={texts.replacedNaras} startsOpen={startsOpen(newest())}>
            <p class="help">{texts.aboutReplaced}</p>
            <NoteLossWarning />
            <For each={props.list.naras()}>{(nara) => <Entry {...props} nara={nara} />}</For>
          </Fold>
        )}
      </Show>
    </>
  );
};

const Entry = ({
  nara,
  list,
  onRestored,
}: ReplacedNarasProps & { readonly nara: ReplacedNara }) => {
  const page = usePage();
  const texts = useTexts("name");
  const { erase, erased } = useViewTexts("devices");
  const describeErasure = useErasureText();
  const { timeAgo } = useTexts("common");
  const feedback = createFeedback();
  const [action, setAction] = createSignal<"remove" | "erase">();
  const { id, summary } = nara;
  const name = replacedName(page.names, nara);
  const bringBack = async (): Promise<void> => {
    if ((await feedback.request("bringBackReplaced", [id])).ok) onRestored?.();
  };
  const remove = async (): Promise<void> => {
    if (feedback.busy()) return;
    const removed = await feedback.request(
      action() === "erase" ? "eraseReplaced" : "removeReplaced",
      [id],
    );
    if (!removed.ok) return;
    page.drafts.discardAllOf(removed.value);
    list.refresh();
  };
  return (
    <section class="found" aria-label={name}>
      <p class="replaced">
        <Creature appearance={nara} asleep />
        <span>
          <bdi translate="no">{name}</bdi>
          <small>
            {texts.replacedWhen(timeAgo(page.now(), nara.replacedAtMs))} ·{" "}
            {summary.ok
              ? texts.friendCount(summary.value.friendCount)
              : errorText(page.catalogue.errors, summary.error)}
          </small>
        </span>
      </p>
      <Show when={!nara.isErased} fallback={<p>{erased.title(name)}.</p>}>
        <button type="button" disabled={feedback.busy()} onClick={bringBack}>
          {texts.bringBack(name)}
        </button>
      </Show>
      <p class="buttons">
        <button type="button" onClick={() => void saveBackup(page, feedback, id)}>
          {erased.save}
        </button>
        <button type="button" onClick={() => setAction("remove")}>
          {texts.remove}
        </button>
        <Show when={!nara.isErased && erasureScope(page.client) !== "onlyHere"}>
          <button type="button" onClick={() => setAction("erase")}>
            {texts.deleteEverywhere}
          </button>
        </Show>
      </p>
      <Show when={action()}>
        <Confirmation
          warning={
            action() === "erase"
              ? `${describeErasure(name)} ${erase.final}`
              : texts.removeWarning(name)
          }
          action={action() === "erase" ? erase.button(name) : erased.remove}
          block="nearest"
          onConfirm={remove}
          onCancel={() => setAction(undefined)}
        />
      </Show>
      <Feedback feedback={feedback} />
    </section>
  );
};

/** Names the replaced naras, beside an action that clears the device. */
export const ReplacedNarasWarning = (props: { readonly text: string }) => {
  const page = usePage();
  const { naras, error } = fetchReplacedNaras(page.client);
  return (
    <Show
      when={
        error() ??
        naras()
          ?.map((nara) => replacedName(page.names, nara))
          .join(", ")
      }
    >
      {(detail) => (
        <p class="notice">
          {props.text} {detail()}
        </p>
      )}
    </Show>
  );
};
