/** A postcard that returned: its front in my nara's colours, with a postmark of each hop. */

import { createMemo, For, Show } from "solid-js";
import type { Aura, PostcardHome } from "../../../nara/view/view.ts";
import type { CreatureLooks } from "../../../shared/creature/drawing.ts";
import { listActivities } from "../../base/activity.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Creature } from "../../components/creature/creature.tsx";
import { NaraName, PlainNamesIn } from "../../components/nara-name.tsx";
import { shortened } from "../../components/shortened.ts";
import { Time } from "../../components/time.tsx";
import { answersAfter } from "./answers.ts";
import { journeySummary, sinceLastHop } from "./journey.ts";
import { Postmark } from "./postmark.tsx";

interface ReturnedPostcardProps {
  readonly card: PostcardHome;
  readonly id: string;
  /** All known postcards of the present nara. Only these get its answers. */
  readonly ownCards: readonly PostcardHome[];
  /** The present nara by default. */
  readonly sender?: CreatureLooks | undefined;
}

/** The number of postmarks that fit on the front. The list below shows all hops. */
const maxPostmarks = 10;

export const ReturnedPostcard = (props: ReturnedPostcardProps) => {
  const { client, now } = usePage();
  const texts = useTexts("postcards");
  const common = useTexts("common");
  const { timeWithSeconds } = useTexts("dates");
  const auraOf = (name: string): Aura | undefined =>
    [client.view.me, ...client.view.neighbours].find((nara) => nara.name === name)?.aura;
  const hidden = (): number => props.card.hops.length - maxPostmarks;
  const answers = createMemo(() =>
    answersAfter(props.card.id, props.ownCards, listActivities(client.view), client.view.me.name),
  );
  return (
    <li class="card-home">
      <article class="postcard" aria-labelledby={`${props.id}-message`}>
        <p class="card-message" id={`${props.id}-message`} dir="auto">
          <PlainNamesIn text={props.card.message} />
        </p>
        <span class="card-stamp">
          <Creature looks={props.sender ?? client.view.me} />
        </span>
        <div class="marks">
          <For each={props.card.hops.slice(0, maxPostmarks)}>
            {(hop, at) => (
              <Postmark hop={hop} at={at()} aura={auraOf(hop.nara)} id={`${props.id}-${at()}`} />
            )}
          </For>
          <Show when={hidden() > 0}>
            <span class="more-marks" aria-hidden="true">
              +{hidden()}
            </span>
          </Show>
        </div>
      </article>
      <Show when={answers().length > 0}>
        <p class="help">
          {texts.answersAfter}
          <For each={answers()}>
            {({ actor, stamp }, at) => (
              <>
                {at() === 0 ? " " : ", "}
                <NaraName name={actor} /> {stamp}
              </>
            )}
          </For>
        </p>
      </Show>
      <details class="way">
        <summary>
          {texts.returned(
            journeySummary(texts, props.card),
            common.timeAgo(now(), props.card.homeAtMs),
          )}
        </summary>
        <ol class="receipt">
          <For each={props.card.hops}>
            {(hop, at) => (
              <li>
                <span class="way-stamp">
                  <span class="hidden">{texts.stamp} </span>
                  {hop.stamp}
                </span>
                <NaraName name={hop.nara} />
                <Time atMs={hop.atMs}>{timeWithSeconds(hop.atMs)}</Time>
                <span class="receipt-signature">
                  <span aria-hidden="true">✓</span> {texts.signed}{" "}
                  <code translate="no">{shortened(hop.signature)}</code>
                  <span class="soft"> {sinceLastHop(common, props.card.hops, at())}</span>
                </span>
              </li>
            )}
          </For>
        </ol>
      </details>
    </li>
  );
};
