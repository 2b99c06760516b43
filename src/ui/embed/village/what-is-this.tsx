/** Explains the village to somebody who has never heard of naras, and offers to keep the guest. */
import { addressOf } from "../../../shared/addresses.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import type { CommandAnswer } from "../../components/answer.tsx";
import { createKeptGuest } from "./kept-guest.ts";

interface WhatIsThisProps {
  readonly village: string;
  readonly answer: CommandAnswer;
  /** The height that the explanation needs, in CSS pixels; 0 when it is closed. */
  readonly onHeight: (height: number) => void;
}

export const WhatIsThis = (props: WhatIsThisProps) => {
  const page = usePage();
  const texts = useTexts("village");
  const common = useTexts("common");
  const guest = createKeptGuest(page, props.answer);
  let dialog!: HTMLDialogElement;
  const open = (): void => {
    dialog.showModal();
    props.onHeight(dialog.scrollHeight);
  };
  return (
    <>
      <button type="button" onClick={open}>
        {texts.whatIsThis}
      </button>
      <dialog ref={dialog} aria-label={texts.whatIsThis} onClose={() => props.onHeight(0)}>
        <p>{texts.explanation(<strong>{page.client.view.me.name}</strong>)}</p>
        <p>{texts.keepExplanation}</p>
        <p class="buttons">
          <button
            type="button"
            class="primary"
            disabled={props.answer.busy()}
            onClick={() => {
              dialog.close();
              void guest.keep();
            }}
          >
            {texts.keep}
          </button>
          <a
            class="button"
            href={addressOf("readers", props.village)}
            target="_blank"
            rel="noopener"
            onClick={() => dialog.close()}
          >
            {texts.bringOwn}
          </a>
          <button type="button" onClick={() => dialog.close()}>
            {common.close}
          </button>
        </p>
      </dialog>
    </>
  );
};
