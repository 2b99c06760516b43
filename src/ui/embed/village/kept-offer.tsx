/** What the iframe of a website village says about keeping its guest (guest-adoption.ts). */

import { Show } from "solid-js";
import type { CommandFeedback } from "../../components/feedback.tsx";
import { homeHref } from "../../navigation/page-address.ts";
import type { GuestAdoption } from "./guest-adoption.ts";
import type { GuestPage } from "./guest-page.ts";
import "./kept-offer.css";

interface Props {
  readonly page: GuestPage;
  readonly adoption: GuestAdoption;
}

/** The button that keeps the guest, or the link to the nara that has been kept. */
export const KeepOffer = (props: Props & { readonly feedback: CommandFeedback }) => {
  const { page, adoption, feedback } = props;
  const texts = page.catalogue.village;
  return (
    <Show
      when={adoption.kept()}
      fallback={
        <button type="button" disabled={feedback.busy()} onClick={() => void adoption.keep()}>
          {texts.keep}
        </button>
      }
    >
      <a class="button kept-home" href={homeHref} target="_blank" rel="noopener">
        {texts.keptHome}
      </a>
    </Show>
  );
};

/** The paragraphs of "What is this?" that say who the reader is, and whom others see. */
export const WhoYouAre = (props: Props & { readonly hasHost: boolean }) => {
  const { page, adoption } = props;
  const texts = page.catalogue.village;
  const Name = (named: { readonly name: string }) => (
    <strong translate="no">{page.names.shownName(named.name)}</strong>
  );
  const guestName = (): string => page.client.view.me.name;
  return (
    <>
      <p>
        {texts.explanation(<Name name={adoption.kept()?.name ?? guestName()} />, props.hasHost)}
      </p>
      <p>
        {adoption.kept()
          ? texts.keptExplanation(<Name name={guestName()} />)
          : texts.keepExplanation}
      </p>
    </>
  );
};
